package io.gossamer.history;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.config.GossamerConfig;
import io.gossamer.core.time.TimeRange;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.history.timeline.IncidentArchive;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.ProbeCounts;
import io.gossamer.model.Zone;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsRequest;
import io.gossamer.storage.archive.HistoryArchive;
import io.gossamer.storage.archive.RetentionPolicy;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.ManualClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What goes into the archive besides a node's own links. */
class ArchivingTest {
    private static final long DAY = TimeRange.DAY_MILLIS;

    private final ManualClock clock = new ManualClock();
    private final long start = clock.wallMillis();

    @TempDir
    Path dir;

    private HistoryStore open() throws Exception {
        return HistoryStore.open(
                dir.resolve("history"),
                new GossamerConfig.History(Duration.ofDays(30), Duration.ofSeconds(1), 0, Duration.ofMinutes(2)),
                clock);
    }

    private static LinkSummary window(int from, int to, long at) {
        return window(from, to, at, LinkState.DOWN);
    }

    private static LinkSummary window(int from, int to, long at, LinkState state) {
        return new LinkSummary(
                new LinkId(new NodeId(0, from), new NodeId(1, to)),
                1,
                new LinkSummary.Window(at, 10_000),
                new ProbeCounts(10, 0, 10, OptionalInt.empty(), OptionalInt.empty(), 0, 0, 0),
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                state,
                at,
                false,
                false);
    }

    private void passDays(HistoryArchive archive, int days) throws StorageException {
        clock.advance(TimeUnit.DAYS.toNanos(days));
        archive.maintain(
                new RetentionPolicy(Duration.ofDays(30), Duration.ofDays(397), Duration.ofDays(7), 0), () -> true);
    }

    @Test
    void incidentsAreKeptForThirteenMonthsAndAnUnseenEndIsMarked() throws Exception {
        Alert firing = Alert.newBuilder()
                .setId("a")
                .setState(AlertState.FIRING)
                .setFiringAt(Timestamps.fromMillis(start))
                .build();
        Alert resolved = firing.toBuilder()
                .setState(AlertState.RESOLVED)
                .setResolvedAt(Timestamps.fromMillis(start + 5000))
                .setResolveReason("recovered")
                .build();
        PastIncidentsRequest all = PastIncidentsRequest.newBuilder()
                .setSince("500d")
                .setUntil("now")
                .build();
        try (HistoryStore store = open()) {
            HistoryArchive archive = store.requireArchive();
            passDays(archive, 0);
            new IncidentArchive(archive.incidents())
                    .record(
                            List.of(
                                    firing,
                                    firing.toBuilder().setId("b").build(),
                                    Alert.newBuilder().setId("pending").build()),
                            Map.of(),
                            start + 1000);
            IncidentArchive restarted = new IncidentArchive(archive.incidents());
            restarted.record(List.of(), Map.of(), start + DAY);
            restarted.record(List.of(resolved), Map.of(), start + DAY);
            restarted.record(List.of(), Map.of(), start + 8 * DAY);
            passDays(archive, 396);
            assertThat(restarted.page(all, clock.wallMillis()).getIncidentsList())
                    .map(each -> each.getId() + " " + each.getResolveReason() + " "
                            + (Timestamps.toMillis(each.getResolvedAt()) - start))
                    .containsExactly("b unknown 1000", "a recovered 5000");
            passDays(archive, 3);
            assertThat(restarted.page(all, clock.wallMillis()).getIncidentsList())
                    .isEmpty();
        }
    }

    @Test
    void theRecoveriesOfAnOpenAlertSurviveRestartsAndMissingEvidence() throws Exception {
        Alert down = Alert.newBuilder()
                .setId("a")
                .setRule("target_down")
                .setState(AlertState.FIRING)
                .setFiringAt(Timestamps.fromMillis(start))
                .build();
        Alert blind = down.toBuilder()
                .setUnconfirmedSince(Timestamps.fromMillis(start))
                .build();
        IntFunction<Alert> up = second -> down.toBuilder()
                .setRecoveredAt(Timestamps.fromMillis(start + second * 1000L))
                .build();
        Alert resolved = up.apply(70).toBuilder().setState(AlertState.RESOLVED).build();
        List<Alert> everyTenSeconds =
                List.of(down, up.apply(10), blind, up.apply(30), down, up.apply(50), blind, resolved, resolved);
        try (HistoryStore store = open()) {
            var log = store.requireArchive().incidents();
            for (int i = 0; i < everyTenSeconds.size(); i++) {
                new IncidentArchive(log).record(List.of(everyTenSeconds.get(i)), Map.of(), start + i * 10_000L);
            }
            PastIncident stored = new IncidentArchive(log).related("a").getIncidents(0);

            assertThat(stored.getPausesList())
                    .containsExactly(PastIncident.Pause.newBuilder()
                            .setStart(Timestamps.fromMillis(start + 10_000))
                            .setEnd(Timestamps.fromMillis(start + 40_000))
                            .build());
            assertThat(stored.getRecoveredAt()).isEqualTo(Timestamps.fromMillis(start + 50_000));
        }
    }

    @Test
    void replicasAreKeptAsRollupsForAWeek() throws Exception {
        LinkSummary window = window(1, 2, start);
        try (HistoryStore store = open()) {
            HistoryArchive archive = store.requireArchive();
            archive.replicas().append(List.of(window, window));
            passDays(archive, 0);
            passDays(archive, 6);
            assertThat(archive.replicas().read(window.link(), 0, Long.MAX_VALUE, 10))
                    .isEmpty();
            assertThat(archive.replicas().readSteps(window.link(), 0, Long.MAX_VALUE, 60_000, 10))
                    .map(LinkSummary::counts)
                    .containsExactly(window.counts());
            passDays(archive, 3);
            assertThat(archive.replicas().links()).isEmpty();
        }
    }

    @Test
    void everyNodeOfALargeMeshGetsAnEqualShareOfReplicas() {
        ReplicaSelector selector = new ReplicaSelector();
        for (int node = 0; node < 499; node++) {
            int from = node;
            List<LinkSummary> links = IntStream.range(0, 64)
                    .mapToObj(to -> window(from, to, start))
                    .toList();
            assertThat(selector.select(new NodeId(0, node), links, 500, start)).isEqualTo(links.subList(0, 4));
            assertThat(selector.select(new NodeId(0, node), links.subList(2, 64), 500, start))
                    .isEqualTo(links.subList(2, 4));
        }
        assertThat(selector.select(
                        new NodeId(0, 0), List.of(window(0, 0, start + DAY), window(1, 0, start)), 500, start))
                .isEmpty();
    }

    @Test
    void linkToADeadMemberStaysDownButAStoppedOneAndOwnPausesAreGaps() {
        NodeProfile profile = new NodeProfile(
                "peer", Zone.NONE, "127.0.0.1", new NodePorts(1, 2, 3, 4, 5), Map.of(), "", 0, Optional.empty());
        List<Member> peers = IntStream.of(2, 3, 4)
                .mapToObj(id -> new Member(
                        new NodeId(1, id),
                        profile,
                        id == 3 ? MemberState.STOPPED : MemberState.DEAD,
                        0,
                        0,
                        List.of(),
                        0))
                .toList();
        MembershipView view =
                new MembershipView(1, new NodeId(0, 1), new NodeId(9, 9), peers, Optional.empty(), false, 0);
        DeadLinks dead = new DeadLinks(1, 2); // not a full mesh, and peer 4 was never measured from here
        dead.onMeasured(List.of(window(1, 2, start), window(1, 3, start)));
        List<LinkSummary> rows = new ArrayList<>();
        for (long now = start; now <= start + 3_620_000; now += 5000) {
            rows.addAll(dead.due(view, 0, now));
        }
        assertThat(rows)
                .allMatch(
                        row -> row.state() == LinkState.DOWN && row.link().to().low() == 2)
                .map(row -> row.window().startUnixMillis())
                .isEqualTo(LongStream.rangeClosed(1, 360)
                        .mapToObj(i -> start + i * 10_000)
                        .toList());
        assertThat(dead.due(view, 0, start + DAY)).isEmpty();
        assertThat(dead.due(view, 0, start + DAY + 20_000)).hasSize(1);
        assertThat(dead.onMeasured(List.of(window(1, 2, start + DAY + 30_000, LinkState.UP))))
                .as("the last windows before the peer returned")
                .map(row -> (row.window().startUnixMillis() - start - DAY) + " " + row.state())
                .containsExactly("10000 DOWN", "20000 DOWN", "30000 UP");
        assertThat(dead.onMeasured(List.of(window(1, 2, start + DAY + 60_000))))
                .as("a gap in a link that was up")
                .hasSize(1);
    }

    @Test
    void rawHistoryWorksWhenTheArchiveCannotBeOpened() throws Exception {
        Files.writeString(dir.resolve("archive"), "in the way");
        LinkSummary window = window(1, 2, start);
        try (HistoryStore store = open()) {
            store.keep(List.of(window));
            assertThat(store.problems()).singleElement().asString().contains("Long-term history is unavailable");
        }
        try (HistoryStore store = open()) {
            assertThat(store.reader().read(window.link(), 0, Long.MAX_VALUE, 10))
                    .containsExactly(window);
        }
    }

    @Test
    @Tag("daemons")
    void loweringRetentionByReloadDropsOldRawRowsAndKeepsTheirRollups() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(dir, "a", Map.of())) {
            long today = System.currentTimeMillis() / DAY * DAY;
            HistoryArchive archive = node.module(HistoryModule.class).store().requireArchive();
            archive.own().append(List.of(window(1, 2, today - 5 * DAY), window(1, 2, today - DAY)));
            RetentionPolicy before = ArchiveConfig.policy(node.context().config());
            archive.maintain(before, () -> true);
            assertThat(oldestMillis(archive, before, "raw")).isEqualTo(today - 5 * DAY);

            assertThat(node.reload("history.retention", "3d")).doesNotContain("restart");

            await().until(() -> oldestMillis(archive, before, "raw") == today - DAY);
            assertThat(oldestMillis(archive, before, "minutes")).isEqualTo(today - 5 * DAY);
        }
    }

    private static long oldestMillis(HistoryArchive archive, RetentionPolicy policy, String table)
            throws StorageException {
        return Timestamps.toMillis(archive.usage(policy).getTablesList().stream()
                .filter(each -> each.getName().equals(table))
                .findAny()
                .orElseThrow()
                .getOldest());
    }
}
