package org.asyndgan.cli.option;

import io.micronaut.core.naming.NameUtils;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.federation.Kit;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.setting.Default;
import org.asyndgan.runtime.setting.Flag;
import org.asyndgan.runtime.setting.HttpProperties;
import org.asyndgan.runtime.setting.LinkProperties;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.SettingsFile;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.unet.SampleAugmentation;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * A picocli mixin with one flag for each setting that has a {@link Flag}. Converts the parsed flags to {@link
 * WorkerArguments}.
 */
public final class WorkerFlags {

    private final List<Class<?>> records;
    private Optional<RunFlags> runFlags = Optional.empty();
    private Function<RunFlags, Map<String, Object>> runSettings = RunFlags::given;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--kit",
            paramLabel = "DIR",
            description = "This party's kit folder, created by provision; contains addresses and keys.")
    private Path kit;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "An application.yml. Precedence: flags, environment, this file, kit.")
    private Path config;

    @Option(
            names = "--set",
            paramLabel = "SETTING=VALUE",
            description =
                    "Sets a property by its full name, such as asyndgan.http.linger=30s. Put passwords in --config.")
    private Map<String, String> more = new LinkedHashMap<>();

    private WorkerFlags(List<Class<?>> records) {
        this.records = records;
    }

    /** Returns the flags for a worker's own properties records, and those common to all workers. */
    public static WorkerFlags of(Class<?>... own) {
        List<Class<?>> records = new ArrayList<>(List.of(own));
        records.addAll(List.of(WorkerProperties.class, LinkProperties.class, HttpProperties.class));
        return new WorkerFlags(records);
    }

    /** Returns the flags for the brokers and the registry, for a command that is not a worker. */
    public static WorkerFlags ofLink() {
        return new WorkerFlags(List.of(LinkProperties.class));
    }

    /** Parses the command line of a worker, such as {@code site --name=mercy}, without running it. */
    public static WorkerArguments parse(Class<?> command, List<String> line) {
        CommandSpec worker = new CommandLine(command)
                .parseArgs(line.stream().skip(1).toArray(String[]::new))
                .commandSpec();
        return ((WorkerFlags) worker.mixins().get("flags").userObject()).arguments();
    }

    public WorkerFlags with(RunFlags flags) {
        runFlags = Optional.of(flags);
        return this;
    }

    /** Adds {@code --run-file} and {@code --preset} as conditions: a run must match every setting in them that the planner keeps. */
    public WorkerFlags withRunConditions() {
        runSettings = RunFlags::conditions;
        return with(new RunFlags(
                RunSettings.DEFAULT, RunSettings.DEFAULT.values().keySet().toArray(String[]::new)));
    }

    /** Returns the {@link #arguments} and starts logging to the console and the state folder's {@code COMMAND.log}. */
    public WorkerArguments start() {
        WorkerArguments arguments = arguments();
        Object state = arguments.flags().getOrDefault("asyndgan.state", defaultState());
        LogFile.ofWorker(Path.of(state.toString(), command.name() + ".log"));
        return arguments;
    }

    /** The state folder if there is no {@code --state}. */
    public static Path defaultState() {
        return Path.of(System.getenv().getOrDefault("ASYNDGAN_STATE", WorkerProperties.DEFAULT_STATE));
    }

    /** Collects the parsed flags. Throws {@link IllegalArgumentException} if {@code --run-file} is unreadable. */
    public WorkerArguments arguments() {
        Map<String, Object> run = new HashMap<>(runFlags.map(runSettings).orElse(Map.of()));
        Optional.ofNullable(run.get("segmentation.augmentation"))
                .map(Object::toString)
                .ifPresent(SampleAugmentation::parse);
        Map<String, Object> flags = new LinkedHashMap<>();
        Optional.ofNullable(run.remove("name")).ifPresent(name -> flags.put("asyndgan.run", name));
        for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
            if (option.userObject() instanceof RecordComponent setting) {
                Object value = option.getValue();
                flags.put(Settings.nameOf(setting), value instanceof List ? value : value.toString());
            }
        }
        flags.putAll(more);
        Map<String, Object> files = new HashMap<>(kit == null ? Map.of() : Kit.settings(kit));
        if (config != null) {
            files.putAll(SettingsFile.read(config));
        }
        return new WorkerArguments(flags, files, base -> base.with(run));
    }

    public boolean hasRunFileOfEarlierRelease() {
        return runFlags.flatMap(RunFlags::runFile)
                .filter(RunSettings::isOfEarlierRelease)
                .isPresent();
    }

    public LinkSettings link() {
        return Settings.bind(arguments(), LinkProperties.class).settings();
    }

    /** Whether any flag for a setting, a kit or a settings file was given, other than for these settings. */
    public boolean isGiven(String... exceptions) {
        return kit != null
                || config != null
                || !Set.of(exceptions).containsAll(arguments().flags().keySet());
    }

    @Spec
    void addFlagsTo(CommandSpec mixin) {
        records.stream()
                .flatMap(record -> Stream.of(record.getRecordComponents()))
                .filter(setting -> setting.isAnnotationPresent(Flag.class))
                .forEach(setting -> mixin.addOption(optionOf(setting)));
        runFlags.ifPresent(flags -> mixin.addMixin("run", CommandSpec.forAnnotatedObject(flags)));
    }

    private static OptionSpec optionOf(RecordComponent setting) {
        Flag flag = setting.getAnnotation(Flag.class);
        Default fallback = setting.getAnnotation(Default.class);
        Class<?> type = setting.getType();
        boolean isNumber = type.isPrimitive() || Number.class.isAssignableFrom(type);
        OptionSpec.Builder option = OptionSpec.builder(
                        "--" + (flag.name().isEmpty() ? NameUtils.hyphenate(setting.getName()) : flag.name()))
                .type(type)
                .paramLabel(!flag.label().isEmpty() ? flag.label() : isNumber ? "N" : "WORD")
                .description(flag.value()
                        + (type.isEnum() ? " One of ${COMPLETION-CANDIDATES}." : "")
                        + (fallback == null || type == boolean.class ? "" : " Default: " + fallback.value() + "."))
                .userObject(setting);
        return (type == List.class ? option.auxiliaryTypes(String.class).splitRegex(",") : option).build();
    }
}
