package io.gossamer.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.ReceiverStatus;
import io.gossamer.proto.ReceiversReply;
import org.junit.jupiter.api.Test;

class VoterDifferencesTest {
    private static ReceiversReply reply(String node, String type, String error) {
        return ReceiversReply.newBuilder()
                .setSource(node)
                .addReceivers(ReceiverStatus.newBuilder()
                        .setName("ops")
                        .setType(type)
                        .setFingerprint(node)
                        .setError(error))
                .build();
    }

    @Test
    void aMissingFileIsNotReportedAsUnsharedSettings() {
        ReceiversReply working = reply("a", "slack", "");
        ReceiversReply lacking = reply("b", "unavailable", "no such file");

        assertThat(ReceiverService.differences(working, lacking))
                .containsExactly("Voter b cannot notify receiver ops: no such file");
        assertThat(ReceiverService.differences(lacking, working)).isEmpty();
        assertThat(ReceiverService.differences(working, reply("c", "slack", "")))
                .singleElement()
                .asString()
                .contains("differ between a and voter c (ops)");
    }
}
