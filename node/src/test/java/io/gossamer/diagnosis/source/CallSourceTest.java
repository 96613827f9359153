package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.services.calls.JudgedCalls;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallSourceTest {
    private static final CallWindow.Pair ROW = CallWindow.Pair.newBuilder()
            .setCaller(CallParty.newBuilder()
                    .setKind(CallParty.Kind.HOST)
                    .setNode("h1")
                    .setUser("shop"))
            .setCallee(CallParty.newBuilder()
                    .setName("broker")
                    .setAddress("10.0.0.2")
                    .setPort(1883))
            .setCounts(CallCounts.newBuilder().setOpen(1).setPolling(1))
            .build();

    private static Facts after(int slower, Optional<JudgedCalls.Stop> stop) {
        CallSource source = new CallSource("h1");
        for (long millis = 100_000; millis <= 110_000; millis += 2_000) {
            source.add(
                    List.of(new JudgedCalls(
                            ROW.getCaller(),
                            ROW.getCallee(),
                            List.of(ROW),
                            1,
                            new JudgedCalls.Habit(true, "", 4, 4, true, 100_000),
                            8,
                            new JudgedCalls.Failures(0, Optional.empty(), "", 0),
                            new JudgedCalls.Delays(8, 0, slower, 0, 0, false, 5_000, 1),
                            stop)),
                    millis);
        }
        Facts facts = new Facts();
        source.observe(new Inquiry(100_000, 110_000), facts);
        return facts;
    }

    @Test
    void theLongWaitOfOneSubscriberIsNoEvidenceAgainstItsServer() {
        assertThat(after(1, Optional.empty()).observations()).noneMatch(seen -> seen.is(Observation.Kind.WAITS));
        assertThat(after(4, Optional.empty()).observations()).anyMatch(seen -> seen.is(Observation.Kind.WAITS));
    }

    @Test
    void callsThatStopWithACrashLeadToThatProgram() {
        Facts facts = after(0, Optional.of(new JudgedCalls.Stop(10_000, "", false, Optional.of("notifier"))));

        assertThat(new Topology(facts).starts(Entity.service("user shop on h1")))
                .contains(Entity.instance("h1", "notifier"));
    }
}
