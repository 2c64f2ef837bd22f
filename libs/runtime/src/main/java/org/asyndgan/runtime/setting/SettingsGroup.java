package org.asyndgan.runtime.setting;

import io.micronaut.core.annotation.Introspected;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a record whose components are settings. Its constructor checks their values, and a worker's beans can inject it. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Introspected // KnownSettings finds the records in Micronaut's index.
public @interface SettingsGroup {

    /** What precedes the hyphenated name of each component, such as {@code asyndgan.link}. */
    String prefix();

    /** The kind of worker that has these settings, such as {@code site}. By default, all have them. */
    String worker() default "";
}
