package org.asyndgan.worker.setting;

import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.env.EnvironmentPropertySource;
import io.micronaut.context.env.PropertySource;
import io.micronaut.context.env.SystemPropertiesPropertySource;
import io.micronaut.context.exceptions.BeanInstantiationException;
import io.micronaut.core.convert.ArgumentConversionContext;
import io.micronaut.core.convert.ConversionContext;
import io.micronaut.core.naming.NameUtils;
import io.micronaut.core.type.Argument;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.asyndgan.nn.backend.Engine;

/** A worker's Micronaut application and its settings: flags win over the environment, that over files, those over the kit. */
public final class Settings implements AutoCloseable {

    private static final int FLAGS_ORDER = 1000;
    private static final int KIT_ORDER = -1000;

    private final ApplicationContext context;
    private final Set<Record> bound = new LinkedHashSet<>();

    Settings(ApplicationContext context) {
        // Micronaut also finds files by itself, such as config/application.yml.
        context.getEnvironment().getPropertySources().forEach(KnownSettings::require);
        this.context = context;
    }

    /**
     * Starts the application, without its HTTP server.
     *
     * @param kind of worker, such as {@code site}: the Micronaut environment, which selects the beans of its page
     * @throws SettingsException if any source has an unknown name or an empty value. Flags, kit and {@code --config}
     *     cannot configure Micronaut either, which could make the HTTP server hand out files
     */
    public static Settings open(String kind, WorkerArguments arguments) {
        KnownSettings.require(arguments.kit());
        requireKnown(arguments.flags());
        ApplicationContext context = ApplicationContext.builder(kind)
                .deduceEnvironment(false)
                .banner(false)
                .propertySources(
                        PropertySource.of("flags", arguments.flags(), FLAGS_ORDER),
                        PropertySource.of("kit", arguments.kit(), KIT_ORDER))
                .start();
        try {
            return new Settings(context);
        } catch (SettingsException e) {
            context.close();
            throw e;
        }
    }

    /**
     * Checks the names in these flags, the environment and the system properties, without starting an application.
     *
     * @throws SettingsException ADG-504 if one is unknown, ADG-461 if its value is empty
     */
    public static void requireKnown(Map<String, ?> flags) {
        KnownSettings.require(flags);
        KnownSettings.require(new EnvironmentPropertySource());
        KnownSettings.require(new SystemPropertiesPropertySource());
    }

    /** Binds one record for a command that is no worker. */
    public static <T extends Record> T bind(Map<String, Object> flags, Class<T> type) {
        try (Settings settings = open("command", WorkerArguments.of(flags))) {
            return settings.bind(type);
        }
    }

    /**
     * Binds a {@code @ConfigurationProperties} record.
     *
     * @throws SettingsException if a setting under its prefix is empty, unreadable or out of range
     */
    public <T extends Record> T bind(Class<T> type) {
        String prefix = prefixOf(type);
        requireReadable(type);
        try {
            T properties = context.getBean(type);
            bound.add(properties);
            return properties;
        } catch (BeanInstantiationException e) {
            throw refusal(prefix, e);
        }
    }

    public <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    /** All settings bound so far as {@code name=value}, without secrets. */
    public String line() {
        return SettingsLine.of(bound.toArray(Record[]::new));
    }

    /** Chooses engine and threads for the process. Call it before a network is opened. */
    public void useEngine() {
        EngineProperties engine = bind(EngineProperties.class);
        Engine.use(engine.backend(), engine.device());
        int threads = bind(WorkerProperties.class).threads();
        if (threads > 0) {
            Engine.useThreads(threads);
        }
    }

    @Override
    public void close() {
        context.close();
    }

    /** Converts settings to other values; an {@link IllegalArgumentException} becomes ADG-503, which names the prefix. */
    public static <T> T mapped(String prefix, Supplier<T> mapping) {
        try {
            return mapping.get();
        } catch (IllegalArgumentException e) {
            throw SettingsException.refused(prefix, e);
        }
    }

    /** The full name of a setting, such as {@code asyndgan.link.registry-client}. */
    public static String nameOf(RecordComponent setting) {
        return prefixOf(setting.getDeclaringRecord()) + "." + NameUtils.hyphenate(setting.getName());
    }

    private static RuntimeException refusal(String prefix, RuntimeException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SettingsException known) {
                return known;
            }
            if (cause instanceof IllegalArgumentException why) {
                return SettingsException.refused(prefix, why);
            }
        }
        return failure;
    }

    private static String wanted(Class<?> type) {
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
        return type == double.class || type == Double.class ? "a number" : "a whole number";
    }

    private static String prefixOf(Class<?> type) {
        return type.getAnnotation(ConfigurationProperties.class).value();
    }

    /** Micronaut converts an empty placeholder to no value, any unknown word to false, and a list to its first element. */
    private static void requireExact(RecordComponent setting, Object value) {
        Class<?> type = setting.getType();
        if (value.toString().isBlank()) {
            throw SettingsException.empty(nameOf(setting));
        }
        if (value instanceof Collection && !Collection.class.isAssignableFrom(type)) {
            throw SettingsException.unreadable(nameOf(setting), value, "a single value", null);
        }
        if ((type == boolean.class || type == Boolean.class)
                && !value.toString().matches("(?i)true|false")) {
            throw SettingsException.unreadable(nameOf(setting), value, wanted(type), null);
        }
    }

    /** Binding itself takes the default, without a word, in place of a value that it cannot read. */
    private void requireReadable(Class<?> type) {
        for (RecordComponent component : type.getRecordComponents()) {
            String name = nameOf(component);
            if (!Map.class.isAssignableFrom(component.getType())) {
                context.getEnvironment()
                        .getProperty(name, Object.class)
                        .ifPresent(value -> requireExact(component, value));
                ArgumentConversionContext<?> reading = ConversionContext.of(Argument.of(component.getGenericType()));
                context.getEnvironment().getProperty(name, reading);
                reading.getLastError().ifPresent(error -> {
                    throw SettingsException.unreadable(
                            name, error.getOriginalValue().orElse(""), wanted(component.getType()), error.getCause());
                });
            }
        }
    }
}
