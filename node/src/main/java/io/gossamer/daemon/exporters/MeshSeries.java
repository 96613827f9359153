package io.gossamer.daemon.exporters;

import io.gossamer.control.ControlView;
import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.core.module.NodeContext;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.network.targets.TargetScheduler;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.text.Escape;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The series per zone pair, link, target, service and alert. Each node exports what it measured, so sums over nodes are exact. */
final class MeshSeries {
    private static final int ZONE_PAIRS_MAX = 64;
    private static final int LABEL_SETS_MAX = 256;
    private static final int LABEL_LENGTH_MAX = 128;
    private static final Duration PROBES_IDLE = Duration.ofMinutes(15);
    private static final Duration SERVICES_IDLE = Duration.ofDays(1);

    private final NodeContext context;
    private final Supplier<MembershipView> members;
    private final Supplier<ControlView> control;
    private final Tally tally;
    private final boolean perLink;
    private final OutcomeSeries zones;
    private final OutcomeSeries links;
    private final OutcomeSeries targets;
    private final OutcomeSeries services;
    private final MultiGauge targetUp;
    private final MultiGauge alertsByRule;
    private final MultiGauge alertStarts;
    private volatile TargetStates targetStates = new TargetStates(Map.of(), 0);

    /** Whether each target answered in the last window. */
    private record TargetStates(Map<String, Boolean> up, long atNanos) {}

    MeshSeries(
            NodeContext context,
            MetricsRegistry metrics,
            Supplier<MembershipView> members,
            Supplier<ControlView> control) {
        this.context = context;
        this.members = members;
        this.control = control;
        tally = metrics.tally();
        perLink = context.config().api().linkMetrics();
        zones = new OutcomeSeries(
                OutcomeSeries.Names.ofProbes("zone"),
                List.of("from_zone", "to_zone"),
                ZONE_PAIRS_MAX,
                PROBES_IDLE,
                context.clock());
        links = new OutcomeSeries(
                OutcomeSeries.Names.ofProbes("link"),
                List.of("from", "to"),
                LABEL_SETS_MAX,
                PROBES_IDLE,
                context.clock());
        targets = new OutcomeSeries(
                OutcomeSeries.Names.ofProbes("target"),
                List.of("target"),
                LABEL_SETS_MAX,
                PROBES_IDLE,
                context.clock());
        services = new OutcomeSeries(
                new OutcomeSeries.Names(
                        "gossamer_service_requests",
                        "gossamer_service_errors",
                        "gossamer_service_duration_seconds",
                        "server, consumer and root spans received by this node, and requests in its access logs"),
                List.of("service"),
                LABEL_SETS_MAX,
                SERVICES_IDLE,
                context.clock());
        List.of(zones, links, targets, services).forEach(metrics.meters().getPrometheusRegistry()::register);
        targetUp = MultiGauge.builder("gossamer_target_up")
                .description("1 while the target answers this node, else 0.")
                .register(metrics.meters());
        alertsByRule = MultiGauge.builder("gossamer_rule_alerts_firing")
                .description("Firing alerts of the mesh that are neither silenced nor inhibited.")
                .register(metrics.meters());
        alertStarts = MultiGauge.builder("gossamer_alert_start_time_seconds")
                .description("When each such alert began to fire. Exported by the leader.")
                .register(metrics.meters());
    }

    void onLinkWindow(List<LinkSummary> window) {
        MembershipView view = members.get();
        view.member(view.self())
                .ifPresent(self ->
                        window.forEach(summary -> view.member(summary.link().to())
                                .ifPresent(peer -> {
                                    zones.addWindow(List.of(zone(self), zone(peer)), summary);
                                    if (perLink) {
                                        links.addWindow(List.of(self.name(), peer.name()), summary);
                                    }
                                })));
    }

    static String zone(Member member) {
        return member.profile().zone().path().isEmpty()
                ? "(none)"
                : member.profile().zone().path();
    }

    void onTargetWindow(List<LinkSummary> window) {
        Map<NodeId, String> names = new HashMap<>();
        control.get()
                .targets()
                .values()
                .forEach(target -> names.put(
                        TargetScheduler.historyId(
                                target.getName(), target.getAt().getStateNanos()),
                        target.getName()));
        Map<String, Boolean> up = new HashMap<>();
        for (LinkSummary summary : window) {
            String name = names.get(summary.link().to());
            if (name != null) {
                targets.addWindow(List.of(name), summary);
                if (summary.state() != LinkState.UNKNOWN) {
                    up.put(name, summary.state() != LinkState.DOWN);
                }
            }
        }
        targetStates = new TargetStates(up, context.clock().monotonicNanos());
    }

    void onSpans(SpanBatch spans) {
        Map<String, OutcomeSeries.Counts> batch = new LinkedHashMap<>();
        for (SpanBatch.Group group : spans.groups()) {
            if (group.shape().isEntry()) {
                batch.computeIfAbsent(group.shape().service(), absent -> new OutcomeSeries.Counts())
                        .add(group);
            }
        }
        batch.forEach(
                (service, counts) -> services.addAll(List.of(Escape.truncate(service, LABEL_LENGTH_MAX)), counts));
    }

    void onLoggedRequests(List<LoggedRequest> requests) {
        Map<String, OutcomeSeries.Counts> batch = new LinkedHashMap<>();
        for (LoggedRequest request : requests) {
            if (!request.isFinished()) {
                continue;
            }
            OutcomeSeries.Counts counts =
                    batch.computeIfAbsent(request.service(), absent -> new OutcomeSeries.Counts());
            counts.attempts++;
            counts.failures += request.failed() ? 1 : 0;
            request.millis().ifPresent(millis -> counts.observe((long) (1e6 * millis), 1));
        }
        batch.forEach(
                (service, counts) -> services.addAll(List.of(Escape.truncate(service, LABEL_LENGTH_MAX)), counts));
    }

    /** Updates the gauges before a scrape. */
    void refresh(boolean isLeader) {
        TargetStates states = targetStates;
        boolean fresh = context.clock().monotonicNanos() - states.atNanos < TimeUnit.SECONDS.toNanos(30);
        set(
                targetUp,
                fresh ? states.up : Map.<String, Boolean>of(),
                (name, up) -> MultiGauge.Row.of(Tags.of("target", name), up ? 1 : 0));

        ControlView view = control.get();
        Map<String, Integer> byRule = new TreeMap<>();
        view.rules().keySet().forEach(rule -> byRule.put(rule, 0));
        Map<Tags, Double> starts = new HashMap<>();
        for (AlertRecord alert : view.open().values()) {
            if (alert.getPhase() != AlertPhase.PHASE_FIRING
                    || !alert.getSilencedBy().isEmpty()
                    || !alert.getInhibitedBy().isEmpty()) {
                continue;
            }
            byRule.merge(alert.getRule(), 1, Integer::sum);
            if (isLeader && starts.size() < LABEL_SETS_MAX) {
                starts.put(
                        Tags.of(
                                "rule",
                                alert.getRule(),
                                "severity",
                                alert.getSeverity(),
                                "subject",
                                Escape.truncate(alert.getSubject(), LABEL_LENGTH_MAX)),
                        alert.getFiringAt().getWallUnixMillis() / 1e3);
            } else if (isLeader) {
                tally.count("alert_series_dropped", "too_many");
            }
        }
        set(alertsByRule, byRule, (rule, count) -> MultiGauge.Row.of(Tags.of("rule", rule), count));
        set(alertStarts, starts, (tags, start) -> MultiGauge.Row.of(tags, start));
    }

    private static <K, V> void set(MultiGauge gauge, Map<K, V> values, BiFunction<K, V, MultiGauge.Row<?>> row) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        values.forEach((key, value) -> rows.add(row.apply(key, value)));
        gauge.register(rows, true);
    }
}
