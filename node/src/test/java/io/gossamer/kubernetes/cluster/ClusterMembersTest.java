package io.gossamer.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.detect.Rules;
import io.gossamer.detect.SharedHosts;
import io.gossamer.proto.AlertRecord;
import java.util.List;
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
}
