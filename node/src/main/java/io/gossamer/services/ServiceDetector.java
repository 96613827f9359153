package io.gossamer.services;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.proto.AlertRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One service rule on the leader. It turns the monitor's latest symptoms into findings, on the alert thread. */
final class ServiceDetector implements Detector {
    private static final Duration SILENT_MAX = Duration.ofHours(1);

    private final ServiceRule rule;
    private final ServiceAlertConfig config;
    private final ServiceMonitor monitor;

    ServiceDetector(ServiceRule rule, ServiceAlertConfig config, ServiceMonitor monitor) {
        this.rule = rule;
        this.config = config;
        this.monitor = monitor;
    }

    @Override
    public String rule() {
        return rule.ruleName;
    }

    @Override
    public RuleDefinition definition() {
        return new RuleDefinition(
                config.severity(),
                config.holdForSet() ? config.holdFor() : Duration.ZERO,
                config.holdFor(),
                rule == ServiceRule.ABSENT
                        ? Map.of()
                        : Map.of("ratio", rule.limit(config.defaults()), "requests_min", (double) config.requestsMin()),
                rule.help + "; configured under tracing.alerts");
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        if (rule == ServiceRule.ABSENT) {
            monitor.useFiringAbsences(picture.control().open().values().stream()
                    .filter(alert -> alert.getRule().equals(rule.ruleName) && alert.hasFiringAt())
                    .map(alert -> Symptom.id(rule.ruleName, alert.getKey()))
                    .collect(Collectors.toSet()));
        }
        List<Detection> detections = new ArrayList<>();
        for (Symptom symptom : monitor.symptoms()) {
            if (symptom.rule() == rule) {
                Optional<AlertRecord> open = picture.control().open(rule.ruleName, symptom.key());
                boolean ripe =
                        symptom.ripe() || (symptom.overLimit() && (config.holdForSet() || hasWaited(open, picture)));
                // A blip does not revive an alert that is waiting to resolve.
                if (ripe || open.filter(AlertRecord::hasClearSince).isEmpty()) {
                    detections.add(new Detection(finding(symptom), ripe)
                            .with(symptom.details().toBuilder()
                                    .setSeverity(Impact.severity(symptom, open, picture.wallUnixMillis(), config))));
                }
            }
        }
        return detections;
    }

    /** Under a fixed limit, too few bad requests to be sure still fire when they outlast the window, which one burst cannot. */
    private boolean hasWaited(Optional<AlertRecord> open, MeshPicture picture) {
        return open.filter(alert -> !alert.hasClearSince()
                        && picture.wallUnixMillis() - alert.getPendingAt().getWallUnixMillis()
                                > config.window().plus(config.step()).toMillis())
                .isPresent();
    }

    private Finding finding(Symptom symptom) {
        Map<String, String> labels = symptom.service().labels();
        Optional<String> link = monitor.link(symptom);
        link.ifPresent(ends -> labels.put(ServiceRule.CAUSE_LINK_LABEL, ends));
        return new Finding(
                rule.ruleName,
                symptom.key(),
                symptom.subject(),
                symptom.summary()
                        + link.map(ends -> ", because of the link " + ends.replace(",", " ↔ "))
                                .orElse(""),
                labels,
                symptom.parts().stream()
                        .map(part -> new Finding.Evidence(
                                part.node(),
                                part.statement() + LinkAlertImpact.examples(part.examples()),
                                part.bad() == 0))
                        .toList());
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        Optional<AlertRecord> open = picture.control().open(rule.ruleName, key);
        Assessment assessment = assessment(key, open);
        String recovered = rule == ServiceRule.ABSENT
                ? "the service is working again"
                : "the service is within its threshold again";
        if (assessment instanceof Assessment.Retired) {
            return Verdict.over("the service was retired");
        }
        if (assessment instanceof Assessment.Abandoned) {
            return Verdict.over("its callers are working, and no longer call it");
        }
        if (assessment instanceof Assessment.Adopted) {
            return Verdict.lapsed("the trouble goes on; after a day, this level was adopted as usual");
        }
        if (assessment instanceof Assessment.Healthy healthy
                && open.filter(AlertRecord::hasClearSince).isEmpty()) {
            // The window may have lost the report of the node that had the trouble.
            return Verdict.clearedFor(
                    recovered,
                    Math.min(healthy.forMillis() * 1_000_000, config.window().toNanos() / 2));
        }
        // Trouble that has returned, but is not yet certain, would page again just after the resolution.
        if (assessment instanceof Assessment.Troubled
                && open.filter(alert -> isAboutToResolve(alert, picture)).isPresent()) {
            return Verdict.blind();
        }
        // An idle minute does not undo a recovery, or a quiet service would page again after each request.
        if (open.filter(alert ->
                        alert.hasClearSince() || (!alert.hasFiringAt() && !(assessment instanceof Assessment.Unknown)))
                .isPresent()) {
            return Verdict.cleared(recovered);
        }
        // Silence is not recovery, but a warning about a service that was removed must not last forever.
        boolean abandoned = open.filter(alert -> alert.hasUnjudgedSince()
                        && picture.wallUnixMillis() - alert.getUnjudgedSince().getWallUnixMillis()
                                > SILENT_MAX.toMillis())
                .isPresent();
        if (!abandoned || assessment instanceof Assessment.Recovering) {
            return Verdict.blind();
        }
        return Verdict.lapsed(
                assessment instanceof Assessment.Borderline
                        ? "just under its threshold for an hour"
                        : "too few requests for an hour");
    }

    /** A restarted node does not report a service that is still silent. The calls that it makes do not show that it serves again. */
    private Assessment assessment(String key, Optional<AlertRecord> open) {
        Assessment assessment = monitor.assessment(rule, key);
        boolean unreported = rule == ServiceRule.ABSENT
                && !monitor.isCounted(key)
                && open.filter(alert -> alert.getDetails().getLostCalls().isEmpty())
                        .isPresent();
        return unreported && assessment instanceof Assessment.Healthy ? Assessment.UNKNOWN : assessment;
    }

    private boolean isAboutToResolve(AlertRecord alert, MeshPicture picture) {
        long leftMillis = config.holdFor().toMillis()
                - (picture.wallUnixMillis() - alert.getClearSince().getWallUnixMillis());
        return alert.hasClearSince()
                && !alert.getFlapping()
                && leftMillis <= 2 * config.step().toMillis();
    }
}
