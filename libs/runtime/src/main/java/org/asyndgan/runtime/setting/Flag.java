package org.asyndgan.runtime.setting;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Exposes a setting as a command-line flag. Other settings are set with {@code --set}, the environment or a file. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Flag {

    /** The help text, in complete sentences. The default and an enum's constants are appended. */
    String value();

    /** The flag without its dashes, if it differs from the component's hyphenated name. */
    String name() default "";

    /** The value's label in the help, such as {@code DIR}. By default it is derived from the type. */
    String label() default "";
}
