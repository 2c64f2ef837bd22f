package org.asyndgan.cli.option;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The options that a command's {@code --help} lists; {@code --help-all} has the rest. Without it, all but the process options are listed. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface MainOptions {
    String[] value();
}
