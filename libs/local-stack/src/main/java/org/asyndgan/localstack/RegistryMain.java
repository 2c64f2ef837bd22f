package org.asyndgan.localstack;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Main class of the registry process; exits when the parent process does.
 *
 * <p>Standard input is a pipe from the parent. It closes whenever the parent exits, even on {@code kill -9}.
 */
final class RegistryMain {

    private RegistryMain() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        var watch = new Thread(RegistryMain::exitWithParent, "parent-watch");
        watch.setDaemon(true);
        watch.start();
        Class.forName("io.quarkus.runner.GeneratedMain")
                .getMethod("main", String[].class)
                .invoke(null, (Object) arguments);
    }

    private static void exitWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // Treat a read error as the end of the stream.
        }
        System.exit(0);
    }
}
