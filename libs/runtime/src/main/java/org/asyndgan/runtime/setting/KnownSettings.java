package org.asyndgan.runtime.setting;

import io.micronaut.core.beans.BeanIntrospector;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names of all settings. Any other name is an error, because a misspelt protection would silently do nothing.
 *
 * <p>They are the components of all {@link SettingsGroup} records on the class path, so workers of different
 * kinds can share a file or an environment. Each setting has one property key and one environment variable.
 */
final class KnownSettings {

    private static final String ROOT = WorkerProperties.PREFIX;

    static final List<Class<? extends Record>> GROUPS =
            BeanIntrospector.SHARED.findIntrospectedTypes(type -> type.getName().startsWith("org.asyndgan.")).stream()
                    .filter(type -> type.isAnnotationPresent(SettingsGroup.class))
                    .sorted(Comparator.comparing(
                            type -> type.getAnnotation(SettingsGroup.class).prefix()))
                    .<Class<? extends Record>>map(type -> type.asSubclass(Record.class))
                    .toList();

    static final List<RecordComponent> COMPONENTS = GROUPS.stream()
            .flatMap(group -> Stream.of(group.getRecordComponents()))
            .toList();

    private static final KnownSettings KEYS = new KnownSettings(name -> name);

    // The additional properties and variables are read directly instead of being bound to a record.
    private static final KnownSettings SYSTEM_PROPERTIES =
            new KnownSettings(name -> name, "asyndgan.engine.libtorch-cuda", "asyndgan.registry.home");
    private static final KnownSettings VARIABLES =
            new KnownSettings(KnownSettings::asVariable, "ASYNDGAN_LOG", "ASYNDGAN_LOG_FORMAT");

    /** The key of each setting, by its spelling in one kind of source. */
    private final SortedMap<String, String> keys = new TreeMap<>();

    /** The same for the prefixes of the settings that are maps. */
    private final SortedMap<String, String> mapPrefixes = new TreeMap<>();

    private KnownSettings(UnaryOperator<String> spelling, String... additional) {
        for (RecordComponent setting : COMPONENTS) {
            String key = Settings.nameOf(setting);
            if (setting.getType() == Map.class) {
                mapPrefixes.put(spelling.apply(key + "."), key + ".");
            } else {
                keys.put(spelling.apply(key), key);
            }
        }
        Stream.of(additional).forEach(name -> keys.put(name, name));
    }

    /**
     * Returns the settings of a source that contains nothing else, by key: flags, a kit or {@code --config}.
     *
     * @throws SettingsException ADG-504 if a name is unknown, ADG-503 if a value is empty
     */
    static Map<String, Object> ofKeys(Map<String, ?> given) {
        return KEYS.select(given, _ -> true);
    }

    /** As {@link #ofKeys}, but skips the variables of other programs. */
    static Map<String, Object> ofVariables(Map<String, String> environment) {
        return VARIABLES.select(environment, KnownSettings::isMeantAsSetting);
    }

    /** As {@link #ofKeys}, but skips the properties of other programs. */
    static Map<String, Object> ofSystemProperties(Map<String, String> properties) {
        return SYSTEM_PROPERTIES.select(properties, KnownSettings::isMeantAsSetting);
    }

    private Map<String, Object> select(Map<String, ?> source, Predicate<String> isOurs) {
        Map<String, Object> selected = new TreeMap<>();
        new TreeMap<>(source).forEach((name, value) -> {
            if (isOurs.test(name)) {
                selected.put(keyOf(name, value), value);
            }
        });
        return selected;
    }

    private String keyOf(String name, Object value) {
        // Map entries are passed to the Kafka clients. Their names have only dots, and an empty value is meaningful.
        for (Map.Entry<String, String> prefix : mapPrefixes.entrySet()) {
            if (name.startsWith(prefix.getKey())) {
                String entry = name.substring(prefix.getKey().length()).replaceAll("[-_]", ".");
                return prefix.getValue() + (this == VARIABLES ? entry.toLowerCase(Locale.ROOT) : entry);
            }
        }
        if (!keys.containsKey(name)) {
            throw SettingsException.unknown(name, nearest(name));
        }
        if (value.toString().isBlank()) {
            throw SettingsException.empty(name);
        }
        return keys.get(name);
    }

    /** Whether the name has our prefix, possibly misspelt, or is a long setting name that only lacks the prefix. */
    private static boolean isMeantAsSetting(String name) {
        String variable = asVariable(name);
        boolean lacksRoot =
                variable.split("_", -1).length >= 3 && VARIABLES.keys.containsKey(asVariable(ROOT + "." + name));
        return hasRoot(variable) || lacksRoot;
    }

    private static boolean hasRoot(String variable) {
        String root = asVariable(ROOT);
        return variable.startsWith(root) || distance(variable.split("_", 2)[0], root) <= 2;
    }

    /** The known name with the smallest edit distance, ignoring the root, case and the kind of separator. */
    private String nearest(String name) {
        String given = withoutRoot(name);
        return Stream.concat(
                        keys.keySet().stream(), mapPrefixes.keySet().stream().map(prefix -> prefix + "*"))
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
}
