package io.gossamer.bench.traces;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.report.Call;
import io.gossamer.storage.trace.TraceId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DirectorySimulationTest {
    private static final TraceId TRACE = Workload.traceId(1);

    private final DirectorySimulation mesh = new DirectorySimulation(50);

    private void announceFrom(String node) {
        mesh.router(node).announce(TRACE, mesh.nowMillis);
        mesh.settle();
    }

    @Test
    void aLookupAmongAThousandNodesAsksTheHoldersAndTwoMore() {
        assertThat(DirectorySimulation.run(new Call(Map.of(), Path.of("")))).isTrue();
    }

    @Test
    void aDecisionReachesEarlierAndLaterHoldersOnly() {
        announceFrom("n1");
        mesh.router("n2").select(TRACE, mesh.nowMillis);
        mesh.settle();
        announceFrom("n3");
        assertThat(mesh.keptOn.get(TRACE)).containsExactlyInAnyOrder("n1", "n2", "n3");
    }

    @Test
    void anOwnerThatMissedAHolderCausesABroadcast() {
        assertThat(mesh.lookup(TRACE)).isEmpty();
        announceFrom("n1");
        assertThat(mesh.lookup(TRACE)).contains(List.of("n1"));
        mesh.restart(mesh.router("n1").owners(TRACE).get(0));
        announceFrom("n2");
        assertThat(mesh.lookup(TRACE)).isEmpty();
    }
}
