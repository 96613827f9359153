package io.gossamer.cluster.compatibility.stored;

import static io.gossamer.cluster.compatibility.stored.StoredMesh.HOME;
import static io.gossamer.cluster.compatibility.stored.StoredMesh.WAIT_SECONDS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.SteppableClock;
import io.gossamer.cluster.compatibility.stored.Answers.Answer;
import io.gossamer.cluster.hosts.IsolatedHost;
import io.gossamer.proto.CallBaselines;
import io.gossamer.proto.SavedAnalysis;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts this version on the stopped mesh of each release. The daemons' clocks are set to just after that stop, so nothing has expired.
 *
 * @see StoredDataRecorder
 */
@Tag("extended")
class StoredDataIT {

    private final StoredMesh mesh = new StoredMesh();
    private final IsolatedHost host = mesh.host;
    private Duration clockOffset = Duration.ZERO;

    StoredDataIT() throws IOException {}

    /** The first release, the first with telemetry and backups, and the last, which has every kind of data. */
    static List<String> mainReleases() throws IOException {
        List<String> all = releases();
        return List.of(all.get(0), all.get(1), all.getLast());
    }

    static List<String> otherReleases() throws IOException {
        List<String> all = releases();
        return all.subList(2, all.size() - 1);
    }

    private static List<String> releases() throws IOException {
        try (Stream<Path> archives = Files.list(StoredMesh.ARCHIVES)) {
            return archives.map(file -> file.getFileName().toString().replace(".tar.xz", ""))
                    .sorted()
                    .toList();
        }
    }

    @AfterEach
    void stop() throws IOException {
        mesh.close();
    }

    @ParameterizedTest
    @Tag("soak")
    @MethodSource("otherReleases")
    void theDataOfTheReleasesBetweenOpens(String version, @TempDir Path work) throws Exception {
        everythingThatTheReleaseStoredOpens(version, work);
    }

    @ParameterizedTest
    @MethodSource("mainReleases")
    void everythingThatTheReleaseStoredOpens(String version, @TempDir Path work) throws Exception {
        int release = Integer.parseInt(version.split("\\.", -1)[1]);
        host.run("tar -C %s --no-same-owner -xJf '%s'"
                .formatted(HOME, StoredMesh.ARCHIVES.resolve(version + ".tar.xz")));
        Answers answers = new Gson().fromJson(host.read(HOME + "/answers.json"), Answers.class);
        assertThat(host.run("find " + HOME + " -name 'snapshot.*.md5'").lines()).hasSize(3);
        SavedAnalysis analysis = release >= 2 ? analysis() : SavedAnalysis.getDefaultInstance();
        CallBaselines calls = release >= 7 ? callBaselines() : CallBaselines.getDefaultInstance();
        String clock = setClock(work, answers);
        prepareHost(release);
        if (release >= 7) {
            // A daemon's own helper would not inherit the clock, so its reports would seem stale.
            host.run("sed -i 's|observe: true|directory: /mnt/reports|' " + HOME + "/n1.yaml; mkdir /mnt/reports");
            host.start(0, "env " + clock + " /mnt/gossamer/bin/gossamer calls-helper --directory /mnt/reports");
        }

        mesh.start(1, clock);
        mesh.start(2, clock);
        mesh.awaitWrite(1);
        awaitSame(answers.fromCopies());
        if (release >= 5) {
            mesh.await(1, "/api/v1/logs?text=line-499&limit=100", "n3 line-499");
        }
        mesh.start(3, clock);
        mesh.awaitWrite(3);
        awaitSame(answers.whole());

        mesh.await(1, "/api/v1/members", "drainedUntil");
        assertQueuedPagesAreSent();
        if (release >= 2) {
            assertEveryPointIsASample();
        }
        if (release >= 4) {
            assertLogsResume();
            assertBaselineJudges();
        }
        if (release >= 5) {
            assertQueuedSamplesAreSent();
        }
        if (release >= 6) {
            assertDeletionStillApplies(answers);
            mesh.await(1, "/api/v1/get-incident?id=" + answers.exported(), "restarting");
            new StoredEvidence(mesh, work).assertExportsTheSame(answers.exported(), clock);
        }
        if (release >= 7) {
            mesh.await(1, "/api/v1/programs", "Redis (");
        }
        mesh.stop("TERM", 1, 2, 3);
        assertNothingWasSetAside();
        if (release >= 7) {
            assertLearningContinued(calls);
        }
        if (release >= 2) {
            assertLearningContinued(analysis);
            assertBackupsRestore(release, answers, clock);
        }
    }

    /** Returns the variables that give a process this clock. */
    private String setClock(Path work, Answers answers) throws IOException {
        Optional<SteppableClock> clock = SteppableClock.in(work);
        Needs.that(clock.isPresent(), "a C compiler is installed");
        clockOffset = Duration.ofMillis(answers.stoppedMillis() + 10_000 - System.currentTimeMillis());
        clock.orElseThrow().step(clockOffset);
        StringBuilder variables = new StringBuilder();
        clock.orElseThrow().variables().forEach((name, value) -> variables.append(name + "='" + value + "' "));
        return variables.toString();
    }

    /** Only the second instance of Redis runs. Without its stored name it would get the plain one. */
    private void prepareHost(int release) throws IOException {
        host.run("sed 's/9099/9098/; s|/mnt/pages|/mnt/late|' /mnt/webhook.py >/mnt/late.py");
        host.start(2098, "python3 /mnt/late.py");
        host.run("echo line-between >>" + HOME + "/till.log");
        if (release >= 5) {
            host.write("/mnt/prometheus.yml", "{}");
            host.start(
                    0,
                    "prometheus --config.file=/mnt/prometheus.yml --storage.tsdb.path=/mnt/tsdb"
                            + " --web.enable-remote-write-receiver --web.listen-address=127.0.0.1:9090");
        }
        if (release >= 7) {
            host.start(StoredMesh.SECOND_REDIS_USER, StoredMesh.SECOND_REDIS);
        }
    }

    /** A node answers while it still replays its log, moves metrics or builds summaries. */
    private void awaitSame(List<Answer> recorded) {
        List<Answer> open = new ArrayList<>(recorded);
        Await.untilEmpty("the answers of the release", WAIT_SECONDS, () -> {
            List<String> all = new ArrayList<>();
            for (Answer answer : List.copyOf(open)) {
                List<String> differences = AnswerComparison.differences(answer, mesh.get(answer.url()));
                differences.forEach(difference -> all.add("\n" + difference));
                if (differences.isEmpty()) {
                    open.remove(answer);
                }
            }
            return all;
        });
    }

    /** The release had delivered these pages to one webhook, and had failed to reach the other. */
    private void assertQueuedPagesAreSent() throws IOException {
        Await.until(
                "the queued pages",
                WAIT_SECONDS,
                () -> Stream.of("closed-in-snapshot", "closed-in-tail").allMatch(host.read("/mnt/late")::contains));
        assertThat(host.read("/mnt/pages").lines().filter(page -> page.contains("\"target_down\"")))
                .noneMatch(page -> page.contains("closed-in-"));
    }

    private void assertEveryPointIsASample() throws IOException {
        for (String name :
                List.of("depth", "orders_total", "startless_total", "mails_bytes_total", "size", "pause_sum")) {
            mesh.await(1, promQl("count_over_time(" + name + "[4h]) >= " + Telemetry.MINUTES), "value");
        }
        mesh.await(1, promQl("max_over_time(mails_bytes_total[4h])"), "\"" + 30 * Telemetry.MINUTES + "\"");
        mesh.await(1, promQl("sum(max_over_time(wait_seconds_bucket[4h]))"), "\"" + 20 * Telemetry.MINUTES + "\"");
    }

    private static String promQl(String query) {
        return "/prometheus/api/v1/query?query=" + URLEncoder.encode(query, UTF_8);
    }

    private void assertLogsResume() throws IOException {
        mesh.await(1, "/api/v1/logs?service=till", "line-between");
        for (String text : List.of("line-between", "order-2998")) {
            JsonElement found = mesh.get(StoredMesh.url(1, "/api/v1/logs?service=till&text=" + text));
            assertThat(found.getAsJsonObject().getAsJsonArray("logs")).as(text).hasSize(1);
        }
    }

    /** This version sees only slow requests. It takes them as usual for a service that has no stored baseline. */
    private void assertBaselineJudges() throws IOException {
        int[] first = {200_000};
        Await.until("the stored baseline makes the requests slow", WAIT_SECONDS, () -> {
            for (String service : List.of("new", "checkout")) {
                mesh.post(
                        2,
                        "/v1/traces",
                        Telemetry.requests(
                                service, first[0] += 20, Instant.now().plus(clockOffset), 900));
            }
            return !slowServices().isEmpty();
        });
        assertThat(slowServices()).containsExactly("checkout");
    }

    private List<String> slowServices() throws IOException {
        return mesh
                .get(StoredMesh.url(1, "/api/v1/alerts"))
                .getAsJsonObject()
                .getAsJsonArray("alerts")
                .asList()
                .stream()
                .map(JsonElement::getAsJsonObject)
                .filter(alert -> alert.get("rule").getAsString().equals("service_latency"))
                .map(alert -> alert.get("subject").getAsString())
                .toList();
    }

    /** Each of four nodes had three. Those of n4 lie with the node that adopted its data. */
    private void assertQueuedSamplesAreSent() {
        String url = "http://127.0.0.1:9090/api/v1/query?query=sum(count_over_time(stock%5B1h%5D))&time="
                + Instant.now().plus(clockOffset).getEpochSecond();
        Await.until(
                "the queued samples",
                WAIT_SECONDS,
                () -> mesh.get(url).toString().contains("\"12\""));
    }

    private void assertDeletionStillApplies(Answers answers) throws IOException {
        Instant deleted = Instant.ofEpochMilli(answers.stoppedMillis()).minusSeconds(600);
        mesh.post(1, "/v1/logs", Telemetry.logs("declined again", 1, deleted));
        mesh.post(1, "/v1/logs", Telemetry.logs("paid again", 1, deleted));
        mesh.await(1, "/api/v1/logs?text=again", "paid again");
        assertThat(mesh.get(StoredMesh.url(1, "/api/v1/logs?text=again")).toString())
                .doesNotContain("declined");
    }

    /** A voter may archive its log, because the stop of the mesh can leave a change of voters in it, which the next leader completes. */
    private void assertNothingWasSetAside() throws IOException {
        assertThat(host.run("find " + HOME + " -name '*corrupt*' -o -name '*quarantine*'"))
                .isEmpty();
        for (int node = 1; node <= 3; node++) {
            assertThat(mesh.log(node))
                    .doesNotContainPattern(
                            "(?i)(WARN|ERROR) .*(cannot read|failed to (read|open)|damaged|named again)");
        }
    }

    /** A daemon saves what it has learned when it stops. After so short a run, that is mostly what it has restored. */
    private void assertLearningContinued(SavedAnalysis recorded) throws IOException {
        SavedAnalysis saved = analysis();
        assertThat(saved).isNotEqualTo(recorded);
        assertThat(recorded.getSeriesList())
                .filteredOn(old -> !old.getIsTarget() && !old.getName().equals("n4"))
                .hasSize(2)
                .allMatch(old -> saved.getSeriesList().stream()
                        .anyMatch(series -> series.getId().equals(old.getId())
                                && series.getFirstUnixMillis() == old.getFirstUnixMillis()));
    }

    private void assertLearningContinued(CallBaselines recorded) throws IOException {
        List<CallBaselines.Pair> saved = callBaselines().getPairsList();
        assertThat(saved).isNotEqualTo(recorded.getPairsList());
        assertThat(recorded.getPairsList())
                .anyMatch(pair -> pair.getWorkedMillis() > 60_000)
                .allMatch(old -> saved.stream()
                        .anyMatch(pair -> pair.getCaller().equals(old.getCaller())
                                && pair.getCallee().equals(old.getCallee())
                                && pair.getWorkedMillis() >= old.getWorkedMillis()));
    }

    private SavedAnalysis analysis() throws IOException {
        return SavedAnalysis.parseFrom(output("zcat " + HOME + "/n1/analysis.pb.gz"));
    }

    private CallBaselines callBaselines() throws IOException {
        return CallBaselines.parseFrom(output("cat " + HOME + "/n1/call-baselines"));
    }

    private byte[] output(String command) throws IOException {
        return Base64.getMimeDecoder().decode(host.run("set -o pipefail; " + command + " | base64"));
    }

    /** Into an empty node. The history is that of n2, and the telemetry that of n3. */
    private void assertBackupsRestore(int release, Answers answers, String clock) throws IOException {
        host.run("rm -r " + HOME + "/n1");
        mesh.start(1, clock);
        mesh.awaitWrite(1);
        for (String backup : host.run("cd " + HOME + "; ls *.backup").lines().toList()) {
            mesh.cli(1, clock, "restore " + backup);
        }
        assertThat(mesh.get(StoredMesh.url(1, "/api/v1/incidents")).toString()).contains("ended");
        Answer links = answer(answers, "/export/links.csv");
        assertThat(mesh.get(links.url()).getAsJsonArray())
                .containsAll(links.body().getAsJsonArray().asList().stream()
                        .filter(row -> row.getAsString().contains(",60,n2,"))
                        .toList());
        if (release >= 3) {
            awaitSame(List.of(answer(answers, "/trace/%032x".formatted(7_001))));
            mesh.await(1, "/api/v1/logs?text=line-499", "n3 line-499");
        }
        if (release >= 4) {
            mesh.await(1, promQl("sum_over_time(stock{shelf=\"s3\"}[1h])"), "\"12603\"");
        }
    }

    private static Answer answer(Answers answers, String path) {
        return answers.whole().stream()
                .filter(answer -> answer.url().contains(path))
                .findFirst()
                .orElseThrow();
    }
}
