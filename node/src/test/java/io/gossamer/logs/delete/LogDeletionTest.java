package io.gossamer.logs.delete;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.control.Commands;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.events.EventLog;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.history.HistoryModule;
import io.gossamer.history.timeline.EventArchive;
import io.gossamer.history.timeline.IncidentArchive;
import io.gossamer.inventory.LastLines;
import io.gossamer.mirror.Pages;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AuditRequest;
import io.gossamer.proto.CopyPage;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.StateMoment;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.LogSelection;
import io.gossamer.telemetry.TelemetryModule;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deletes and drops followed lines in a mesh of real daemons. */
@Tag("daemons")
class LogDeletionTest {
    private static final String QUOTE = "declined card 4111-1111 of ann";

    @TempDir
    Path directory;

    private static String logs(EmbeddedNode node, String... words) {
        return run(node, "logs", words);
    }

    private static String run(EmbeddedNode node, String command, String... words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        Main.run(
                new Terminal(
                        out,
                        out,
                        Map.of("GOSSAMER_AT", "127.0.0.1:" + node.ports().grpc()),
                        false,
                        Instant::now),
                Stream.concat(Stream.of(command), Stream.of(words)).toArray(String[]::new));
        return text.toString(UTF_8);
    }

    /** Reads the files themselves, past everything that hides lines. */
    private String copiedErrors() throws Exception {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory.resolve("n1/copies"))) {
            for (Path file :
                    files.filter(each -> each.getParent().endsWith("errors")).toList()) {
                for (ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(file)); in.hasRemaining(); ) {
                    byte[] page = new byte[in.getInt()];
                    in.position(in.position() + Integer.BYTES).get(page);
                    text.append(Pages.unpack(CopyPage.parseFrom(page).getData()).toStringUtf8());
                }
            }
        }
        return text.toString();
    }

    private static String archived(EmbeddedNode node) throws Exception {
        StringBuilder text = new StringBuilder();
        new IncidentArchive(node.module(HistoryModule.class)
                        .store()
                        .archive()
                        .orElseThrow()
                        .incidents())
                .forEach(text::append);
        return text.toString();
    }

    /** Those in memory and in the archive. */
    private static String events(EmbeddedNode node) throws Exception {
        StringBuilder text = new StringBuilder(
                node.context().events().recent(EventLog.KEPT_MAX, "").toString());
        new EventArchive(node.module(HistoryModule.class)
                        .store()
                        .archive()
                        .orElseThrow()
                        .events())
                .forEach(0, text::append);
        return text.toString();
    }

    private static void quoteInIncidents(EmbeddedNode node) throws Exception {
        long now = System.currentTimeMillis();
        StateMoment moment = StateMoment.newBuilder().setWallUnixMillis(now).build();
        AlertRecord.Builder alert = AlertRecord.newBuilder()
                .setId("a1")
                .setRule("test")
                .setPhase(AlertPhase.PHASE_FIRING)
                .setPendingAt(moment)
                .setFiringAt(moment)
                .setSummary("db reports \"disk is full\"" + LastLines.ending(List.of(QUOTE)))
                .addEvidence(EvidenceRecord.newBuilder().setStatement("ERROR " + QUOTE));
        node.module(ReplicationModule.class)
                .decisions()
                .decide(stamp -> Commands.alerts(
                        stamp, List.of(AlertChange.newBuilder().setAfter(alert).build())))
                .get();
        node.module(HistoryModule.class)
                .store()
                .archive()
                .orElseThrow()
                .incidents()
                .put(
                        now,
                        "a0",
                        PastIncident.newBuilder()
                                .setId("a0")
                                .setFiringAt(Timestamps.fromMillis(now))
                                .setResolvedAt(Timestamps.fromMillis(now))
                                .setSummary("shop reports \"declined card 4111-11…\"")
                                .build()
                                .toByteArray());
        await().until(() -> archived(node).contains(QUOTE) && events(node).contains(QUOTE));
    }

    @Test
    void linesLeaveCopiesIncidentsAndANodeThatReturns() throws Exception {
        Path file = Files.createFile(directory.resolve("shop.log"));
        try (EmbeddedNode n1 = EmbeddedNode.start(directory, "n1", Map.of())) {
            List<LogSelection> forgotten = new CopyOnWriteArrayList<>();
            n1.module(TelemetryModule.class).deletedLogs().subscribe(forgotten::add);
            Map<String, String> settings = Map.of(
                    "network.join",
                    "127.0.0.1:" + n1.ports().gossip(),
                    "host.logs.files",
                    "[{path: '" + file + "'}]",
                    "host.logs.drop",
                    "['{} |= `healthz`']");
            try (EmbeddedNode n2 = EmbeddedNode.start(directory, "n2", settings)) {
                List<LogEntry> announced = new CopyOnWriteArrayList<>();
                n2.module(TelemetryModule.class).hostLogs().subscribe(announced::addAll);
                await().until(() -> Files.exists(directory.resolve("n2/log-positions")));
                Files.write(
                        file,
                        List.of(
                                "::1 - - ["
                                        + DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.US)
                                                .format(ZonedDateTime.now(ZoneOffset.UTC))
                                        + "] \"GET /healthz HTTP/1.1\" 200 5",
                                "{\"level\":\"ERROR\",\"msg\":\"" + QUOTE + "\",\"pay\":1}",
                                "ERROR disk is full"));
                await().ignoreExceptions().until(() -> copiedErrors().contains("disk is full"));
                assertThat(logs(n1)).contains(QUOTE).doesNotContain("healthz");
                assertThat(announced)
                        .hasSize(3)
                        .anyMatch(
                                entry -> entry.log().getBody().getStringValue().equals(QUOTE)
                                        && entry.log().getAttributesCount() == 1);
                quoteInIncidents(n1);
            }
            await().until(() -> logs(n1).contains("Its copy"));
            // The plain line fails the parser, which must not select it.
            String query = "{service_name=`shop`} | json | user=``";
            assertThat(logs(n1, "delete", query, "--yes", "--service", "db")).contains("takes only a query");
            assertThat(logs(n1, "delete", query))
                    .contains(
                            "selects 1 line and 3 quotations",
                            "nothing was deleted",
                            "Its copy",
                            "could not be counted");
            assertThat(copiedErrors()).contains(QUOTE);

            assertThat(logs(n1, "delete", query, "--yes")).contains("Deleted 1 line", "they return: n2");

            assertThat(List.of(
                            logs(n1),
                            copiedErrors(),
                            archived(n1),
                            events(n1),
                            n1.module(ReplicationModule.class)
                                    .control()
                                    .view()
                                    .alert("a1")
                                    .toString()))
                    .allSatisfy(
                            text -> assertThat(text).contains("disk is full").doesNotContain("4111-"));
            await().untilAsserted(() -> assertThat(SecurityGrpc.newBlockingStub(n1.channel())
                            .audit(AuditRequest.getDefaultInstance())
                            .toString())
                    .contains("delete-logs", "confirmed=false", "confirmed=true")
                    .doesNotContain("service_name"));
            try (EmbeddedNode n2 = EmbeddedNode.start(directory, "n2", settings)) {
                await().until(() -> !n2.module(TelemetryModule.class)
                        .store()
                        .orElseThrow()
                        .state("erased/")
                        .isEmpty());
                assertThat(logs(n2)).contains("disk is full").doesNotContain("4111-");
                await().until(() ->
                        !archived(n2).contains("4111-") && !events(n2).contains("4111-"));
            }
            assertThat(forgotten).singleElement().satisfies(deleted -> {
                LastLines lines = new LastLines();
                LogRecord log = LogRecord.newBuilder()
                        .setTimeUnixNano(2)
                        .setBody(AnyValue.newBuilder().setStringValue(QUOTE))
                        .build();
                lines.add("shop", new LogEntry(Origin.of("shop"), log));
                lines.add("db", new LogEntry(Origin.of("db"), log));
                lines.add(
                        "shop",
                        new LogEntry(
                                Origin.of("shop"),
                                log.toBuilder()
                                        .setTimeUnixNano(Long.MAX_VALUE)
                                        .setBody(AnyValue.newBuilder().setStringValue("later"))
                                        .build()));
                lines.forget(deleted);
                assertThat(lines.of("shop")).containsExactly("later");
                assertThat(lines.of("db")).containsExactly(QUOTE);
            });
        }
    }

    @Test
    void aBackupBringsBackNeitherLinesNorQuotations() throws Exception {
        Path file = Files.createFile(directory.resolve("shop.log"));
        String backup = directory.resolve("old.backup").toString();
        try (EmbeddedNode old =
                EmbeddedNode.start(directory, "old", Map.of("host.logs.files", "[{path: '" + file + "'}]"))) {
            await().until(() -> Files.exists(directory.resolve("old/log-positions")));
            Files.write(file, List.of("ERROR " + QUOTE, "ERROR disk is full"));
            await().until(() -> logs(old).contains("disk is full"));
            quoteInIncidents(old);
            run(old, "backup", "--traces", "--out", backup);
        }
        try (EmbeddedNode n1 = EmbeddedNode.start(directory, "n1", Map.of())) {
            await().until(() -> n1.module(ReplicationModule.class)
                    .decisions()
                    .decide(stamp -> Commands.alerts(stamp, List.of()))
                    .handle((view, failure) -> failure == null)
                    .get());
            quoteInIncidents(n1);
            assertThat(logs(n1, "delete", "declined", "--yes")).contains("Deleted");
            assertThat(archived(n1)).doesNotContain("4111-");

            assertThat(run(n1, "restore", backup)).startsWith("Restored");
            assertThat(logs(n1)).contains("disk is full").doesNotContain("4111-");
            await().untilAsserted(() -> assertThat(archived(n1) + events(n1)).doesNotContain("4111-"));
            assertThat(logs(n1, "--top", "node")).contains("n1 has taken over from old are not counted");
        }
    }
}
