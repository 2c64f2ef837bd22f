package org.asyndgan.cli.option;

import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.TextFile;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunPlanner;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/**
 * A picocli mixin with flags for the settings of {@link RunSettings}: {@code image.size} is {@code --image-size},
 * and {@code name} is {@code --run}. Flags override {@code --run-file}, which overrides {@code --preset}.
 */
public final class RunFlags {

    /** The settings that the planner derives from the data. */
    public static final List<String> FROM_DATA = Stream.of(
                    "channels",
                    "labels",
                    "classNames",
                    "regions",
                    "classProfiles",
                    "plane",
                    "spacing",
                    "sliceSpacing",
                    "length",
                    "patch",
                    "body",
                    "sourceSize",
                    "symmetry")
            .map(name -> "image." + name)
            .toList();

    /** Settings that are computed or rarely changed, and have no flag in any command. */
    static final List<String> ONLY_IN_RUN_FILE = List.of(
            "format",
            "batchSize",
            "learningRate",
            "loss",
            "weighting",
            "image.patch",
            "image.mapping",
            "image.resampling",
            "image.dicomUnits",
            "generator.textureOnly",
            "image.bodyCrop",
            "image.classNames",
            "image.regions",
            "image.classProfiles",
            "image.sliceSpacing",
            "image.length",
            "image.sourceSize",
            "image.mixedBackground",
            "image.fit",
            "image.loadSize",
            "image.views",
            "draft.size",
            "draft.pretrained",
            "draft.guidance",
            "draft.guidanceScope",
            "draft.minSteps",
            "draft.coupling",
            "generator.width",
            "generator.siteCode",
            "generator.blocks",
            "generator.dropout",
            "generator.kind",
            "generator.seesMask",
            "generator.averaging",
            "discriminator.kind",
            "discriminator.width",
            "discriminator.layers",
            "discriminator.learningRate",
            "discriminator.augmented",
            "discriminator.totalWeight",
            "segmentation.width",
            "segmentation.depth",
            "segmentation.learningRate",
            "segmentation.normalization",
            "segmentation.augmentation");

    private final Map<String, Object> shownDefaults;
    private final Set<String> withoutFlag;
    private final Map<String, OptionSpec> options = new LinkedHashMap<>();

    @Option(names = "--run-file", paramLabel = "FILE", description = "Settings as JSON, such as a run's run.json.")
    private Path file;

    @Option(
            names = "--preset",
            paramLabel = "NAME",
            description =
                    "Sizes of the networks and lengths of the stages: quick (the demo's), default, large (for a GPU),"
                            + " or paper (the paper's method, without a draft). docs/tutorial.md lists them.")
    private String preset;

    /** Creates flags for all settings except the paths in {@code withoutFlag} and {@link #ONLY_IN_RUN_FILE}. */
    public RunFlags(RunSettings defaults, String... withoutFlag) {
        this.shownDefaults = defaults.values();
        this.withoutFlag = Set.of(withoutFlag);
    }

    /** Creates the flags of a command that plans its run, with the defaults of a preset in their help. */
    public static RunFlags ofPlan(Preset preset, String... withoutFlag) {
        RunFlags flags =
                new RunFlags(preset.settings(), withoutFlag).showing("from the data", FROM_DATA.toArray(String[]::new));
        return preset.read().containsKey("image.size") ? flags : flags.showing("from the data", "image.size");
    }

    /** Shows {@code text} in the help in place of the default value of the given settings. */
    private RunFlags showing(String text, String... paths) {
        List.of(paths).forEach(path -> shownDefaults.put(path, text));
        return this;
    }

    /** Returns the flag for the setting at the given path. */
    public static String flag(String path) {
        String words = path.replaceAll("\\.|(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
        return path.equals("name") ? "--run" : "--" + words;
    }

    /**
     * Returns the overrides from the preset, run file and flags, keyed by path, for {@link RunSettings#with(Map)}.
     *
     * @throws IllegalArgumentException if the preset is unknown or the file is unreadable
     */
    public Map<String, Object> given() {
        Map<String, Object> given =
                new LinkedHashMap<>(preset().map(Preset::read).orElse(Map.of()));
        given.putAll(overrides());
        return given;
    }

    /** Returns the planner for these flags, with the default preset unless the user chose another. */
    public RunPlanner planner() {
        return new RunPlanner(preset().orElse(Preset.DEFAULT), overrides());
    }

    /** Returns what any run that was planned with these flags has, whatever its data. */
    Map<String, Object> conditions() {
        return preset == null ? overrides() : planner().fixed();
    }

    public Optional<Preset> preset() {
        return Optional.ofNullable(preset).map(Preset::named);
    }

    /** Returns the overrides from the run file and flags, without the preset's. */
    public Map<String, Object> overrides() {
        Map<String, Object> given =
                new LinkedHashMap<>(runFile().map(RunSettings::valuesIn).orElse(Map.of()));
        // A flag with an empty value clears a list.
        options.forEach((path, option) -> Optional.ofNullable(option.getValue())
                .ifPresent(value -> given.put(path, value.equals(List.of("")) ? List.of() : value)));
        return given;
    }

    /** The text of {@code --run-file}, if that was given. */
    Optional<String> runFile() {
        try {
            return file == null ? Optional.empty() : Optional.of(TextFile.read(file));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "--run-file " + file + " cannot be read: " + FileErrors.reason(e) + ". Pass a readable JSON file",
                    e);
        }
    }

    public boolean isGiven(String path) {
        return given().containsKey(path);
    }

    @Spec
    void addFlagsTo(CommandSpec mixin) {
        declare("", RunSettings.class);
        options.values().forEach(mixin::addOption);
    }

    private void declare(String prefix, Class<?> group) {
        for (RecordComponent setting : group.getRecordComponents()) {
            String path = prefix + setting.getName();
            if (setting.getType().isRecord()) {
                declare(path + ".", setting.getType());
            } else if (!withoutFlag.contains(path) && !ONLY_IN_RUN_FILE.contains(path)) {
                options.put(path, option(path, setting));
            }
        }
    }

    private OptionSpec option(String path, RecordComponent setting) {
        // Boxed, so that the value is null if the flag was not given.
        Class<?> type = MethodType.methodType(setting.getType()).wrap().returnType();
        Class<?> element = setting.getGenericType() instanceof ParameterizedType list
                ? (Class<?>) list.getActualTypeArguments()[0]
                : type;
        OptionSpec.Builder option = OptionSpec.builder(flag(path))
                .type(type)
                .userObject(setting.getAnnotation(RunSettings.Help.class))
                .arity(type == Boolean.class ? "0..1" : "1")
                .fallbackValue("true")
                .paramLabel(Number.class.isAssignableFrom(element) ? "N" : "WORD")
                .description(setting.getAnnotation(RunSettings.Help.class).value()
                        + (type.isEnum() ? ": ${COMPLETION-CANDIDATES}" : "")
                        + (path.equals("name") ? "." : " (" + shownDefaults.get(path) + ")."));
        if (type == List.class && element == Integer.class) {
            option.converters(RunFlags::integerOrEmpty);
        }
        return (type == List.class ? option.auxiliaryTypes(element).splitRegex(",") : option).build();
    }

    /** Keeps the empty value, which clears a list. */
    private static Object integerOrEmpty(String text) {
        try {
            return text.isEmpty() ? text : Integer.valueOf(text);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is not an int");
        }
    }
}
