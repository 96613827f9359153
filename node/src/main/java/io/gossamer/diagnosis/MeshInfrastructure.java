package io.gossamer.diagnosis;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.spans.Infrastructure;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.HostFindingsReply;
import io.gossamer.proto.TraceSummary;
import io.gossamer.telemetry.query.StoreQueries;
import io.gossamer.telemetry.spans.CallVerdicts;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the ranking's questions about links and hosts from probe history, alerts and host samples. Confined to one analysis. */
public final class MeshInfrastructure implements Infrastructure {
    private static final long HOSTS_TIMEOUT_SECONDS = 5;
    /** An onset this close to the start of the range may be older. */
    private static final long EDGE_MILLIS = 3_000;

    /** Compares a range with a baseline on the named hosts, or on all. */
    public interface Shortages {
        CompletableFuture<HostFindingsReply> findings(Collection<String> nodes, TimeRange range, TimeRange baseline);
    }

    private final StoreQueries queries;
    private final Shortages hosts;
    private final List<AlertRecord> alerts;
    private final TimeRange range;
    private final TimeRange baseline;

    /** What could not be checked. */
    final Set<String> warnings = new TreeSet<>();

    private final Set<String> hostsUnchecked = new TreeSet<>();
    private boolean networkUnchecked;

    /** @param alerts those that were firing in the range */
    public MeshInfrastructure(
            StoreQueries queries, Shortages hosts, List<AlertRecord> alerts, TimeRange range, TimeRange baseline) {
        this.queries = queries;
        this.hosts = hosts;
        this.alerts = alerts;
        this.range = range;
        this.baseline = baseline;
    }

    /**
     * Lowers the confidence in suspects of slowness whose links or host could not be checked.
     *
     * @param silent the live nodes that sent no sample of their spans
     */
    Explanation qualify(Explanation explanation, Set<String> silent) {
        return new Explanation(
                explanation.causes().stream()
                        .map(each -> each.isConfident()
                                        && ((networkUnchecked && restsOnCalls(each.suspect()))
                                                || mayBeStarved(each.suspect(), silent))
                                ? each.with(each.suspect().toBuilder()
                                        .setConfidence(Cause.MEDIUM)
                                        .build())
                                : each)
                        .toList(),
                explanation.facts());
    }

    /** A starved host answers no query, and without their spans its services look like slow dependencies. */
    private boolean mayBeStarved(CauseSuspect suspect, Set<String> silent) {
        return suspect.getSymptom().equals("latency")
                && !List.of(Cause.HOST, Cause.NETWORK).contains(suspect.getKind())
                && suspect.getNodesCount() == 1
                && silent.contains(suspect.getNodes(0))
                && hostsUnchecked.contains(suspect.getNodes(0));
    }

    private static boolean restsOnCalls(CauseSuspect suspect) {
        return List.of("transit", "dependency").contains(suspect.getEvidence(0).getSignal());
    }

    @Override
    public Optional<Component> explain(Calls calls) {
        return (calls.unanswered() ? lostHost(calls) : Optional.<Component>empty()).or(() -> faultyLink(calls));
    }

    private Optional<Component> lostHost(Calls calls) {
        long onsetMillis = calls.onsetNanos() / 1_000_000;
        boolean onsetSeen = onsetMillis > range.startMillis() + EDGE_MILLIS;
        return calls.calleeNodes().stream()
                .flatMap(node -> HostOutages.outage(alerts, node, onsetMillis, onsetSeen).stream())
                .findFirst();
    }

    /** A link is at fault if, in most of the examples, its probes account for the call's failure or most of its added time. */
    private Optional<Component> faultyLink(Calls calls) {
        List<TraceSummary> examples;
        try {
            examples = queries.summaries(calls.examples(), Set.of());
        } catch (CallFailure failed) {
            networkUnchecked = true;
            warnings.add("The network was not checked: " + failed.sentence());
            return Optional.empty();
        }
        Map<List<String>, List<CallAttribution>> byLink = examples.stream()
                .flatMap(trace -> trace.getNetworkCallsList().stream()
                        .filter(call -> CallVerdicts.isFault(call)
                                && call.getWaitingServicesList().contains(calls.caller())
                                && isPartOf(call, calls)
                                && (calls.failed()
                                        ? call.getFailedInTransit()
                                        : call.getNetworkSeconds() >= calls.addedSeconds() / 2))
                        .limit(1))
                .collect(Collectors.groupingBy(
                        call -> Stream.of(call.getFrom(), call.getTo()).sorted().toList()));
        return byLink.entrySet().stream()
                .filter(link -> 2 * link.getValue().size() > calls.examples().size())
                .findFirst()
                .map(link -> new Component(
                        Cause.NETWORK,
                        Phrases.link(link.getKey()),
                        link.getKey(),
                        Phrases.linkCondition(link.getValue().get(0).getCause()),
                        Phrases.sentence(link.getValue().get(0).getEvidence())));
    }

    /** The worst call of a trace may be another one, further down. */
    private static boolean isPartOf(CallAttribution call, Calls calls) {
        return !call.getWaitingServicesList().contains(calls.callee())
                && (calls.calleeNodes().isEmpty() || calls.calleeNodes().contains(call.getTo()));
    }

    @Override
    public List<HostFinding> shortages(Set<String> names) {
        // A starved host may be too slow to answer, but its peers have heard that its daemon stalls.
        return Stream.concat(measuredShortages(names).stream(), HostOutages.overloads(alerts, names).stream())
                .toList();
    }

    private List<HostFinding> measuredShortages(Set<String> names) {
        try {
            HostFindingsReply reply =
                    hosts.findings(names, range, baseline).get(HOSTS_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            reply.getUnreachedList()
                    .forEach(each -> hostsUnchecked.add(each.getNode().getName()));
            return reply.getFindingsList();
        } catch (ExecutionException | TimeoutException | CallFailure failed) {
            hostsUnchecked.addAll(names);
            warnings.add(
                    "Host resources were not checked, because the hosts did not answer in time or refused the range.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return List.of();
    }
}
