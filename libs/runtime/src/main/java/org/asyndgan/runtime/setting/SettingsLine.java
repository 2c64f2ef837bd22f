package org.asyndgan.runtime.setting;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.asyndgan.base.RedactedUrl;

/** Formats settings for logging, with potential secrets redacted. */
public final class SettingsLine {

    private static final Pattern SECRET =
            Pattern.compile("password|secret|jaas|token|credential|user\\.info|\\.key$", Pattern.CASE_INSENSITIVE);
    private static final String STARS = "***";

    private SettingsLine() {}

    /** Returns space-separated {@code prefix.setting=value} entries, omitting unset settings. */
    public static String of(Record... properties) {
        StringJoiner line = new StringJoiner(" ");
        entries(properties).forEach((key, value) -> line.add(key + "=" + value));
        return line.toString();
    }

    /** Returns the same entries as a map, in declaration order. */
    public static Map<String, String> entries(Record... properties) {
        Map<String, String> entries = new LinkedHashMap<>();
        for (Record record : properties) {
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                add(entries, Settings.nameOf(component), valueOf(component, record));
            }
        }
        return entries;
    }

    private static void add(Map<String, String> entries, String key, Object value) {
        if (value instanceof Map<?, ?> map) {
            new TreeMap<>(map).forEach((name, one) -> add(entries, key + "." + name, one));
        } else if (value != null && !value.toString().isEmpty()) {
            entries.put(key, SECRET.matcher(key).find() ? STARS : text(value));
        }
    }

    private static String text(Object value) {
        if (value instanceof Collection<?> many) {
            return many.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        if (value instanceof Duration duration) {
            return duration.toMillis() % 1000 == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
        }
        if (value instanceof Enum<?> one) {
            return one.name().toLowerCase(Locale.ROOT);
        }
        return withoutUser(value.toString());
    }

    /** Redacts the credentials in comma-separated URLs, even if a password contains a slash or an at sign. */
    static String withoutUser(String url) {
        return RedactedUrl.withoutUser(url, STARS + "@");
    }

    private static Object valueOf(RecordComponent component, Record record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("Component " + component + " of a settings record cannot be read", e);
        }
    }
}
