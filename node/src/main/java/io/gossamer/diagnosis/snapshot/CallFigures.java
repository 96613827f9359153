package io.gossamer.diagnosis.snapshot;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.CallQueryGrpc;
import io.gossamer.proto.CallsReply;
import io.gossamer.proto.CallsRequest;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.proto.MeshSnapshot.Gap;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Puts the calls that packets, access logs and spans show into one form, each with its usual figures. */
final class CallFigures {
    /**
     * What one source has counted in one range.
     *
     * @param calls by their two ends
     * @param blind the nodes whose calls are missing
     * @param whole whether any other call that is not listed did not occur
     * @param fromMillis 0 unless the figures begin before the range
     * @param untilMillis 0 unless they end after it
     */
    private record Counted(
            Map<Call, CallPairStats> calls, Set<String> blind, boolean whole, long fromMillis, long untilMillis) {
        static final Counted NOTHING = new Counted(Map.of(), Set.of(), false, 0, 0);
    }

    /** The replies about the range, the usual time and its end. */
    private record Source(Supplier<Counted> now, Supplier<Counted> usual, Supplier<Counted> last) {}

    private final Readings readings;
    private final Periods periods;
    private final List<Source> sources;

    CallFigures(Readings readings, Periods periods) {
        this.readings = readings;
        this.periods = periods;
        sources = List.of(source(this::requests), source(this::packets), source(this::spans));
    }

    private Source source(Function<TimeRange, Supplier<Counted>> query) {
        return new Source(query.apply(periods.range()), query.apply(periods.usual()), query.apply(periods.last()));
    }

    List<Call> await() {
        List<Call> calls = new ArrayList<>();
        for (Source source : sources) {
            Counted now = source.now().get();
            Counted usual = source.usual().get();
            Counted last = source.last().get();
            Set<Call> ends = new LinkedHashSet<>(now.calls().keySet());
            ends.addAll(usual.calls().keySet());
            for (Call pair : ends) {
                Call.Builder call =
                        pair.toBuilder().setFromMillis(now.fromMillis()).setUntilMillis(now.untilMillis());
                Optional.ofNullable(now.calls().get(pair))
                        .or(() ->
                                Optional.of(CallPairStats.getDefaultInstance()).filter(none -> wouldList(now, pair)))
                        .ifPresent(call::setNow);
                Optional.ofNullable(usual.calls().get(pair))
                        .or(() -> Optional.of(CallPairStats.getDefaultInstance())
                                .filter(none -> !usual.calls().isEmpty() && wouldList(usual, pair)))
                        .ifPresent(call::setUsual);
                double lastPerSecond = last.calls()
                        .getOrDefault(pair, CallPairStats.getDefaultInstance())
                        .getPerSecond();
                calls.add(call.setLastPerSecond(Math.max(0, lastPerSecond - renamedPerSecond(pair, now, usual)))
                        .build());
            }
        }
        return calls;
    }

    /** A caller's own node counts its calls, if it can. */
    private static boolean wouldList(Counted counted, Call pair) {
        String node = pair.getCaller().getNode().isEmpty()
                ? pair.getCallee().getNode()
                : pair.getCaller().getNode();
        return counted.whole()
                && !counted.blind().contains(node)
                && !counted.calls().containsKey(ofBareHost(pair));
    }

    /** A call whose program is unknown has its host as the caller, and may be that of any program there. */
    static Call ofBareHost(Call pair) {
        Call.Builder bare = pair.toBuilder();
        bare.getCallerBuilder().setName(pair.getCaller().getNode());
        return bare.build();
    }

    /** The calls that a bare host may have lost to programs whose names have become known. */
    private static double renamedPerSecond(Call pair, Counted now, Counted usual) {
        return !pair.equals(ofBareHost(pair))
                ? 0
                : now.calls().entrySet().stream()
                        .filter(each -> ofBareHost(each.getKey()).equals(pair)
                                && !usual.calls().containsKey(each.getKey()))
                        .mapToDouble(each -> each.getValue().getPerSecond())
                        .sum();
    }

    private Supplier<Counted> packets(TimeRange range) {
        Supplier<Optional<CallsReply>> reply = readings.ask(
                "calls",
                CallQueryGrpc.getCallsMethod(),
                CallsRequest.newBuilder()
                        .setSince(time(range.startMillis()))
                        .setUntil(time(range.endMillis()))
                        .setHosts(true)
                        .build());
        return () -> reply.get().map(calls -> counted(calls, range)).orElse(Counted.NOTHING);
    }

    private Counted counted(CallsReply reply, TimeRange range) {
        Map<Call, CallPairStats> calls = new LinkedHashMap<>();
        reply.getPairsList()
                .forEach(pair -> calls.put(
                        Call.newBuilder()
                                .setCaller(component(pair.getCaller(), pair.getCallerNodesList()))
                                .setCallee(component(pair.getCallee(), pair.getCalleeNodesList()))
                                .build(),
                        pair));
        Set<String> blind = new HashSet<>(reply.getUnobservedList());
        reply.getCoverage().getMissingList().forEach(missing -> blind.add(missing.getNode()));
        readings.lack(reply.getCoverage());
        if (range.equals(periods.range())) {
            reply.getUnobservedList().forEach(node -> readings.lack(Gap.Kind.NO_CALLS, node));
        }
        if (reply.getOmitted() > 0) {
            readings.lack(Gap.Kind.PARTIAL_SOURCE, "calls");
        }
        return new Counted(calls, blind, reply.getOmitted() == 0, 0, 0);
    }

    private Supplier<Counted> requests(TimeRange range) {
        Supplier<Optional<ServiceStatsReply>> reply =
                readings.ask("requests", TraceQueryGrpc.getServiceStatsMethod(), over(range));
        return () -> reply.get()
                .map(stats -> {
                    Map<Call, CallPairStats> calls = new LinkedHashMap<>();
                    stats.getServicesList().stream()
                            .filter(row -> !row.getMeasuredBy().equals("packets"))
                            .forEach(row -> calls.put(
                                    Call.newBuilder()
                                            .setCallee(component(row.getService(), List.of()))
                                            .build(),
                                    figures(row)));
                    return ofAllNodes(calls, stats.getCoverage());
                })
                .orElse(Counted.NOTHING);
    }

    private Supplier<Counted> spans(TimeRange range) {
        Supplier<Optional<ServiceDependenciesReply>> reply =
                readings.ask("spans", TraceQueryGrpc.getServiceDependenciesMethod(), over(range));
        return () -> reply.get()
                .map(map -> {
                    Map<Call, CallPairStats> calls = new LinkedHashMap<>();
                    map.getDependenciesList().stream()
                            .filter(row -> row.getMeasuredBy().equals("spans") && !row.getLastKnown())
                            .forEach(row -> calls.put(
                                    Call.newBuilder()
                                            .setCaller(component(row.getCaller(), List.of()))
                                            .setCallee(component(row.getCallee(), List.of()))
                                            .build(),
                                    figures(row)));
                    return ofAllNodes(calls, map.getCoverage());
                })
                .orElse(Counted.NOTHING);
    }

    private Counted ofAllNodes(Map<Call, CallPairStats> calls, QueryCoverage coverage) {
        readings.lack(coverage);
        long fromMillis = coverage.getWidenedList().stream()
                .filter(widened -> widened.getSource().equals("requests"))
                .mapToLong(widened -> Timestamps.toMillis(widened.getStart()))
                .filter(millis -> millis < periods.range().startMillis())
                .findFirst()
                .orElse(0);
        long untilMillis = coverage.getWidenedList().stream()
                .filter(widened -> widened.getSource().equals("requests") && !periods.present())
                .mapToLong(widened -> Timestamps.toMillis(widened.getEnd()))
                .filter(millis -> millis > periods.range().endMillis())
                .findFirst()
                .orElse(0);
        return new Counted(calls, Set.of(), coverage.getMissingCount() == 0, fromMillis, untilMillis);
    }

    private static CallPairStats figures(RequestStats row) {
        CallPairStats.Builder figures = CallPairStats.newBuilder()
                .setCalls(row.getCount())
                .setFailed(row.getErrors())
                .setPerSecond(row.getPerSecond());
        if (!row.getUntimed()) {
            figures.setP50Seconds(row.getP50Seconds()).setP95Seconds(row.getP95Seconds());
        }
        return figures.build();
    }

    private static CallPairStats figures(ServiceDependency row) {
        CallPairStats.Builder figures = CallPairStats.newBuilder()
                .setCalls(row.getCalls())
                .setFailed(row.getErrors())
                .setPerSecond(row.getPerSecond());
        if (!row.getUntimed()) {
            figures.setP50Seconds(row.getP50Seconds()).setP95Seconds(row.getP95Seconds());
        }
        return figures.build();
    }

    private static ServiceStatsRequest over(TimeRange range) {
        return ServiceStatsRequest.newBuilder()
                .setStart(time(range.startMillis()))
                .setEnd(time(range.endMillis()))
                .build();
    }

    private static Timestamp time(long millis) {
        return Timestamps.fromMillis(millis);
    }

    private static Component component(String name, List<String> nodes) {
        return Component.newBuilder()
                .setName(name)
                .setNode(nodes.size() == 1 ? nodes.getFirst() : "")
                .build();
    }
}
