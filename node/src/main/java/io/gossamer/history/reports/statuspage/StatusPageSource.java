package io.gossamer.history.reports.statuspage;

import io.gossamer.control.ControlView;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.history.reports.ReportsConfig;
import io.gossamer.history.reports.StatusPageConfig;
import io.gossamer.history.series.ArchiveNodes;
import io.gossamer.network.targets.TargetsModule;
import io.gossamer.proto.TargetVerdict;
import io.gossamer.proto.TargetsRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Gathers what the status page shows. The states are read each time, and the history only when it may have changed. Not thread-safe. */
public final class StatusPageSource {
    private static final Duration HISTORY_AGE_MAX = Duration.ofMinutes(5);

    /** While a site is not up, and after it has changed, so that today's figures follow. */
    private static final Duration HISTORY_AGE_MAX_IN_TROUBLE = Duration.ofMinutes(1);

    private final NodeContext context;
    private final ReplicationModule replication;
    private final TargetsModule targets;
    private final ArchiveNodes nodes;

    private Map<String, SiteHistory> histories = Map.of();

    /** What the histories were read for. */
    private List<?> historyKey = List.of();

    private long historyDueNanos;

    public StatusPageSource(
            NodeContext context, ReplicationModule replication, TargetsModule targets, ArchiveNodes nodes) {
        this.context = context;
        this.replication = replication;
        this.targets = targets;
        this.nodes = nodes;
    }

    /** What is wrong with the settings. Any thread. */
    public List<String> problems() {
        StatusPageConfig config = context.config().section(StatusPageConfig.SECTION);
        return config.sites().isEmpty()
                ? List.of("The status page has no sites; list them in status_page.sites")
                : config.missingTargets(replication.control().view().targets().keySet());
    }

    /** The whole page. Blocks. */
    public String html() {
        StatusPageConfig config = context.config().section(StatusPageConfig.SECTION);
        Map<String, SiteState> states = states(config);
        long nowMillis = context.clock().wallMillis();
        long nowNanos = context.clock().monotonicNanos();
        var now = Instant.ofEpochMilli(nowMillis).atZone(config.timeZone());
        List<?> key = List.of(states, now.getZone(), now.toLocalDate());
        if (!key.equals(historyKey) || nowNanos - historyDueNanos >= 0) {
            histories = SiteHistory.read(nodes, states.keySet(), config.timeZone(), nowMillis);
            boolean calm = key.equals(historyKey) && states.values().stream().allMatch(SiteState.UP::equals);
            historyDueNanos = nowNanos + (calm ? HISTORY_AGE_MAX : HISTORY_AGE_MAX_IN_TROUBLE).toNanos();
            historyKey = key;
        }
        return StatusPageHtml.render(
                config.title(),
                config.note(),
                config.sites().stream()
                        .map(site -> new StatusPageHtml.Row(
                                site.name(),
                                Objects.requireNonNull(states.get(site.target())),
                                Objects.requireNonNull(histories.get(site.target()))))
                        .toList(),
                context.config().section(ReportsConfig.SECTION),
                now);
    }

    private Map<String, SiteState> states(StatusPageConfig config) {
        ControlView view = replication.control().view();
        Map<String, CompletableFuture<TargetVerdict>> verdicts = new HashMap<>();
        config.sites().forEach(site -> verdicts.computeIfAbsent(site.target(), this::verdict));
        Map<String, SiteState> states = new HashMap<>();
        verdicts.forEach((target, verdict) ->
                states.put(target, SiteState.of(target, verdict.join(), view, replication.stateNanosNow())));
        return states;
    }

    private CompletableFuture<TargetVerdict> verdict(String target) {
        return CompletableFuture.completedFuture(
                        TargetsRequest.newBuilder().setName(target).build())
                .thenCompose(targets::targets)
                .thenApply(reply -> reply.getTargets(0))
                .thenApply(found -> found.getName().equals(target) ? found.getVerdict() : TargetVerdict.TARGET_UNKNOWN)
                .exceptionally(noSuchTarget -> TargetVerdict.TARGET_UNKNOWN);
    }
}
