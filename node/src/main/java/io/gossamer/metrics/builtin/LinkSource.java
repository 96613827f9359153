package io.gossamer.metrics.builtin;

import io.gossamer.control.ControlView;
import io.gossamer.history.HistoryStore;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.network.targets.TargetScheduler;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The links and targets that this node has measured, as series. */
public final class LinkSource extends HistorySource {
    private static final int PAGE_ROWS = 5_000;

    private static final Map<String, ToDoubleFunction<LinkSummary>> GAUGES = Map.of(
            "loss_ratio",
            row -> (double) row.counts().lost() / row.counts().sent(),
            "rtt_p50_seconds",
            row -> row.rtt().map(rtt -> rtt.p50() / 1e9).orElse(Double.NaN),
            "rtt_max_seconds",
            row -> row.rtt().map(rtt -> rtt.max() / 1e9).orElse(Double.NaN),
            "jitter_p50_seconds",
            row -> row.ipdv().map(jitter -> jitter.p50() / 1e9).orElse(Double.NaN));
    private static final Set<String> NAMES = Stream.concat(Stream.of("up"), GAUGES.keySet().stream())
            .flatMap(name -> Stream.of("gossamer_link_" + name, "gossamer_target_" + name))
            .collect(Collectors.toUnmodifiableSet());

    /** The far end of a link. A host that was reinstalled, or a target that was added again, has several ids. */
    private record End(boolean target, String name) {
        String prefix() {
            return target ? "gossamer_target_" : "gossamer_link_";
        }

        String label() {
            return target ? "target" : "to";
        }
    }

    private final HistoryStore store;
    private final Supplier<MembershipView> members;
    private final Supplier<ControlView> control;

    public LinkSource(
            Supplier<Labels> own,
            Clock clock,
            HistoryStore store,
            Supplier<MembershipView> members,
            Supplier<ControlView> control) {
        super(own, clock);
        this.store = store;
        this.members = members;
        this.control = control;
    }

    @Override
    public Set<String> names() {
        return NAMES;
    }

    @Override
    void read(Scan scan) throws StorageException {
        Map<NodeId, End> ends = ends();
        End self = ends.get(members.get().self());
        Map<End, List<LinkId>> links = new HashMap<>();
        for (LinkId link : store.reader().links()) {
            End end = ends.get(link.to());
            if (end != null
                    && self != null
                    && self.equals(ends.get(link.from()))
                    && scan.allows(end.label(), end.name())
                    && NAMES.stream()
                            .anyMatch(name -> name.startsWith(end.prefix()) && scan.allows(Labels.NAME, name))) {
                links.computeIfAbsent(end, absent -> new ArrayList<>()).add(link);
            }
        }
        for (Map.Entry<End, List<LinkId>> entry : links.entrySet()) {
            long page = (long) PAGE_ROWS * scan.stepMillis;
            for (long from = scan.range.startMillis(); from < scan.range.endMillis(); from += page) {
                List<LinkSummary> rows = new ArrayList<>();
                for (LinkId link : entry.getValue()) {
                    long to = Math.min(from + page, scan.range.endMillis());
                    rows.addAll(store.reader().readSteps(link, from, to, scan.stepMillis, PAGE_ROWS));
                }
                rows.sort(Comparator.comparingLong(row -> row.window().endUnixMillis()));
                rows.forEach(row -> add(scan, entry.getKey(), row));
            }
            scan.flush();
        }
    }

    /** As at {@code /metrics}, a degraded link is not up, but a degraded target is. A window without probes has no other values. */
    private static void add(Scan scan, End end, LinkSummary row) {
        long millis = row.window().endUnixMillis();
        boolean up = row.state() == LinkState.UP || (end.target() && row.state() == LinkState.DEGRADED);
        double state = row.state() == LinkState.UNKNOWN ? Double.NaN : up ? 1 : 0;
        scan.add(end.prefix() + "up", end.label(), end.name(), millis, state);
        if (row.counts().sent() > 0) {
            GAUGES.forEach((name, value) ->
                    scan.add(end.prefix() + name, end.label(), end.name(), millis, value.applyAsDouble(row)));
        }
    }

    private Map<NodeId, End> ends() throws StorageException {
        Map<NodeId, End> ends = new HashMap<>();
        if (store.archive().isPresent()) {
            for (SeriesEnd end : store.archive().get().catalog().find(any -> true)) {
                ends.put(NodeId.parse(end.getId()), new End(end.getTarget(), end.getName()));
            }
        }
        members.get().members().forEach(member -> ends.put(member.id(), new End(false, member.name())));
        control.get()
                .targets()
                .values()
                .forEach(target -> ends.put(
                        TargetScheduler.historyId(
                                target.getName(), target.getAt().getStateNanos()),
                        new End(true, target.getName())));
        return ends;
    }
}
