package io.gossamer.diagnosis.checks;

import io.gossamer.diagnosis.snapshot.LiveCalls;
import io.gossamer.diagnosis.snapshot.Neighbours;
import io.gossamer.proto.MeshSnapshot;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.PairCalls;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What differs from the usual around the victim of an outage that is going on, and what does not.
 *
 * @param startMillis from when its calls are counted
 * @param healthy the calls that are measured to be as usual
 */
public record Situation(
        Neighbours neighbours, Inquiry inquiry, long startMillis, List<Finding> findings, List<Call> healthy) {

    public static Situation of(Neighbours neighbours, Inquiry inquiry) {
        List<PairCalls> measured = neighbours.topology().calls;
        long startMillis = measured.stream()
                .mapToLong(pair -> inquiry.nowMillis() - Math.round(1e3 * pair.seconds()))
                .min()
                .orElse(inquiry.onsetMillis());
        Checks calls = Checks.of(MeshSnapshot.newBuilder()
                .setStartMillis(startMillis)
                .setEndMillis(inquiry.nowMillis())
                .addAllCalls(LiveCalls.of(measured, neighbours))
                .build());
        return new Situation(
                neighbours,
                inquiry,
                startMillis,
                Stream.concat(calls.findings().stream(), SightingChecks.of(neighbours, inquiry))
                        .distinct()
                        .toList(),
                calls.healthy());
    }

    /** Whether the calls between the two are measured to be as usual, errors included. */
    public boolean clears(Component caller, Component callee) {
        return healthy.stream()
                .anyMatch(call ->
                        call.getCaller().equals(caller) && call.getCallee().equals(callee) && Checks.showsErrors(call));
    }

    /** The job that holds enough of a server's connections to shut out its other clients. An application's pool also grows as an effect. */
    public Optional<Finding.Risen> crowdAt(Component server) {
        return findings.stream()
                .filter(Finding.Risen.class::isInstance)
                .map(Finding.Risen.class::cast)
                .filter(held -> held.gauge() == Finding.Gauge.HELD
                        && held.weight() >= CheckLimits.CROWD_CONNECTIONS
                        && held.callee().equals(Optional.of(server))
                        && neighbours.isJob(held.subject()))
                .max(Comparator.comparingDouble(Finding::weight));
    }
}
