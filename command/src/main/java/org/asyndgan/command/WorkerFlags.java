package org.asyndgan.command;

import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.core.naming.NameUtils;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.command.progress.LogFile;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.federation.Kit;
import org.asyndgan.worker.setting.Flag;
import org.asyndgan.worker.setting.HttpProperties;
import org.asyndgan.worker.setting.LinkProperties;
import org.asyndgan.worker.setting.Settings;
import org.asyndgan.worker.setting.SettingsFile;
import org.asyndgan.worker.setting.WorkerArguments;
import org.asyndgan.worker.setting.WorkerProperties;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * Gives a worker's command one flag for each setting that has a {@link Flag}, and converts the parsed flags to {@link
 * WorkerArguments}. A command names its properties records in a subclass, which is its {@code modelTransformer}.
 */
abstract class WorkerFlags implements IModelTransformer {

    private static final String SOURCES = "sources";
    private static final String RUN = "run";

    private final List<Class<?>> records;

    WorkerFlags(Class<?>... own) {
        records = new ArrayList<>(List.of(own));
        records.addAll(List.of(WorkerProperties.class, LinkProperties.class, HttpProperties.class));
    }

    /** Returns the flags for run settings, if any. By default, a run must match every flag that is set. */
    Optional<RunFlags> runFlags() {
        String[] paths = RunSettings.DEFAULT.values().keySet().toArray(String[]::new);
        return Optional.of(new RunFlags(RunSettings.DEFAULT, "name").showing("if set, runs must match", paths));
    }

    @Override
    public CommandSpec transform(CommandSpec command) {
        command.addMixin(SOURCES, CommandSpec.forAnnotatedObject(new SettingSources()));
        records.stream()
                .flatMap(record -> Stream.of(record.getRecordComponents()))
                .filter(setting -> setting.isAnnotationPresent(Flag.class))
                .forEach(setting -> command.addOption(optionOf(setting)));
        runFlags().ifPresent(flags -> command.addMixin(RUN, CommandSpec.forAnnotatedObject(flags)));
        return command;
    }

    /** Returns the {@link #arguments} and starts logging to the console and the state folder's {@code COMMAND.log}. */
    static WorkerArguments start(CommandSpec command) {
        WorkerArguments arguments = arguments(command);
        Object state = arguments
                .flags()
                .getOrDefault(
                        "asyndgan.state",
                        System.getenv().getOrDefault("ASYNDGAN_STATE", WorkerProperties.DEFAULT_STATE));
        LogFile.ofWorker(Path.of(state.toString(), command.name() + ".log"));
        return arguments;
    }

    /** Collects the parsed flags. Throws {@link IllegalArgumentException} if {@code --run-file} is unreadable. */
    static WorkerArguments arguments(CommandSpec command) {
        SettingSources sources = (SettingSources) command.mixins().get(SOURCES).userObject();
        CommandSpec runFlags = command.mixins().get(RUN);
        Map<String, Object> run =
                new HashMap<>(runFlags == null ? Map.of() : ((RunFlags) runFlags.userObject()).given());
        Map<String, Object> flags = new LinkedHashMap<>();
        Optional.ofNullable(run.remove("name")).ifPresent(name -> flags.put("asyndgan.run", name));
        for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
            if (option.userObject() instanceof RecordComponent setting) {
                Object value = option.getValue();
                flags.put(Settings.nameOf(setting), value instanceof List ? value : value.toString());
            }
        }
        flags.putAll(sources.more);
        Map<String, Object> files = new HashMap<>(sources.kit == null ? Map.of() : Kit.settings(sources.kit));
        if (sources.config != null) {
            files.putAll(SettingsFile.read(sources.config));
        }
        return new WorkerArguments(flags, files, base -> base.with(run));
    }

    private static OptionSpec optionOf(RecordComponent setting) {
        Flag flag = setting.getAnnotation(Flag.class);
        Bindable binding = setting.getAccessor().getAnnotation(Bindable.class);
        Class<?> type = setting.getType();
        boolean isNumber = type.isPrimitive() || Number.class.isAssignableFrom(type);
        OptionSpec.Builder option = OptionSpec.builder(
                        "--" + (flag.name().isEmpty() ? NameUtils.hyphenate(setting.getName()) : flag.name()))
                .type(type)
                .paramLabel(!flag.label().isEmpty() ? flag.label() : isNumber ? "N" : "WORD")
                .description(flag.value()
                        + (type.isEnum() ? " One of ${COMPLETION-CANDIDATES}." : "")
                        + (binding == null || type == boolean.class ? "" : " Default: " + binding.defaultValue() + "."))
                .userObject(setting);
        return (type == List.class ? option.auxiliaryTypes(String.class).splitRegex(",") : option).build();
    }

    private static final class SettingSources {

        @Option(
                names = "--kit",
                paramLabel = "DIR",
                description = "This party's kit folder, created by provision; contains addresses and keys.")
        Path kit;

        @Option(
                names = "--config",
                paramLabel = "FILE",
                description = "An application.yml. Precedence: flags, environment, this file, kit.")
        Path config;

        @Option(
                names = "--set",
                paramLabel = "SETTING=VALUE",
                description =
                        "Sets a property by its full name, such as asyndgan.http.linger=30s. Put passwords in --config.")
        Map<String, String> more = new LinkedHashMap<>();
    }
}
