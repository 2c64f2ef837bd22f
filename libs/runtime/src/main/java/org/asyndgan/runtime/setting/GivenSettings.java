package org.asyndgan.runtime.setting;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.asyndgan.base.format.Json;
import tools.jackson.core.JacksonException;

/**
 * The settings that a user has given, and their binding to records. Precedence, from highest to lowest: flags, system
 * properties, environment, {@code --config}, kit.
 *
 * <p>A value may refer to an environment variable as <code>${NAME}</code> or <code>${NAME:default}</code>.
 */
final class GivenSettings {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:}]+)(?::([^}]*))?}");
    private static final Pattern DURATION = Pattern.compile("(-?\\d{1,9})(ms|s|m|h|d)");

    private final Map<String, Object> values = new TreeMap<>();
    private final Map<String, String> environment;

    /** @throws SettingsException ADG-504 if a name is unknown, ADG-503 if a value is empty or has the wrong type */
    GivenSettings(WorkerArguments arguments, Map<String, String> environment, Map<String, String> systemProperties) {
        this.environment = environment;
        values.putAll(KnownSettings.ofKeys(arguments.kit()));
        values.putAll(KnownSettings.ofVariables(environment));
        values.putAll(KnownSettings.ofSystemProperties(systemProperties));
        values.putAll(KnownSettings.ofKeys(arguments.flags()));
        // In a file that several workers share, a variable has to be set only for those that need it.
        KnownSettings.COMPONENTS.stream()
                .filter(setting -> setting.getType() != Map.class)
                .filter(setting -> unsetVariable(String.valueOf(values.get(Settings.nameOf(setting))))
                        .isEmpty())
                .forEach(this::valueOf);
    }

    /** @throws SettingsException ADG-503 if a variable is not set, or the record refuses a value */
    <T> T bind(Class<T> group) {
        Map<String, Object> components = new HashMap<>();
        for (RecordComponent setting : group.getRecordComponents()) {
            components.put(setting.getName(), setting.getType() == Map.class ? entriesOf(setting) : valueOf(setting));
        }
        try {
            return Json.MAPPER.convertValue(components, group);
        } catch (JacksonException e) {
            throw e.getCause() instanceof SettingsException refused ? refused : e;
        }
    }

    private Map<String, String> entriesOf(RecordComponent setting) {
        String prefix = Settings.nameOf(setting) + ".";
        Map<String, String> entries = new TreeMap<>();
        values.forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                entries.put(name.substring(prefix.length()), String.join(",", resolve(name, value)));
            }
        });
        return entries;
    }

    private Object valueOf(RecordComponent setting) {
        String name = Settings.nameOf(setting);
        Default fallback = setting.getAnnotation(Default.class);
        Object given = values.getOrDefault(name, fallback == null ? null : fallback.value());
        if (given == null) {
            return null;
        }
        List<String> texts = resolve(name, given);
        if (given instanceof List) {
            if (setting.getType() != List.class) {
                throw SettingsException.unreadable(name, texts, "a single value");
            }
            return texts;
        }
        String text = texts.getFirst();
        if (text.isBlank()) {
            throw SettingsException.empty(name);
        }
        try {
            return convert(text, setting.getType());
        } catch (JacksonException | IllegalArgumentException _) {
            throw SettingsException.unreadable(name, text, expected(setting.getType()));
        }
    }

    private static Object convert(String text, Class<?> type) {
        if (type == List.class) {
            return List.of(text.split(",", 0));
        }
        if (type == Duration.class) {
            return duration(text);
        }
        boolean isWord = type.isEnum() || type == boolean.class;
        return Json.MAPPER.convertValue(isWord ? text.toUpperCase(Locale.ROOT).replace('-', '_') : text, type);
    }

    private static Duration duration(String text) {
        Matcher parts = DURATION.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException();
        }
        long amount = Long.parseLong(parts.group(1));
        return switch (parts.group(2)) {
            case "ms" -> Duration.ofMillis(amount);
            case "s" -> Duration.ofSeconds(amount);
            case "m" -> Duration.ofMinutes(amount);
            case "h" -> Duration.ofHours(amount);
            default -> Duration.ofDays(amount);
        };
    }

    private static String expected(Class<?> type) {
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .map(constant -> ((Enum<?>) constant).name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(" or "));
        }
        if (type == boolean.class) {
            return "true or false";
        }
        if (type == Duration.class) {
            return "a duration such as 30s or 5m";
        }
        return type == double.class ? "a number" : "an integer";
    }

    /** Returns the value, or the elements of a list, with the variables filled in. */
    private List<String> resolve(String name, Object value) {
        unsetVariable(value.toString()).ifPresent(variable -> {
            throw SettingsException.refused("Setting " + name + " refers to the environment variable " + variable
                    + ", which is not set. Set it, or write the value itself");
        });
        List<?> elements = value instanceof List<?> list ? list : List.of(value);
        return elements.stream()
                .map(element -> PLACEHOLDER
                        .matcher(element.toString())
                        .replaceAll(found ->
                                Matcher.quoteReplacement(environment.getOrDefault(found.group(1), found.group(2)))))
                .toList();
    }

    private Optional<String> unsetVariable(String text) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .filter(found -> found.group(2) == null && !environment.containsKey(found.group(1)))
                .map(found -> found.group(1))
                .findFirst();
    }
}
