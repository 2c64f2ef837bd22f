package org.asyndgan.runtime.setting;

import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.env.Environment;
import io.micronaut.context.env.EnvironmentPropertySource;
import io.micronaut.context.env.PropertySource;
import io.micronaut.context.env.SystemPropertiesPropertySource;
import io.micronaut.context.exceptions.BeanContextException;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.convert.ArgumentConversionContext;
import io.micronaut.core.convert.ConversionContext;
import io.micronaut.core.naming.NameUtils;
import io.micronaut.core.type.Argument;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Starts Micronaut with checked settings. Precedence, from highest to lowest: flags, environment, files, kit. */
public final class Settings {

    private static final int FLAGS_ORDER = 1000;
    private static final int KIT_ORDER = -1000;

    private Settings() {}

    /**
     * Starts an application context, applies an action to its root bean, and closes the context.
     *
     * @param kind the Micronaut environment, such as {@code site}, which selects a worker's beans
     * @param beans existing objects that other beans can inject, in addition to {@code arguments}
     * @throws SettingsException if a setting is unknown, empty or invalid. Flags, kit and {@code --config} cannot
     *     configure Micronaut itself, because that could make the HTTP server expose files
     */
    public static <T, R> R withBean(
            String kind, WorkerArguments arguments, Class<T> root, Function<T, R> action, Object... beans) {
        KnownSettings.require(arguments.kit());
        requireKnown(arguments.flags());
        try (ApplicationContext context = start(kind, arguments, beans)) {
            // Micronaut also loads the files in MICRONAUT_CONFIG_FILES.
            context.getEnvironment().getPropertySources().forEach(KnownSettings::require);
            KnownSettings.COMPONENTS.forEach(setting -> requireReadable(setting, context.getEnvironment()));
            return action.apply(context.getBean(root));
        } catch (BeanContextException e) {
            throw unwrap(e);
        }
    }

    /** Synchronized, because the contexts of a local run would initialise Micronaut's static state at the same time. */
    private static synchronized ApplicationContext start(String kind, WorkerArguments arguments, Object... beans) {
        return ApplicationContext.builder(kind)
                .deduceEnvironment(false)
                .banner(false)
                // Micronaut would hide the names in ./config and in imported files from the check.
                .overrideConfigLocations("classpath:/")
                .configImport(false)
                .propertySources(
                        PropertySource.of("flags", arguments.flags(), FLAGS_ORDER),
                        PropertySource.of("kit", arguments.kit(), KIT_ORDER))
                .singletons(arguments)
                .singletons(beans)
                .start();
    }

    /**
     * Checks the names in these flags, the environment and the system properties, without starting an application.
     *
     * @throws SettingsException ADG-504 if one is unknown, ADG-503 if its value is empty
     */
    public static void requireKnown(Map<String, ?> flags) {
        KnownSettings.require(flags);
        KnownSettings.require(new EnvironmentPropertySource());
        KnownSettings.require(new SystemPropertiesPropertySource());
    }

    /** Binds and validates one {@code @ConfigurationProperties} record, for a command that is not a worker. */
    public static <T extends Record> T bind(WorkerArguments arguments, Class<T> type) {
        return withBean("command", arguments, type, properties -> properties);
    }

    /** Applies a mapping to settings. An {@link IllegalArgumentException} becomes ADG-503, naming the prefix. */
    public static <T> T mapped(String prefix, Supplier<T> mapping) {
        try {
            return mapping.get();
        } catch (IllegalArgumentException e) {
            throw SettingsException.refused(prefix, e);
        }
    }

    /** The full name of a setting, such as {@code asyndgan.link.registry-client}. */
    public static String nameOf(RecordComponent setting) {
        return nameOf(setting.getDeclaringRecord(), setting.getName());
    }

    static String nameOf(Class<?> type, String component) {
        return type.getAnnotation(ConfigurationProperties.class).value() + "." + NameUtils.hyphenate(component);
    }

    /** Returns the exception that a bean's constructor threw, without Micronaut's wrappers. */
    private static RuntimeException unwrap(RuntimeException e) {
        return e instanceof BeanContextException && e.getCause() instanceof RuntimeException cause ? unwrap(cause) : e;
    }

    private static String expected(Class<?> type) {
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .map(constant -> ((Enum<?>) constant).name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(" or "));
        }
        if (type == boolean.class || type == Boolean.class) {
            return "true or false";
        }
        if (type == Duration.class) {
            return "a duration such as 30s or 5m";
        }
        if (List.class.isAssignableFrom(type)) {
            return "a list such as 0,255";
        }
        return type == double.class || type == Double.class ? "a number" : "an integer";
    }

    /** Micronaut reads an empty placeholder as no value, an unknown word as false, and a list as its first item. */
    private static void requireExact(RecordComponent setting, Object value) {
        Class<?> type = setting.getType();
        if (value.toString().isBlank()) {
            throw SettingsException.empty(nameOf(setting));
        }
        if (value instanceof Collection && !Collection.class.isAssignableFrom(type)) {
            throw SettingsException.unreadable(nameOf(setting), value, "a single value");
        }
        if ((type == boolean.class || type == Boolean.class)
                && !value.toString().matches("(?i)true|false")) {
            throw SettingsException.unreadable(nameOf(setting), value, expected(type));
        }
    }

    /** Rejects a value that cannot be converted. Micronaut would silently use the default instead. */
    private static void requireReadable(RecordComponent setting, Environment environment) {
        String name = nameOf(setting);
        Object given;
        try {
            given = environment.getProperty(name, Object.class).orElse(null);
        } catch (ConfigurationException e) {
            return; // An unresolved placeholder fails during binding, and only in workers that use the setting.
        }
        if (given != null && !Map.class.isAssignableFrom(setting.getType())) {
            requireExact(setting, given);
            ArgumentConversionContext<?> conversion = ConversionContext.of(Argument.of(setting.getGenericType()));
            Object value = environment.getProperty(name, conversion).orElse(null);
            if (conversion.hasErrors() || (value instanceof Double number && !Double.isFinite(number))) {
                throw SettingsException.unreadable(name, given, expected(setting.getType()));
            }
        }
    }
}
