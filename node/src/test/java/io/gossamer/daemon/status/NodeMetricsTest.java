package io.gossamer.daemon.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.environment.Version;
import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.model.Tally;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the page as Prometheus does: text exposition format 0.0.4. */
final class NodeMetricsTest {
    private static final Pattern SAMPLE = Pattern.compile(
            "([a-zA-Z_:][a-zA-Z0-9_:]*)(\\{((?:[a-zA-Z_][a-zA-Z0-9_]*=\"(?:[^\"\\\\\\n]|\\\\.)*\",?)*)\\})? (NaN|[+-]?Inf|[-+0-9.eE]+)");

    @TempDir
    static Path directory;

    private static EmbeddedNode node;

    @BeforeAll
    static void start() throws Exception {
        node = EmbeddedNode.start(directory, "n1", Map.of());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Sample text to value; fails on anything that is not the format, and on a series that comes twice. */
    private static Map<String, Double> parse(String page) {
        Map<String, Double> samples = new TreeMap<>();
        Set<String> described = new HashSet<>();
        Set<String> typed = new HashSet<>();
        assertThat(page).endsWith("\n");
        for (String line : page.stripTrailing().split("\n", -1)) {
            if (line.startsWith("# HELP ")) {
                String[] words = line.split(" ", 4);
                assertThat(words).as(line).hasSize(4);
                assertThat(words[3]).as(line).isNotBlank();
                described.add(words[2]);
            } else if (line.startsWith("# TYPE ")) {
                assertThat(typed.add(line.split(" ", 4)[2])).as(line).isTrue();
            } else {
                Matcher sample = SAMPLE.matcher(line);
                assertThat(sample.matches()).as(line).isTrue();
                assertThat(typed).as(line).contains(sample.group(1));
                assertThat(described).as(line).contains(sample.group(1));
                String value = sample.group(4);
                assertThat(samples.put(line.substring(0, line.lastIndexOf(' ')), Double.valueOf(value)))
                        .as(line)
                        .isNull();
            }
        }
        return samples;
    }

    @Test
    void thePageIsValidAndEveryNameHasThePrefixAndAHelp() {
        Tally tally = new Tally("example");
        node.registry().metrics().add(tally);
        tally.count("datagrams_dropped", "malformed");
        Map<String, Double> samples = parse(node.registry().metrics().scrape());
        assertThat(samples.keySet()).allMatch(name -> name.startsWith("gossamer_"));
        assertThat(samples.keySet())
                .noneMatch(name -> name.contains("millis") || name.contains("nanos") || name.contains("percent"));
        assertThat(samples)
                .containsEntry("gossamer_members{state=\"alive\"}", 1.0)
                .containsEntry("gossamer_alerts{state=\"firing\"}", 0.0)
                .containsEntry("gossamer_raft_term", (double)
                        node.module(ReplicationModule.class).raft().getSummary().getTerm())
                .containsEntry("gossamer_raft_has_leader", 1.0)
                .containsKey("gossamer_raft_commit_index")
                .containsKey("gossamer_process_resident_memory_bytes")
                .containsEntry("gossamer_build_info{version=\"" + Version.get() + "\"}", 1.0)
                .containsEntry("gossamer_example_datagrams_dropped_total{reason=\"malformed\"}", 1.0)
                .containsKeys(
                        "gossamer_jvm_heap_used_bytes",
                        "gossamer_loop_lag_p99_seconds",
                        "gossamer_probe_period_seconds",
                        "gossamer_process_cpu_seconds_total");
    }

    @Test
    void countersFollowTheirTalliesAlsoThoseThatComeLater() {
        MetricsRegistry metrics = node.registry().metrics();
        parse(metrics.scrape());
        Tally late = new Tally("http");
        metrics.add(late);
        late.count("requests");
        late.count("refused", "busy");
        parse(metrics.scrape());
        late.count("requests");
        late.count("refused", "");
        Map<String, Double> samples = parse(metrics.scrape());
        assertThat(samples)
                .containsEntry("gossamer_http_requests_total{reason=\"\"}", 2.0)
                .containsEntry("gossamer_http_refused_total{reason=\"busy\"}", 1.0)
                .containsEntry("gossamer_http_refused_total{reason=\"\"}", 1.0);
    }
}
