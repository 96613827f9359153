package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.detect.Rules;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.DiagnoseReply;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.LikelyCause;
import io.gossamer.proto.RankedSuspect;
import io.gossamer.proto.StateMoment;
import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkSuspectsTest {
    private static final AlertRecord OUTAGE = AlertRecord.newBuilder()
            .setRule(Rules.NODE_UNREACHABLE)
            .setSubject("n2")
            .putLabels("node", "n2")
            .setSummary("n2 is unreachable")
            .setResolvedAt(StateMoment.newBuilder().setWallUnixMillis(60_000))
            .build();
    private static final DiagnoseReply LOSS = DiagnoseReply.newBuilder()
            .addCauses(LikelyCause.newBuilder()
                    .setMetric("loss")
                    .setSummary("20% packet loss on n1 → n3")
                    .addSuspects(
                            RankedSuspect.newBuilder().setComponent("n1 → n3").setEvidence("1 of 1 paths")))
            .build();

    private static List<String> ranked(long endMillis, AlertRecord... alerts) {
        return NetworkSuspects.merge(List.of(), List.of(alerts), LOSS, List.of(), endMillis).stream()
                .map(CauseSuspect::getSummary)
                .toList();
    }

    @Test
    void anOutageThatEndedWithinTheRangeSaysSoAndRanksBelowALastingFault() {
        assertThat(ranked(120_000, OUTAGE))
                .containsExactly("20% packet loss on n1 → n3.", "Resolved at 00:01:00 UTC: n2 is unreachable.");
    }

    @Test
    void anOutageThatOutlastedTheRangeRanksFirst() {
        assertThat(ranked(30_000, OUTAGE)).first().isEqualTo("n2 is unreachable.");
    }

    @Test
    void aShortageThatEndedSaysSoAndRetransmissionsYieldToTheLossThatCausesThem() {
        HostFinding.Builder finding = HostFinding.newBuilder().setSeverity(1).setEnd(Timestamps.fromSeconds(60));
        List<HostFinding> shortages = List.of(
                finding.setNode("n1")
                        .setKind("retransmits")
                        .setSummary("TCP retransmitted")
                        .build(),
                finding.setNode("n2").setKind("cpu").setSummary("Tasks waited").build());

        assertThat(NetworkSuspects.merge(List.of(), List.of(), LOSS, shortages, 300_000))
                .extracting(CauseSuspect::getSummary)
                .containsExactly("20% packet loss on n1 → n3.", "Ended at 00:01:00 UTC: Tasks waited.");
        assertThat(NetworkSuspects.merge(List.of(), List.of(), DiagnoseReply.getDefaultInstance(), shortages, 70_000))
                .extracting(CauseSuspect::getSummary)
                .containsExactly("TCP retransmitted.", "Tasks waited.");
    }

    @Test
    void anEarlierOutageDoesNotHideThePresentOne() {
        assertThat(ranked(120_000, OUTAGE, OUTAGE.toBuilder().clearResolvedAt().build()))
                .containsExactly("n2 is unreachable.", "20% packet loss on n1 → n3.");
    }
}
