package io.gossamer.diagnosis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.inventory.Platform;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.WorkloadStates;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class WorkloadFramesTest implements Platform {
    private static final Entity DB = Entity.instance("n1", "shop/db (MariaDB)");

    private final WorkloadFrames frames = new WorkloadFrames(this, EvidenceFrames::withoutQuotation);
    private boolean crashing = true;

    @Override
    public WorkloadStates localStates(long nowMillis) {
        WorkloadStates states = new WorkloadStates(nowMillis);
        if (crashing) {
            states.facts.add(DB, Edge.Kind.RUNS_ON, Entity.host("n1"), nowMillis);
            states.standing.add(
                    Observation.of(DB, Kind.CRASHED, 5, nowMillis).quoting("exit code 1; last line: \"no user ann\""));
            states.events.add(Observation.of(DB, Kind.INTERRUPTED, 5, nowMillis));
        }
        return states;
    }

    @Override
    public WorkloadStates clusterStates(long nowMillis) {
        return new WorkloadStates(nowMillis);
    }

    @Override
    public Optional<String> nodeAt(String address) {
        return Optional.empty();
    }

    @Test
    void statesAreRepeatedSeldomAndTheirEndIsRecordedOnce() {
        assertThat(frames.next(1_000)).hasSize(1);
        assertThat(frames.next(2_000)).isEmpty();
        assertThat(frames.next(31_000)).hasSize(1);
        crashing = false;
        assertThat(frames.next(32_000)).hasSize(1);
        assertThat(frames.next(99_000)).isEmpty();
    }

    @Test
    void aFrameAnswersALaterInquiryAndHoldsNoLogLine() {
        Facts facts = new Facts();
        Inquiry later = new Inquiry(60_000, 70_000);
        WorkloadStates.of(frames.next(1_000).get(0).getWorkloads()).observe(later, facts);
        assertThat(facts.observations())
                .containsExactly(Observation.of(DB, Kind.CRASHED, later.sinceMillis(), 70_000)
                        .quoting("exit code 1; last line: \"…\""));
    }
}
