package org.asyndgan.cli.container;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** The commands of a guide in docs/. Only blocks that are marked {@code sh} count; the others are optional examples. */
record Guide(String text) {

    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");

    static Guide read(String name) throws IOException {
        return new Guide(Files.readString(Images.ROOT.resolve("docs").resolve(name)));
    }

    /** Returns the commands in order, each on one line. */
    List<String> commands() {
        return BLOCK.matcher(text)
                .results()
                .flatMap(block -> block.group(1).replaceAll("\\\\\n *", "").lines())
                .toList();
    }
}
