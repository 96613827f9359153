package io.gossamer.alerting.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.model.NodeId;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class DutyTest {
    @Test
    void evidenceNamesItsReporterOnce() {
        AlertRecord.Builder alert = AlertRecord.newBuilder();
        for (String statement : List.of(
                "gets no answer",
                "n2 lost 3 probes",
                "3 packets from n21 to n2 lost",
                "n21 is slow",
                "Suspect 1: n3")) {
            alert.addEvidenceBuilder()
                    .setReporter(ByteString.copyFrom(new byte[NodeId.BYTES]))
                    .setStatement(statement);
        }
        AlertNotification sent = new Duty(alert.build(), NotificationRecord.getDefaultInstance())
                .notification(new NotifyDriver.Sender("test", "n1", node -> "n2"));
        assertThat(sent.getEvidenceList())
                .containsExactly(
                        "n2: gets no answer",
                        "n2 lost 3 probes",
                        "3 packets from n21 to n2 lost",
                        "n2: n21 is slow",
                        "Suspect 1: n3");
    }

    @Test
    void aLostHostsSummaryHasItsLastMinutesAndItsEvidenceNoBareId() {
        AlertRecord.Builder alert = AlertRecord.newBuilder()
                .setSummary("n1 is unreachable: n2 cannot reach it")
                .setDetails(AlertDetails.newBuilder().setLastMinutes("its last error was \"$1: full\""));
        alert.addEvidenceBuilder()
                .setReporter(ByteString.copyFrom(new NodeId(1, 2).bytes()))
                .setStatement("n1 stopped answering");

        AlertNotification sent = new Duty(alert.build(), NotificationRecord.getDefaultInstance())
                .notification(new NotifyDriver.Sender("mesh", "n2", NodeId::shortText));

        assertThat(sent.getSummary())
                .isEqualTo("n1 is unreachable: its last error was \"$1: full\"; n2 cannot reach it");
        assertThat(sent.getEvidenceList()).containsExactly("n1 stopped answering");
    }

    @Test
    void aPodsLineIsNotAttributedToTheLeader() {
        AlertRecord.Builder alert = AlertRecord.newBuilder().putLabels("workload_kind", "Deployment");
        alert.addEvidenceBuilder()
                .setReporter(ByteString.copyFrom(new NodeId(1, 2).bytes()))
                .setStatement("web-1 logged an error");

        AlertNotification sent = new Duty(alert.build(), NotificationRecord.getDefaultInstance())
                .notification(new NotifyDriver.Sender("mesh", "n2", node -> "n2"));

        assertThat(sent.getEvidenceList()).containsExactly("web-1 logged an error");
    }
}
