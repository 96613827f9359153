package io.gossamer.services;

import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.topology.ServiceId;
import java.util.List;
import java.util.Map;

/**
 * A service whose requests fail, are slow or are absent.
 *
 * @param subject the service's name for people
 * @param details the parts of the summary that incidents use
 * @param ripe whether the evidence is enough to notify someone
 * @param overLimit whether the share in the window is above a limit that holds whatever the evidence
 * @param share of bad requests among those that decided it
 * @param certainShare the share that so many requests prove
 * @param entry whether the service takes its requests from users
 * @param process of an absent service, what became of its processes
 * @param parts each node's part, the worst first
 */
public record Symptom(
        ServiceRule rule,
        ServiceId service,
        String subject,
        String summary,
        AlertDetails details,
        long onsetUnixMillis,
        boolean ripe,
        boolean overLimit,
        double share,
        double certainShare,
        Loss loss,
        boolean entry,
        Silence.Process process,
        List<Part> parts) {
    /** A symptom whose share is beyond doubt. */
    public Symptom(
            ServiceRule rule,
            ServiceId service,
            String subject,
            String summary,
            AlertDetails details,
            long onsetUnixMillis,
            boolean ripe,
            boolean overLimit,
            double share,
            boolean entry,
            Silence.Process process,
            List<Part> parts) {
        this(
                rule,
                service,
                subject,
                summary,
                details,
                onsetUnixMillis,
                ripe,
                overLimit,
                share,
                share,
                Loss.ofService(share, 0),
                entry,
                process,
                parts);
    }

    /**
     * One node's bad requests in the window, with example trace ids.
     *
     * @param slowMillis by operation, the learned threshold that its slow requests exceeded
     */
    public record Part(NodeId node, long bad, String statement, List<String> examples, Map<String, Float> slowMillis) {
        public Part(NodeId node, long bad, String statement, List<String> examples) {
            this(node, bad, statement, examples, Map.of());
        }
    }

    /** The key of its alert. */
    public String key() {
        return service.key();
    }

    /** Tells it apart from every other current symptom. */
    public String id() {
        return id(rule.ruleName, key());
    }

    public static String id(String rule, String key) {
        return CausePlan.trouble(rule, key);
    }
}
