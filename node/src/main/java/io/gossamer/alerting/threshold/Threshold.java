package io.gossamer.alerting.threshold;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.control.ControlLimits;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * One entry of {@code alerting.thresholds}.
 *
 * @param limit seconds or a ratio, by {@code metric}
 * @param from selects the measuring nodes
 * @param to selects the far end of links
 * @param target selects targets instead of links
 * @param labels added to the alerts, for routing
 */
public record Threshold(
        String name,
        Metric metric,
        double limit,
        Matchers from,
        Matchers to,
        Optional<Matchers> target,
        String severity,
        Duration holdFor,
        Duration keepFiringFor,
        Map<String, String> labels) {

    /** What is compared. */
    public enum Metric {
        RTT("RTT", 1_000, " ms"),
        LOSS("Packet loss", 100, "%");

        final String title;
        private final double scale;
        private final String unit;

        Metric(String title, double scale, String unit) {
            this.title = title;
            this.scale = scale;
            this.unit = unit;
        }

        String format(double value) {
            return BigDecimal.valueOf(value * scale)
                            .round(new MathContext(4))
                            .stripTrailingZeros()
                            .toPlainString()
                    + unit;
        }
    }

    public Detector detector() {
        return target.isPresent() ? new TargetThresholdDetector(this, target.get()) : new LinkThresholdDetector(this);
    }

    RuleDefinition definition() {
        String help = metric.title + " from " + describe(from) + " to " + describe(target.orElse(to)) + " is above "
                + metric.format(limit);
        return new RuleDefinition(
                severity,
                holdFor,
                keepFiringFor,
                Map.of(metric == Metric.RTT ? "above_seconds" : "above_ratio", limit),
                ControlLimits.shortened(help));
    }

    private static String describe(Matchers selector) {
        return selector.all().isEmpty() ? "any node" : selector.toString();
    }

    Detection detection(
            String key, String subject, double value, Map<String, String> own, List<Finding.Evidence> evidence) {
        Map<String, String> all = new TreeMap<>(labels);
        all.putAll(own);
        return new Detection(
                new Finding(
                        name,
                        key,
                        subject,
                        metric.title + " of " + subject + " is " + metric.format(value) + ", above "
                                + metric.format(limit),
                        all,
                        evidence),
                true);
    }

    /** Without a measurement an alert stays as it is, and may lapse after ten minutes. */
    Verdict judge(MeshPicture picture, String key, OptionalDouble value) {
        if (value.isPresent()) {
            return Verdict.cleared("back to " + metric.format(value.getAsDouble()));
        }
        boolean expired = picture.control()
                .open(name, key)
                .filter(alert -> alert.hasUnjudgedSince()
                        && picture.control().stateNanos()
                                        - alert.getUnjudgedSince().getStateNanos()
                                > Duration.ofMinutes(10).toNanos())
                .isPresent();
        return expired ? Verdict.lapsed("no longer measured") : Verdict.blind();
    }

    /** A zone includes those below it: {@code zone=eu} selects {@code eu/fra}. */
    static boolean selects(Matchers selector, MeshPicture picture, NodeId node) {
        Map<String, String> labels = picture.labelsOf(node);
        return selector.all().stream().allMatch(matcher -> {
            String actual = labels.get(matcher.name());
            boolean below = matcher.name().equals("zone")
                    && !matcher.isRegex()
                    && picture.zoneOf(node).startsWith(matcher.value() + "/");
            return matcher.matches(below ? matcher.value() : actual);
        });
    }
}
