package io.gossamer.daemon.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Incident;
import io.gossamer.proto.IncidentOverview;
import io.gossamer.proto.MemberState;
import io.gossamer.proto.MemberStatus;
import io.gossamer.proto.OverviewReply;
import io.gossamer.proto.StatusReply;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OverviewMapperTest {
    private static final Alert FIRING =
            Alert.newBuilder().setState(AlertState.FIRING).build();

    private static MemberStatus host(String name, MemberState state) {
        return MemberStatus.newBuilder()
                .setId(name)
                .setName(name)
                .setState(state)
                .build();
    }

    private static <T> List<T> many(int count, IntFunction<T> item) {
        return IntStream.range(10_000, 10_000 + count).mapToObj(item).toList();
    }

    /** Every host and service is in trouble. */
    private static OverviewReply outage(int hosts) {
        Incident incident = Incident.newBuilder()
                .setCause(CauseSuspect.newBuilder().addAllAffectedServices(many(hosts / 10, n -> "s" + n)))
                .addAllAlerts(many(hosts / 10, n -> FIRING))
                .build();
        return OverviewMapper.overview(
                StatusReply.newBuilder()
                        .addAllProblems(many(hosts, n -> n + " is dead"))
                        .build(),
                many(hosts, n -> incident),
                many(hosts, n -> Alert.newBuilder().setState(AlertState.PENDING).build()),
                many(hosts, n -> host("h" + n, MemberState.DEAD)),
                List.of());
    }

    @Test
    void tenTimesTheHostsChangeOnlyTheCounts() {
        OverviewReply small = outage(200);
        OverviewReply large = outage(2_000);

        assertThat(large.getSerializedSize()).isLessThan(small.getSerializedSize() + 64);
        assertThat(large.getIncidentsOpen()).isEqualTo(2_000);
        assertThat(large.getStatus().getProblemsCount() + large.getProblemsOmitted())
                .isEqualTo(2_000);
        IncidentOverview first = large.getIncidents(0);
        assertThat(first.getServicesCount() + first.getServicesOmitted()).isEqualTo(200);
        assertThat(first.getAlerts()).isEqualTo(200);
    }

    @Test
    void theWorstHostsComeFirst() {
        OverviewReply reply = OverviewMapper.overview(
                StatusReply.getDefaultInstance(),
                List.of(),
                List.of(),
                List.of(host("a", MemberState.ALIVE), host("b", MemberState.SUSPECT), host("dead", MemberState.DEAD)),
                List.of());

        assertThat(reply.getHostsList()).extracting(MemberStatus::getName).containsExactly("dead", "b", "a");
    }

    @Test
    void aPendingAlertIsListedOnlyIfNoIncidentExplainsIt() {
        Alert alone = Alert.newBuilder().setState(AlertState.PENDING).build();
        OverviewReply reply = OverviewMapper.overview(
                StatusReply.getDefaultInstance(),
                List.of(Incident.newBuilder().setId("lock").addAlerts(FIRING).build()),
                List.of(alone.toBuilder().setCauseId("lock").build(), alone),
                List.of(),
                List.of());

        assertThat(reply.getPendingList()).containsExactly(alone);
    }

    @Test
    void anIncidentIsAcknowledgedOnlyWhileNoAlertOfItCanStillPage() {
        Incident.Builder incident = Incident.newBuilder()
                .addAlerts(FIRING.toBuilder().setAcknowledged(true))
                .addAlerts(FIRING.toBuilder().setInhibited(true));
        assertThat(OverviewMapper.everyFiring(incident.build(), Alert::getAcknowledged))
                .isTrue();
        assertThat(OverviewMapper.everyFiring(incident.addAlerts(FIRING).build(), Alert::getAcknowledged))
                .isFalse();
    }
}
