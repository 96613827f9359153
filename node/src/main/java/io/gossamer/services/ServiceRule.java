package io.gossamer.services;

/** The conditions on a service's requests. */
public enum ServiceRule {
    ERRORS("service_errors", "failed", "Too many of a service's requests failed"),
    LATENCY("service_latency", "were slow", "Too many of a service's requests were slow"),
    ABSENT("service_absent", "are missing", "A service's steady requests or messages stopped or collapsed");

    /** A label with two node names and a comma: the faulty link that explains most of the alert's example traces. */
    public static final String CAUSE_LINK_LABEL = "cause_link";

    public final String ruleName;

    /** Completes "3 of 10 requests …". */
    final String phrase;

    final String help;

    ServiceRule(String ruleName, String phrase, String help) {
        this.ruleName = ruleName;
        this.phrase = phrase;
        this.help = help;
    }

    double limit(ServiceAlertConfig.Thresholds thresholds) {
        return this == ERRORS ? thresholds.errorRatio() : thresholds.slowRatio();
    }
}
