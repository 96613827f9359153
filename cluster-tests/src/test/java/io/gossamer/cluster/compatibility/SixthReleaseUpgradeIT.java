package io.gossamer.cluster.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a mesh of release 0.6. {@code EvidenceUpgradeIT} covers its socket history and exports, which need a host of their own. */
@NullMarked
@Tag("extended")
class SixthReleaseUpgradeIT extends StoredAnswersUpgradeBase {
    /** Per file. The two files fill one segment, which gets its columns, and leave the rest in the journal. */
    private static final int LINES = 3_000;

    /** One line in this many is declined, so the deletion changes both the segment and the journal. */
    private static final int DECLINED_EVERY = 100;

    private static final int KEPT = LINES - LINES / DECLINED_EVERY;
    private static final String COUNT = "sum(count_over_time({service_name=~`shop|cart`}[1h]))";
    private static final String DELETIONS = "/api/v1/list-log-deletions";

    /** Counts come from the cells, fields from the columns, and whole lines from the rows. */
    private static final List<String> QUERIES = List.of(
            "sum by (service_name, level) (count_over_time({service_name=~`shop|cart`}[1h]))",
            "sum by (service_name) (bytes_over_time({service_name=~`shop|cart`}[1h]))",
            "sum by (service_name, status) (count_over_time({service_name=~`shop|cart`}[1h]))",
            "sum by (status) (sum_over_time({service_name=~`shop|cart`} | unwrap took [1h]))",
            "{service_name=~`shop|cart`} | order=`order-2998`",
            "{service_name=`shop`}",
            "{service_name=`cart`} | json");

    private final Instant start = Instant.now().truncatedTo(ChronoUnit.MINUTES).minusSeconds(300);

    SixthReleaseUpgradeIT() {
        super(PreviousRelease.V0_6);
    }

    @Test
    @Tag("soak")
    void whatTheReleaseStoredReadsTheSameInAMixedMesh() throws Exception {
        upgradeAndRollBackOneNode();
    }

    /** The files are gone and the upgraded node first runs alone, so nothing can supply what it fails to read from its disk. */
    @Test
    void logColumnsAndDeletionsOpenWhole() throws Exception {
        Path shop = Files.createFile(work.resolve("shop.log"));
        Path cart = Files.createFile(work.resolve("cart.log"));
        String files = "[{path: %s, service: shop}, {path: %s, service: cart}]".formatted(shop, cart);
        DaemonProcess n1 = mesh.add("n1", List.of(), Map.of("host.logs.files", files));
        DaemonProcess n2 = mesh.add("n2", List.of(n1.gossipAddress()), Map.of("mirror.disk_max", "0B"));
        DaemonProcess n3 = mesh.add("n3", List.of(n1.gossipAddress()), Map.of("mirror.disk_max", "0B"));
        for (DaemonProcess node : mesh.daemons()) {
            node.useLauncher(released).start();
        }
        awaitMesh();
        LocalHttp api = new LocalHttp(n1.port(4));
        Await.until(
                "the release follows the logs",
                60,
                () -> Files.exists(n1.dataDir().resolve("log-positions")));
        Files.write(shop, lines("time=%s level=%s msg=%s order=order-%d status=%d took=%d"));
        Files.write(cart, lines("""
                {"time":"%s","level":"%s","msg":"%s","order":"order-%d","status":%d,"took":%d}"""));
        awaitCount(api, 2 * LINES);
        assertThat(oldCli(n1, "logs delete declined --yes")).contains("Deleted " + 2 * (LINES - KEPT) + " lines");
        awaitErased(api);
        JsonElement deletions = api.json(DELETIONS).get("deletions");
        Map<String, List<JsonElement>> answers = new LinkedHashMap<>();
        for (String query : QUERIES) {
            answers.put(query, ask(api, query));
        }
        assertThat(answers.values()).noneMatch(List::isEmpty);
        assertThat(answers.get("{service_name=`shop`}").toString().split("msg=paid", -1))
                .hasSize(KEPT + 1);

        n2.kill();
        n3.kill();
        n1.kill();
        Files.write(shop, List.of());
        Files.write(cart, List.of());
        n1.useLauncher(launcher()).start();
        awaitCount(api, 2 * KEPT);
        for (String query : QUERIES) {
            assertThat(ask(api, query)).as(query).containsExactlyInAnyOrderElementsOf(answers.get(query));
        }
        assertThat(n1.dataDir()).isDirectoryNotContaining("regex:.*(corrupt|quarantine).*");

        // Without a leader, only the node's own file can tell it to refuse a deleted line that arrives again.
        post(n1, "logs", """
                {"resourceLogs":[{%s,"scopeLogs":[{"logRecords":[
                {"timeUnixNano":"%d","body":{"stringValue":"declined again"}},
                {"timeUnixNano":"%2$d","body":{"stringValue":"paid again"}}]}]}]}""".formatted(RESOURCE, start.toEpochMilli() * 1_000_000));
        assertThat(ask(api, "{service_name=`shop`} |= `again`").toString())
                .contains("paid again")
                .doesNotContain("declined");

        n2.useLauncher(launcher()).start();
        Cli.awaitWrite(n1);
        awaitErased(api);
        assertThat(api.json(DELETIONS).get("deletions")).isEqualTo(deletions);
    }

    /** The lines span several minutes and two severities, so they fall into several cells. */
    private List<String> lines(String format) {
        return IntStream.range(0, LINES)
                .mapToObj(n -> format.formatted(
                        start.plusMillis(1 + 50L * n),
                        n % 7 == 0 ? "warn" : "info",
                        n % DECLINED_EVERY == 0 ? "declined" : "paid",
                        n,
                        200 + n % 3,
                        n % 500))
                .toList();
    }

    private void awaitCount(LocalHttp api, int lines) {
        Await.until(
                lines + " lines",
                120,
                () -> api.answers(path(COUNT)) && ask(api, COUNT).toString().contains("\"" + lines + "\""));
    }

    private static void awaitErased(LocalHttp api) {
        Await.until("the deletion is complete", 60, () -> {
            String listed = api.get(DELETIONS);
            return listed.contains("createdAt") && !listed.matches("(?s).*\"erasingNodes\":\\s*\\[\\s*\".*");
        });
    }

    private List<JsonElement> ask(LocalHttp api, String query) throws IOException, InterruptedException {
        return api.json(path(query))
                .getAsJsonObject("data")
                .getAsJsonArray("result")
                .asList();
    }

    private String path(String query) {
        long end = start.plusSeconds(240).getEpochSecond();
        String range = query.startsWith("{")
                ? "query_range?limit=5000&start=" + start.getEpochSecond() + "&end=" + end
                : "query?time=" + end;
        return "/loki/api/v1/" + range + "&query=" + URLEncoder.encode(query, UTF_8);
    }
}
