package org.asyndgan.cli.centre;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.federation.RegistryProxy;
import org.asyndgan.localstack.LocalRegistry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan registry-proxy}: makes the schema registry read-only for everyone but the operator. */
@Command(
        name = "registry-proxy",
        description = {
            "Runs a mutual-TLS proxy for the schema registry: all parties can read, and only the operator can write.",
            "The registry itself must be reachable only from this proxy."
        },
        footer =
                "  ./asyndgan registry-proxy --kit federation/registry-proxy --registry http://127.0.0.1:8081 --listen 0.0.0.0:8443")
public final class RegistryProxyCommand implements Callable<Integer> {

    private static final int MAX_PORT = 65_535;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--kit",
            required = true,
            paramLabel = "DIR",
            description = "The registry-proxy/ folder created by provision.")
    private Path kit;

    @Option(names = "--registry", paramLabel = "URL", description = "URL of the schema registry.")
    private String registry;

    @Option(
            names = "--bundled-registry",
            paramLabel = "DIR",
            description = "Instead starts the bundled registry, with its data in this folder.")
    private Path bundled;

    @Option(names = "--listen", paramLabel = "HOST:PORT", description = "Address to listen on (${DEFAULT-VALUE}).")
    private String listen = "127.0.0.1:8443";

    @Override
    public Integer call() throws InterruptedException {
        LogFile.ofWorker(null);
        InetSocketAddress address = address();
        if ((registry == null) == (bundled == null)) {
            throw new ParameterException(spec.commandLine(), "Pass either --registry URL or --bundled-registry DIR.");
        }
        if (bundled == null) {
            return serve(address, registry);
        }
        try (var own = new LocalRegistry(bundled)) {
            own.start();
            return serve(address, own.url());
        }
    }

    private int serve(InetSocketAddress address, String url) throws InterruptedException {
        CountDownLatch shutdown = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(shutdown::countDown, "close-proxy"));
        try (RegistryProxy proxy = new RegistryProxy(kit, address, url)) {
            spec.commandLine().getOut().println("Proxying " + url + " on port " + proxy.port() + ".");
            shutdown.await();
        }
        return 0;
    }

    private InetSocketAddress address() {
        int colon = listen.lastIndexOf(':');
        String port = listen.substring(colon + 1);
        if (colon < 1 || !port.matches("\\d{1,5}") || Integer.parseInt(port) > MAX_PORT) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--listen " + listen + " is not a valid address. Use HOST:PORT with a port up to " + MAX_PORT
                            + ", such as 0.0.0.0:8443.");
        }
        return new InetSocketAddress(listen.substring(0, colon), Integer.parseInt(port));
    }
}
