package io.gossamer.logs.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.attributes.LogAttributes;
import io.gossamer.time.ManualClock;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramLogsTest {
    private static final String REQUEST =
            "10.0.0.1:5 [29/Dec/2026:01:59:51.255] web shop/s1 0/0/0/1/1 200 1 - - ---- 1/1/0/0/0 0/0 \"GET / HTTP/1.1\"";

    private final ManualClock clock = new ManualClock();
    private final List<LogEntry> stored = new ArrayList<>();
    private final LogCoverage coverage = new LogCoverage();
    private ProgramLogs programs;

    @TempDir
    Path root;

    private LogFollower follower() throws IOException {
        programs = new ProgramLogs(new StandardLogs(root.resolve("proc"), root.resolve("log")), clock);
        return new LogFollower(
                "n1",
                clock,
                Files.createDirectories(root.resolve("data")),
                new LogFollower.Settings(List.of(), true, false),
                programs,
                coverage,
                batch -> stored.addAll(batch.entries()));
    }

    private void append(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private Program server(int pid, String name, Object uid, String... arguments) throws IOException {
        append("proc/" + pid + "/cmdline", String.join("\0", arguments));
        append("proc/" + pid + "/status", "Uid:\t" + uid + "\n");
        return Program.newBuilder()
                .setName(name)
                .setCommand(name.toLowerCase(Locale.ROOT))
                .setPid(pid)
                .setState("listening")
                .build();
    }

    private List<String> run(LogFollower follower) throws InterruptedException {
        for (int i = 0; i < 5; i++) {
            follower.step(false);
            clock.advance(TimeUnit.SECONDS.toNanos(1));
        }
        return stored.stream()
                .map(entry -> Attributes.text(entry.origin().resource().getAttributesList(), LogAttributes.PROGRAM)
                        + ": " + entry.log().getBody().getStringValue())
                .toList();
    }

    @Test
    void instancesOfAServerGetTheirOwnFiles() throws Exception {
        List<String> files = List.of("redis-server.log", "redis-server-cache.log", "redis-server-old-cache-2.log");
        for (String file : files) {
            append("log/redis/" + file, "");
        }
        follower();
        programs.update(List.of(
                server(7, "Redis (cache)", 110).toBuilder()
                        .setCommand("redis-server")
                        .build(),
                server(8, "Redis", 110).toBuilder().setCommand("redis-server").build()));

        assertThat(files.stream().map(file -> programs.ofFile(root + "/log/redis/" + file, "")))
                .containsExactly("Redis", "Redis (cache)", "Redis");
    }

    @Test
    void aLogThatIsNamedAfterItsProgramIsFoundInTheDirectoryOfAPackageOrASupervisor() throws Exception {
        Map<String, String> writers = Map.of(
                "kannel/bearerbox.log", "bearerbox",
                "supervisor/ingest-stderr---supervisor-k3x9.log", "ingest",
                "supervisor/notifier.err.log", "notifier",
                "supervisor/notifiers.log", "",
                "nginx/ingest.access.log", "",
                "lighttpd/ingest.log", "",
                "audit/ingest.log", "");
        for (String file : writers.keySet()) {
            append("log/" + file, "");
        }
        follower();
        programs.update(List.of(
                server(7, "bearerbox", 110),
                server(8, "ingest", 111).toBuilder().setState("running").build(),
                server(9, "notifier", 111).toBuilder().setState("running").build()));

        writers.forEach((file, writer) ->
                assertThat(programs.ofFile(root + "/log/" + file, "")).as(file).isEqualTo(writer));
    }

    @Test
    void logsAreFollowedAfterTheirProgramHasEndedAndTheDaemonHasRestarted() throws Exception {
        List<String> files = List.of(
                "log/redmine/default/production.log",
                "log/shop.log",
                "log/shop-worker.log",
                "log/auth.log",
                "srv/out",
                "srv/foreign.log");
        for (String file : files) {
            append(file, "history\n");
        }
        Object owner = Files.getAttribute(root, "unix:uid");
        try (LogFollower follower = follower()) {
            programs.update(List.of(
                    server(1, "puma", owner, "puma 5.6.5 (tcp://0.0.0.0:3000) [redmine]"),
                    server(2, "shop", owner, "shop", "--log-file", root + "/srv/out"),
                    server(3, "shop-worker", owner),
                    server(4, "auth", 54_321, "auth", "--log-file=" + root + "/srv/foreign.log")));
            programs.update(List.of());
            assertThat(run(follower)).isEmpty();
        }
        for (String file : files) {
            append(file, file + "\n");
        }
        try (LogFollower restarted = follower()) {
            assertThat(run(restarted))
                    .containsExactlyInAnyOrder(
                            "puma: log/redmine/default/production.log",
                            "shop: log/shop.log",
                            "shop: srv/out",
                            "shop-worker: log/shop-worker.log");
        }
    }

    @Test
    void aUnitsEntriesAreNotGivenToWhatItStarts() throws IOException {
        append("proc/5/status", "PPid:\t1\n");
        programs = new ProgramLogs(new StandardLogs(root.resolve("proc"), root.resolve("log")), clock);
        programs.update(List.of(
                server(6, "shop", 0).toBuilder().setUnit("supervisor.service").build(),
                server(5, "supervisord", 0).toBuilder()
                        .setUnit("supervisor.service")
                        .build(),
                server(7, "backup", 0).toBuilder().setUnit("cron.service").build(),
                server(8, "puma", 0).toBuilder().setUnit("redmine.service").build()));

        assertThat(List.of("supervisor", "cron", "redmine"))
                .map(unit -> programs.ofJournalEntry("99", unit + ".service", ""))
                .containsExactly("supervisord", "", "puma");
        assertThat(programs.ofJournalEntry("7", "cron.service", "")).isEqualTo("backup");
    }

    @Test
    void aRequestThatRsyslogCopiesFromTheJournalCountsOnce() throws Exception {
        try (LogFollower follower = follower()) {
            programs.update(List.of(server(7, "HAProxy", 0)));
            run(follower);
            append("log/haproxy.log", "Dec 29 01:59:51 n1 haproxy[8]: " + REQUEST + "\n");
            assertThat(run(follower)).hasSize(1);

            JournalEntries journal = new JournalEntries("n1", ZoneOffset.UTC, programs, "");
            journal.add(
                    new Gson().toJson(Map.of("MESSAGE", REQUEST, "SYSLOG_IDENTIFIER", "haproxy", "PRIORITY", "3")), 0);
            assertThat(journal.take(false, true, 0))
                    .map(entry -> entry.service() + " " + entry.log().getSeverityText())
                    .containsExactly("HAProxy info");
            append("log/haproxy.log", "Dec 29 01:59:52 n1 haproxy[8]: " + REQUEST + "\n");
            assertThat(run(follower)).hasSize(1);
        }
    }

    @Test
    void eachAccessLogBelongsToItsSiteAndIsNamedIfItLacksSomething() throws Exception {
        Program nginx = server(7, "nginx", 0);
        try (LogFollower follower = follower()) {
            programs.update(List.of(nginx));
            run(follower);
            append(
                    "log/nginx/shop.access_log",
                    "10.0.0.1 [29/Dec/2026:01:59:51 +0000] \"GET / HTTP/1.1\" 200 5 0.010\n");
            append("log/nginx/blog.access.log", "{\"method\":\"GET\",\"uri\":\"/\",\"status\":200}\n");
            append("log/nginx/wiki.access.log", "200|GET / HTTP/1.1\n");
            assertThat(run(follower)).allMatch(line -> line.startsWith("nginx: "));
        }
        assertThat(stored).map(LogEntry::service).containsExactlyInAnyOrder("shop", "blog", "wiki");
        assertThat(coverage.addTo(HostPrograms.newBuilder().addPrograms(nginx).build(), true)
                        .getPrograms(0)
                        .getBlindSpotsList())
                .map(spot -> spot.getProblem().replace(root + "/log/nginx/", ""))
                .containsExactly(
                        "No request is recognised in wiki.access.log.",
                        "There are no durations in blog.access.log, so slow requests go unnoticed.");
        assertThat(coverage.addTo(HostPrograms.getDefaultInstance(), true).getNotesList())
                .as("a server whose port has no known owner")
                .anyMatch(note -> note.startsWith("nginx: No request"));
    }

    @Test
    void anUnreadableAccessLogIsNamedBeforeTheErrorLog() throws IOException {
        List<LogFiles.Failure> failures = new ArrayList<>();
        for (String name : List.of("error.log", "shop-access.log", "error.log")) {
            failures.add(new LogFiles.Failure(
                    FileSource.ofProgram(name, "nginx"),
                    LogCoverage.cannotRead(root.resolve(name), name, new AccessDeniedException(name), false)));
        }
        coverage.setSources(Map.of(), failures, false);
        HostPrograms host =
                HostPrograms.newBuilder().addPrograms(server(1, "nginx", 0)).build();
        assertThat(coverage.addTo(host, true).getPrograms(0).getBlindSpotsList())
                .singleElement()
                .satisfies(spot -> assertThat(spot.getProblem())
                        .endsWith("shop-access.log. The same step helps with 1 more log."));
    }
}
