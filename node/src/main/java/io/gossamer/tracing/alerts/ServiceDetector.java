package io.gossamer.tracing.alerts;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.RuleDefinition;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.NodeId;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.text.Durations;
import io.gossamer.text.Escape;
import io.gossamer.tracing.alerts.ServiceRule.Share;
import io.gossamer.tracing.blame.Attribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One service rule on the leader. {@link #evaluate} does the slow work on a worker, and the alert thread reads its result. */
final class ServiceDetector implements Detector {
    private static final Duration SILENT_MAX = Duration.ofHours(1);
    private static final int EXAMPLES_CHECKED = 5;
    private static final int SERVICES_EXPLAINED_MAX = 50;

    private record Evaluation(List<Detection> detections, Set<String> healthy) {}

    private final ServiceRule rule;
    private final ServiceAlertConfig config;
    private volatile Evaluation latest = new Evaluation(List.of(), Set.of());

    ServiceDetector(ServiceRule rule, ServiceAlertConfig config) {
        this.rule = rule;
        this.config = config;
    }

    /** Judges the nodes' current reports. {@code summaries} reads example traces, to see whether a link explains them. */
    void evaluate(Map<NodeId, ServiceHealthReport> reports, Function<List<TraceId>, List<TraceSummary>> summaries) {
        Map<String, List<Share>> byService = new TreeMap<>();
        reports.forEach((node, report) -> report.getRequestsList().forEach(requests -> byService
                .computeIfAbsent(requests.getService(), absent -> new ArrayList<>())
                .add(rule.share(node, requests))));
        Set<String> healthy = new HashSet<>();
        Map<String, List<Share>> failing = new TreeMap<>();
        byService.forEach((service, shares) -> {
            long total = shares.stream().mapToLong(Share::total).sum();
            boolean over = shares.stream().mapToLong(Share::bad).sum() > total * rule.limit(config.thresholds(service));
            if (over && total >= config.requestsMin()) {
                shares.sort(Comparator.comparingLong(Share::bad).reversed().thenComparing(Share::node));
                failing.put(service, shares);
            } else if (!over && total > 0) {
                healthy.add(key(service));
            }
        });
        List<TraceId> ids = failing.values().stream()
                .limit(SERVICES_EXPLAINED_MAX)
                .flatMap(shares -> examples(shares).stream())
                .distinct()
                .map(TraceId::parse)
                .toList();
        List<TraceSummary> traces = ids.isEmpty() ? List.of() : summaries.apply(ids);
        latest = new Evaluation(
                failing.entrySet().stream()
                        .map(each -> new Detection(finding(each.getKey(), each.getValue(), traces), true))
                        .toList(),
                healthy);
    }

    private static List<String> examples(List<Share> shares) {
        return shares.stream()
                .flatMap(share -> share.examples().stream())
                .distinct()
                .limit(EXAMPLES_CHECKED)
                .toList();
    }

    private Finding finding(String service, List<Share> shares, List<TraceSummary> traces) {
        long bad = shares.stream().mapToLong(Share::bad).sum();
        long total = shares.stream().mapToLong(Share::total).sum();
        String name = Escape.truncate(service, 64);
        List<String> examples = examples(shares);
        Map<String, String> labels = new HashMap<>(Map.of("service", name));
        StringBuilder summary = new StringBuilder(String.format(
                Locale.ROOT,
                "%.1f%% of %d requests to %s %s in %s",
                100.0 * bad / total,
                total,
                name,
                rule.phrase,
                Durations.format(config.window())));
        faultyLink(service, examples, traces).ifPresent(link -> {
            labels.put(ServiceRule.CAUSE_LINK_LABEL, link);
            summary.append(", because of the link ").append(link.replace(",", " ↔ "));
        });
        List<Finding.Evidence> evidence = shares.stream()
                .map(share -> new Finding.Evidence(
                        share.node(),
                        rule.describe(share) + LinkAlertImpact.examples(share.examples()),
                        share.bad() == 0))
                .toList();
        return new Finding(rule.ruleName, key(service), name, summary.toString(), labels, evidence);
    }

    /** The most blamed link, if faulty links account for most of the examples. */
    private Optional<String> faultyLink(String service, List<String> examples, List<TraceSummary> traces) {
        List<String> links = traces.stream()
                .filter(trace -> examples.contains(trace.getTraceId()) && explains(trace, service))
                .map(trace -> Stream.of(
                                trace.getNetworkCall().getFrom(),
                                trace.getNetworkCall().getTo())
                        .sorted()
                        .collect(Collectors.joining(",")))
                .sorted()
                .toList();
        return 2 * links.size() > examples.size()
                ? links.stream().max(Comparator.comparingInt(link -> Collections.frequency(links, link)))
                : Optional.empty();
    }

    /** A link explains only the services that were waiting for it, and an error only if the call failed without the server failing. */
    private boolean explains(TraceSummary trace, String service) {
        CallAttribution call = trace.getNetworkCall();
        return Attribution.isFault(call)
                && call.getWaitingServicesList().contains(service)
                && (rule == ServiceRule.ERRORS
                        ? call.getFailedInTransit()
                        : call.getNetworkSeconds() >= trace.getDurationSeconds() / 4);
    }

    /** Short, and never mistaken for a node id. */
    private static String key(String service) {
        String plain = Escape.truncate(service.replace('|', '_'), 64);
        return "service:" + plain + (plain.equals(service) ? "" : "#" + Integer.toHexString(service.hashCode()));
    }

    @Override
    public String rule() {
        return rule.ruleName;
    }

    @Override
    public RuleDefinition definition() {
        return new RuleDefinition(
                config.severity(),
                config.holdFor(),
                config.holdFor(),
                Map.of("ratio", rule.limit(config.defaults()), "requests_min", (double) config.requestsMin()),
                "Too many of a service's requests " + rule.phrase + "; configured under tracing.alerts");
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        return latest.detections();
    }

    @Override
    public Verdict judge(MeshPicture picture, String key) {
        if (latest.healthy().contains(key)) {
            return Verdict.cleared("the service is within its threshold again");
        }
        // Silence is not recovery, but a service that was removed must not alert forever.
        boolean abandoned = picture.control()
                .open(rule.ruleName, key)
                .filter(alert -> alert.hasUnjudgedSince()
                        && picture.wallUnixMillis() - alert.getUnjudgedSince().getWallUnixMillis()
                                > SILENT_MAX.toMillis())
                .isPresent();
        return abandoned ? Verdict.over("too few requests for an hour") : Verdict.blind();
    }
}
