package org.asyndgan.runtime.setting;

import io.micronaut.context.ApplicationContext;
import io.micronaut.context.exceptions.BeanContextException;
import io.micronaut.core.naming.NameUtils;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Binds {@linkplain GivenSettings a party's settings} to their records, and starts Micronaut with those as beans. */
public final class Settings {

    private Settings() {}

    /**
     * Starts an application context, applies an action to its root bean, and closes the context.
     *
     * @param kind the Micronaut environment, such as {@code site}, which selects a worker's beans and settings
     * @param beans existing objects that other beans can inject, in addition to {@link #beansOf}
     * @throws SettingsException if a setting is unknown, empty or invalid
     */
    public static <T, R> R withBean(
            String kind, WorkerArguments arguments, Class<T> root, Function<T, R> action, Object... beans) {
        try (ApplicationContext context = start(kind, beansOf(kind, arguments), beans)) {
            return action.apply(context.getBean(root));
        } catch (BeanContextException e) {
            throw unwrap(e);
        }
    }

    /** Returns the arguments, each settings record of this kind of worker, and their {@link EffectiveSettings}. */
    public static Object[] beansOf(String kind, WorkerArguments arguments) {
        GivenSettings given = given(arguments);
        List<Record> groups = KnownSettings.GROUPS.stream()
                .filter(group -> List.of("", kind)
                        .contains(group.getAnnotation(SettingsGroup.class).worker()))
                .<Record>map(given::bind)
                .toList();
        List<Object> beans = new ArrayList<>(groups);
        beans.addAll(List.of(arguments, new EffectiveSettings(groups)));
        return beans.toArray();
    }

    /**
     * Micronaut gets only the records, because a kit that could configure it could make the HTTP server expose files.
     * Synchronized, because the contexts of a local run would initialise Micronaut's static state at the same time.
     */
    private static synchronized ApplicationContext start(String kind, Object[] settings, Object[] beans) {
        return ApplicationContext.builder(kind)
                .deduceEnvironment(false)
                .banner(false)
                .overrideConfigLocations("classpath:/")
                .configImport(false)
                .singletons(settings)
                .singletons(beans)
                .start();
    }

    /**
     * Checks the names and types of these flags, the environment and the system properties.
     *
     * @throws SettingsException ADG-504 if a name is unknown, ADG-503 if a value is empty or has the wrong type
     */
    public static void requireKnown(Map<String, ?> flags) {
        given(new WorkerArguments(new HashMap<>(flags), Map.of(), UnaryOperator.identity()));
    }

    /** Binds one {@link SettingsGroup}, for a command that is not a worker. */
    public static <T extends Record> T bind(WorkerArguments arguments, Class<T> type) {
        return given(arguments).bind(type);
    }

    private static GivenSettings given(WorkerArguments arguments) {
        Properties system = System.getProperties();
        return new GivenSettings(
                arguments,
                System.getenv(),
                system.stringPropertyNames().stream()
                        .collect(Collectors.toMap(name -> name, name -> system.getProperty(name, ""))));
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
        return setting.getDeclaringRecord().getAnnotation(SettingsGroup.class).prefix() + "."
                + NameUtils.hyphenate(setting.getName());
    }

    /** Returns the exception that a bean's constructor threw, without Micronaut's wrappers. */
    private static RuntimeException unwrap(RuntimeException e) {
        return e instanceof BeanContextException && e.getCause() instanceof RuntimeException cause ? unwrap(cause) : e;
    }
}
