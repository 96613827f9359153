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

    /** The sections of {@code gossamer --help}, in order. */
    enum Group {
        SETUP("Setup"),
        NETWORK("Network state"),
        MEASURE("Measurements"),
        TRACING("Tracing"),
        ALERTING("Alerting"),
        HISTORY("History and reports"),
        ADMIN("Administration");

        private final String title;

        Group(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }
}
