package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.util.Timestamps;
import io.gossamer.config.GossamerConfig;
import io.gossamer.history.HistoryStore;
import io.gossamer.history.timeline.IncidentArchive;
import io.gossamer.history.timeline.MeshTimeline;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Incident;
import io.gossamer.proto.Note;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsRequest;
import io.gossamer.storage.archive.RetentionPolicy;
import io.gossamer.time.ManualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchivedIncidentsTest {
    private static final CauseSuspect CAUSE = CauseSuspect.newBuilder()
            .setHeadline("57% of checkouts fail since payments 1.1.0")
            .addEvidence(CauseSuspect.Evidence.newBuilder().setText("Column not found"))
            .build();

    private final ManualClock clock = new ManualClock();
    private final long start = clock.wallMillis();
    private HistoryStore store;
    private IncidentArchive archive;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        store = HistoryStore.open(
                directory.resolve("history"),
                new GossamerConfig.History(Duration.ofDays(30), Duration.ofSeconds(1), 0, Duration.ofMinutes(2)),
                clock);
        passDays(0);
        archive = new IncidentArchive(store.archive().orElseThrow().incidents());
    }

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    private void passDays(int days) throws Exception {
        clock.advance(TimeUnit.DAYS.toNanos(days));
        store.archive()
                .orElseThrow()
                .maintain(
                        new RetentionPolicy(Duration.ofDays(30), Duration.ofDays(397), Duration.ofDays(7), 0),
                        () -> true);
    }

    private Alert.Builder resolved(String id, String causeId, int firingSecond) {
        return Alert.newBuilder()
                .setId(id)
                .setCauseId(causeId)
                .setSeverity("critical")
                .setState(AlertState.RESOLVED)
                .setPendingAt(Timestamps.fromMillis(start))
                .setFiringAt(Timestamps.fromMillis(start + 1_000L * firingSecond))
                .setResolvedAt(Timestamps.fromMillis(start + 600_000));
    }

    private Incident find(String id) throws Exception {
        return ArchivedIncidents.of(id, archive.related(id));
    }

    @Test
    void anIncidentIsFoundByAnyOfItsAlertsAYearLater() throws Exception {
        Alert lead = resolved("lead", "", 20).build();
        List<Alert> linked = List.of(
                resolved("earlier", "lead", 10).build(),
                resolved("indirect", "earlier", 30).build(),
                resolved("unrelated", "other", 25).build());
        Alert noted = lead.toBuilder()
                .addNotes(Note.newBuilder().setText("rolled back"))
                .build();
        for (Alert version : List.of(lead, noted)) {
            archive.record(
                    List.of(version, linked.get(0), linked.get(1), linked.get(2)),
                    Map.of("lead", CAUSE),
                    start + 700_000);
        }
        passDays(365);
        archive.record(List.of(), Map.of(), clock.wallMillis());

        for (String id : List.of("lead", "earlier", "indirect")) {
            Incident incident = find(id);
            assertThat(incident.getArchived()).isTrue();
            assertThat(incident.getCause()).isEqualTo(CAUSE);
            assertThat(incident.getAlerts(0)).isEqualTo(noted);
            assertThat(incident.getAlertsList())
                    .map(Alert::getId)
                    .containsExactlyInAnyOrder("lead", "earlier", "indirect");
        }
        assertThatThrownBy(() -> find("ear")).hasMessage("there is no incident 'ear'");

        List<PastIncident> list = archive.page(
                        PastIncidentsRequest.newBuilder()
                                .setSince("400d")
                                .setUntil("now")
                                .build(),
                        clock.wallMillis())
                .getIncidentsList();
        assertThat(list).hasSize(4).noneMatch(each -> each.hasAlert() || each.hasCause());
        assertThat(list).map(PastIncident::getHeadline).contains(CAUSE.getHeadline());
    }

    @Test
    void anIncidentWhoseEndWasMissedIsNotShownAsOpen() throws Exception {
        archive.record(
                List.of(resolved("a", "", 0)
                        .setState(AlertState.FIRING)
                        .clearResolvedAt()
                        .build()),
                Map.of(),
                start);
        archive.record(List.of(), Map.of(), start + 1_000);
        assertThat(find("a").getState()).isEqualTo("resolved");
        assertThat(archive.related("a").getIncidentsList()).noneMatch(MeshTimeline::isComplete);
    }

    @Test
    void aRecordOfAnEarlierReleaseGivesItsAlert() throws Exception {
        PastIncident old = PastIncident.newBuilder()
                .setId("old")
                .setSeverity("warning")
                .setSummary("n3 is unreachable")
                .setFiringAt(Timestamps.fromMillis(start))
                .setResolvedAt(Timestamps.fromMillis(start + 5_000))
                .build();
        store.archive().orElseThrow().incidents().put(start, "old", old.toByteArray());
        Incident incident = find("old");
        assertThat(incident.getSummary()).isEqualTo("n3 is unreachable");
        assertThat(incident.getOnset()).isEqualTo(old.getFiringAt());
        assertThat(incident.getResolvedAt()).isEqualTo(old.getResolvedAt());
    }
}
