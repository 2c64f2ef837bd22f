package org.asyndgan.runtime.setting;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.env.PropertySource;
import io.micronaut.context.env.PropertySource.PropertyConvention;
import io.micronaut.context.env.SystemPropertiesPropertySource;
import io.micronaut.core.io.service.SoftServiceLoader;
import io.micronaut.inject.BeanDefinitionReference;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names of all settings. Any other name is an error, because a misspelt protection would silently do nothing.
 *
 * <p>They are the components of all {@code @ConfigurationProperties} records on the class path, so workers of different
 * kinds can share a file or an environment. Each setting has one property key and one environment variable.
 */
final class KnownSettings {

    private static final String ROOT = WorkerProperties.PREFIX;

    /** The built-in application.yml configures Micronaut under these prefixes. */
    private static final List<String> FRAMEWORK = List.of("micronaut.", "endpoints.", "jackson.");

    static final List<RecordComponent> COMPONENTS = discover();
    private static final KnownSettings KEYS = new KnownSettings(name -> name);

    // The two additional properties are read directly instead of being bound to a record.
    private static final KnownSettings SYSTEM_PROPERTIES =
            new KnownSettings(name -> name, "asyndgan.engine.libtorch-cuda", "asyndgan.registry.home");
    private static final KnownSettings VARIABLES =
            new KnownSettings(KnownSettings::asVariable, "ASYNDGAN_LOG", "ASYNDGAN_LOG_FORMAT");

    private final SortedMap<String, Class<?>> types = new TreeMap<>();
    private final List<String> mapPrefixes = new ArrayList<>();

    private KnownSettings(UnaryOperator<String> spelling, String... additional) {
        for (RecordComponent setting : COMPONENTS) {
            if (Map.class.isAssignableFrom(setting.getType())) {
                mapPrefixes.add(spelling.apply(Settings.nameOf(setting) + "."));
            } else {
                types.put(spelling.apply(Settings.nameOf(setting)), setting.getType());
            }
        }
        Stream.of(additional).forEach(name -> types.put(name, String.class));
    }

    /** Checks a source that contains only settings: flags, a kit or {@code --config}. */
    static void require(Map<String, ?> given) {
        new TreeMap<>(given).forEach(KEYS::require);
    }

    /**
     * Checks a source that may also contain the settings of other programs.
     *
     * @throws SettingsException ADG-504 if a name is unknown, ADG-503 if a value is empty
     */
    static void require(PropertySource source) {
        boolean isEnvironment = source.getConvention() == PropertyConvention.ENVIRONMENT_VARIABLE;
        boolean isSystem = source instanceof SystemPropertiesPropertySource;
        KnownSettings known = isEnvironment ? VARIABLES : isSystem ? SYSTEM_PROPERTIES : KEYS;
        for (String name : source) {
            if ((isEnvironment || isSystem)
                    ? isMeantAsSetting(name)
                    : FRAMEWORK.stream().noneMatch(name::startsWith)) {
                known.require(name, source.get(name));
            }
        }
    }

    private void require(String name, Object value) {
        // Map entries are passed to the Kafka clients, where an empty value is meaningful.
        if (mapPrefixes.stream().anyMatch(name::startsWith)) {
            return;
        }
        String withoutIndex = name.replaceFirst("\\[\\d+]$", "");
        boolean isElement = Collection.class.isAssignableFrom(types.getOrDefault(withoutIndex, Object.class));
        if (!types.containsKey(name) && !isElement) {
            throw SettingsException.unknown(name, nearest(name));
        }
        if (value == null || value.toString().isBlank()) {
            throw SettingsException.empty(name);
        }
    }

    /** Whether the name has our prefix, possibly misspelt, or is a long setting name that only lacks the prefix. */
    private static boolean isMeantAsSetting(String name) {
        String variable = asVariable(name);
        boolean lacksRoot =
                variable.split("_", -1).length >= 3 && VARIABLES.types.containsKey(asVariable(ROOT + "." + name));
        return hasRoot(variable) || lacksRoot;
    }

    private static boolean hasRoot(String variable) {
        String root = asVariable(ROOT);
        return variable.startsWith(root) || distance(variable.split("_", 2)[0], root) <= 2;
    }

    /** The known name with the smallest edit distance, ignoring the root, case and the kind of separator. */
    private String nearest(String name) {
        String given = withoutRoot(name);
        return Stream.concat(types.keySet().stream(), mapPrefixes.stream().map(prefix -> prefix + "*"))
                .min(Comparator.comparingInt(known -> {
                    String candidate = withoutRoot(known);
                    // For a map setting, compare only the prefix. Tripling the distance lets only close matches win.
                    int length = candidate.length() - 1;
                    return known.endsWith("*") && given.length() > length
                            ? 3 * distance(given.substring(0, length), candidate.substring(0, length))
                            : distance(given, candidate);
                }))
                .orElseThrow();
    }

    private static String withoutRoot(String name) {
        String variable = asVariable(name);
        return hasRoot(variable) ? variable.substring(variable.indexOf('_') + 1) : variable;
    }

    private static String asVariable(String name) {
        return name.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
    }

    /** Levenshtein distance. */
    private static int distance(String a, String b) {
        int[] previous = IntStream.rangeClosed(0, b.length()).toArray();
        for (int i = 0; i < a.length(); i++) {
            int[] row = new int[previous.length];
            row[0] = i + 1;
            for (int j = 0; j < b.length(); j++) {
                int substitution = previous[j] + (a.charAt(i) == b.charAt(j) ? 0 : 1);
                row[j + 1] = Math.min(substitution, Math.min(previous[j + 1], row[j]) + 1);
            }
            previous = row;
        }
        return previous[b.length()];
    }

    /** Reads Micronaut's index of beans, which also lists those that are disabled for this kind of worker. */
    private static List<RecordComponent> discover() {
        ClassLoader loader = KnownSettings.class.getClassLoader();
        return SoftServiceLoader.load(BeanDefinitionReference.class, loader).collectAll().stream()
                .filter(bean -> bean.getClass().getName().startsWith("org.asyndgan."))
                .<Class<?>>map(bean -> bean.getBeanType())
                .filter(type -> type.isRecord() && type.isAnnotationPresent(ConfigurationProperties.class))
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                .sorted(Comparator.comparing(setting -> Settings.nameOf(setting)))
                .toList();
    }
}
