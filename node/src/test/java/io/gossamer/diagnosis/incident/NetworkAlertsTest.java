package io.gossamer.diagnosis.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.HostOutages;
import io.gossamer.diagnosis.spans.Infrastructure;
import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.HostFinding;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NetworkAlertsTest {
    private static final long ONSET = 1_000_000;

    private static List<AlertRecord> alert(String rule, String summary, long millis) {
        AlertRecord.Builder alert =
                AlertRecord.newBuilder().setRule(rule).setSummary(summary).putLabels("node", "n2");
        alert.getPendingAtBuilder().setWallUnixMillis(millis);
        return List.of(alert.build());
    }

    @Test
    void anOutageExplainsFailuresThatBeganWithIt() {
        assertThat(HostOutages.outage(alert("node_unreachable", "n2 is unreachable", ONSET + 3_000), "n2", ONSET, true))
                .map(Infrastructure.Component::condition)
                .hasValue("the host is unreachable");
    }

    @Test
    void aLaterOutageDoesNot() {
        assertThat(HostOutages.outage(
                        alert("node_unreachable", "n2 is unreachable", ONSET + 70_000), "n2", ONSET, true))
                .isEmpty();
    }

    @Test
    void aDeadDaemonOnALiveHostDoesOnlyIfItStoppedWithTheServices() {
        List<AlertRecord> alerts = List.of(alert("node_unreachable", "n2 is unreachable", ONSET).get(0).toBuilder()
                .setDetails(AlertDetails.newBuilder().setHostAnswers(true))
                .build());
        assertThat(HostOutages.outage(alerts, "n2", ONSET + 600_000, true)).isEmpty();
        assertThat(HostOutages.outage(alerts, "n2", ONSET, false)).isEmpty();
        assertThat(HostOutages.outage(alerts, "n2", ONSET, true))
                .map(Infrastructure.Component::condition)
                .hasValue("its daemon and its services stopped together");

        AlertRecord.Builder booting = alerts.get(0).toBuilder();
        booting.getCauseBuilder().setKind("host");
        assertThat(HostOutages.outage(List.of(booting.build()), "n2", ONSET + 600_000, false))
                .isPresent();
    }

    @Test
    void anImpairedNodeCountsAsOverloaded() {
        assertThat(HostOutages.overloads(alert("node_impaired", "", ONSET), Set.of("n1", "n2")))
                .extracting(HostFinding::getNode)
                .containsExactly("n2");
    }
}
