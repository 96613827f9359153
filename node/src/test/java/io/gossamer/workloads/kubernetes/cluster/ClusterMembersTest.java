package io.gossamer.workloads.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.detect.Rules;
import io.gossamer.detect.SharedHosts;
import io.gossamer.proto.AlertRecord;
import io.gossamer.workloads.model.Fields;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WorkloadId;
import io.gossamer.workloads.rules.ClusterState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterMembersTest {
    private static AlertRecord impaired(String member, String node, long pendingNanos) {
        AlertRecord.Builder alert = AlertRecord.newBuilder()
                .setId("of " + member)
                .setRule(Rules.NODE_IMPAIRED)
                .setKey(member)
                .putLabels(SharedHosts.TAG, node);
        alert.getPendingAtBuilder().setStateNanos(pendingNanos);
        return alert.build();
    }

    @ParameterizedTest
    @CsvSource({"voter-0, ''", "voter-1, of voter-0", "agent, of voter-0", "voter-2, ''", "outside, ''"})
    void anOverloadedNodePagesOnce(String member, String inhibitor) {
        List<AlertRecord> open = List.of(
                impaired("agent", "n1", 2),
                impaired("voter-1", "n1", 1),
                impaired("voter-0", "n1", 1),
                impaired("voter-2", "n2", 3));
        assertThat(ClusterMembers.ofOverload(open, member)).isEqualTo(inhibitor);
    }

    @ParameterizedTest
    @CsvSource({"mesh, n1, 60, true", "mesh, n1, 200, false", "mesh, n2, 60, false", "kube-proxy, n1, 60, false"})
    void onlyAnAgentsOwnNewPodExcusesItsSilence(String daemonSet, String node, long seconds, boolean excused) {
        Pod pod = Pod.of(Fields.parse("""
                {metadata: {creationTimestamp: '1970-01-01T00:00:01Z', ownerReferences: [{controller: true, kind: DaemonSet, name: %s}]},
                 spec: {nodeName: n1}}
                """.formatted(daemonSet)));
        ClusterState state = new ClusterState(
                new ClusterState.Listing(List.of(pod), List.of(), List.of(), List.of(), List.of(), List.of()),
                ClusterState.EMPTY);
        assertThat(ClusterMembers.hasNewAgent(state, "mesh-voter-1", node, 1000 * seconds))
                .isEqualTo(excused);
    }

    @ParameterizedTest
    @CsvSource({"shop/printer, false", "shop/printer (Redis), false", "staging/printer, true", "shop/mailer, false"})
    void stoppedCallsAreExcusedOnlyByADeletion(String program, boolean excused) {
        Set<WorkloadId> workloads = Set.of(new WorkloadId("shop", "Deployment", "printer"));
        assertThat(!ClusterMembers.ofStoppedCalls(program, workloads, "printer"::equals)
                        .isEmpty())
                .isEqualTo(excused);
    }
}
