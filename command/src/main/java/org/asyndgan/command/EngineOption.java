package org.asyndgan.command;

import java.util.List;
import java.util.Set;
import org.asyndgan.nn.backend.Engine;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * Adds {@code --engine} and {@code --device} to every command.
 *
 * <p>The start script reads them too, because it must put the engine's libraries on the class path.
 */
public final class EngineOption {

    private static final List<String> ENGINES = List.of("nd4j", "torch");
    private static final List<String> DEVICES = List.of("cpu", "cuda");

    private EngineOption() {}

    /** Adds the options to a command and its subcommands, and returns the command. */
    public static CommandLine addTo(CommandLine command) {
        command.getCommandSpec()
                .addOption(OptionSpec.builder("--engine")
                        .type(String.class)
                        .paramLabel("NAME")
                        .description("Compute engine: nd4j, or torch for libtorch (nd4j).")
                        .converters(text -> chosen(Engine.BACKEND, text, ENGINES))
                        .build())
                .addOption(OptionSpec.builder("--device")
                        .type(String.class)
                        .paramLabel("KIND")
                        .description("Device of the torch engine: cpu or cuda (cpu).")
                        .converters(text -> chosen(Engine.DEVICE, text, DEVICES))
                        .build());
        // A subcommand with an alias is listed twice, so remove duplicates.
        Set.copyOf(command.getSubcommands().values()).forEach(EngineOption::addTo);
        return command;
    }

    private static String chosen(String property, String text, List<String> known) {
        if (!known.contains(text)) {
            throw new TypeConversionException("'" + text + "' is not one of " + String.join(", ", known));
        }
        System.setProperty(property, text);
        return text;
    }
}
