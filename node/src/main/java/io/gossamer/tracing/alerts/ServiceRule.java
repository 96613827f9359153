package io.gossamer.tracing.alerts;

import io.gossamer.model.NodeId;
import io.gossamer.proto.ServiceHealthReport.Requests;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The two conditions on a service's requests. */
public enum ServiceRule {
    ERRORS("service_errors", "failed"),
    LATENCY("service_latency", "were slow");

    /** A label with two node names and a comma: the faulty link that explains most of the alert's example traces. */
    public static final String CAUSE_LINK_LABEL = "cause_link";

    private static final Pattern BAD_REQUESTS = Pattern.compile("(\\d{1,15}) of \\d+ requests ");

    /** How many of a node's requests for a service were bad, with example trace ids. */
    record Share(NodeId node, long bad, long total, List<String> examples) {}

    public final String ruleName;
    /** Completes "3 of 10 requests …". */
    final String phrase;

    ServiceRule(String ruleName, String phrase) {
        this.ruleName = ruleName;
        this.phrase = phrase;
    }

    Share share(NodeId node, Requests requests) {
        return this == ERRORS
                ? new Share(node, requests.getFailed(), requests.getCount(), requests.getFailedTracesList())
                : new Share(node, requests.getSlow(), requests.getTimed(), requests.getSlowTracesList());
    }

    /** One node's part in an alert, as its evidence begins. */
    String describe(Share share) {
        return share.bad() + " of " + share.total() + " requests " + phrase;
    }

    /** The number of bad requests in a statement that begins as {@link #describe} says, or 0. */
    public static long badRequests(String statement) {
        Matcher count = BAD_REQUESTS.matcher(statement);
        return count.lookingAt() ? Long.parseLong(count.group(1)) : 0;
    }

    double limit(ServiceAlertConfig.Thresholds thresholds) {
        return this == ERRORS ? thresholds.errorRatio() : thresholds.slowRatio();
    }
}
