package io.gossamer.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Makes a class under {@code io.gossamer.cli} a command of {@code gossamer}. Its name must end in {@code Command} or {@code Verb}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface TopLevel {
    Group value();

    /** The order of commands in the help and the man page. */
    enum Group {
        SETUP,
        NETWORK,
        MEASURE,
        TRACING,
        ALERTING,
        HISTORY,
        ADMIN
    }
}
