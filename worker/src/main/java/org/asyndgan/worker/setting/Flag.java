package org.asyndgan.worker.setting;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Gives a setting a command-line flag. A setting without one is set by {@code --set}, the environment or a file. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Flag {

    /** The help text, in whole sentences. The default and an enum's constants are appended. */
    String value();

    /** The flag without its dashes, if it differs from the component's hyphenated name. */
    String name() default "";

    /** What the help calls the value, such as {@code DIR}. By default it follows from the type. */
    String label() default "";
}
