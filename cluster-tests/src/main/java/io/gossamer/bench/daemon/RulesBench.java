package io.gossamer.bench.daemon;

import com.sun.net.httpserver.HttpServer;
import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.MeshConfigurationGrpc;
import io.gossamer.proto.RaftRequest;
import io.gossamer.proto.RulesRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * {@code rules [--n RULES] [--seconds S] [--settle S]}: the CPU time of a daemon that scrapes 10,000 series and evaluates 1,000 rules
 * over them every 15 s, beside one that only scrapes.
 */
@NullMarked
public final class RulesBench {
    private static final int METRICS = 500;
    private static final int SERIES_PER_METRIC = 20;
    private static final int RULES_PER_GROUP = 20;

    /** Shaped like community rules. A and B stand for two metrics. */
    private static final List<String> SHAPES = List.of(
            "alert: RULE, expr: 'A < 0'",
            "alert: RULE, expr: 'rate(A[5m]) / rate(B[5m]) > 1e6 and rate(B[5m]) > 0'",
            "alert: RULE, expr: 'sum by (instance) (increase(A{shard!~\"1.*\"}[5m])) < 0'",
            "alert: RULE, expr: 'sum by (job) (rate(A[5m])) / sum by (job) (rate(B[5m])) > 1e6'",
            "record: RULE, expr: 'sum without (shard) (rate(A[5m]))'");

    private RulesBench() {}

    /** True if the rules cost at most a tenth of a core per thousand. */
    public static boolean run(Call call) throws Exception {
        int rules = call.number("n", 1_000);
        HttpServer exporter = exporter();
        Map<String, String> scrape = Map.of(
                "metrics.scrape_configs",
                "[{job_name: app, scrape_interval: 2s, static_configs: [{targets: ['127.0.0.1:"
                        + exporter.getAddress().getPort() + "']}]}]");
        try (MeshProcesses both = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-rules"))) {
            DaemonProcess with = both.add("with", List.of(), scrape).start();
            DaemonProcess without = both.add("without", List.of(), scrape).start();
            Await.until(
                    "a leader",
                    60,
                    () -> with.api()
                            .raft(RaftRequest.getDefaultInstance())
                            .getSummary()
                            .hasLeader());
            MeshConfigurationGrpc.newBlockingStub(with.api().getChannel())
                    .applyConfig(ApplyConfigRequest.newBuilder()
                            .setDocument(document(rules))
                            .build());
            Thread.sleep(1000L * call.number("settle", 45));
            ThreadCpu before = ThreadCpu.of(with.pid());
            ThreadCpu idleBefore = ThreadCpu.of(without.pid());
            Thread.sleep(1000L * call.number("seconds", 60));
            ThreadCpu after = ThreadCpu.of(with.pid());
            double idle = ThreadCpu.of(without.pid()).total() - idleBefore.total();
            double cores = (after.total() - before.total() - idle) / ((after.atNanos() - before.atNanos()) / 1e9);
            long healthy = with.api().rules(RulesRequest.getDefaultInstance()).getRulesList().stream()
                    .filter(rule -> rule.getParametersOrDefault("health", "").equals("ok"))
                    .count();
            System.out.printf(
                    Locale.ROOT,
                    "%d of %d rules are evaluated, for %.3f cores (target 0.1 per 1,000)%n",
                    healthy,
                    rules,
                    cores);
            System.out.printf(
                    Locale.ROOT,
                    "{\"id\":\"rules\",\"rules\":%d,\"healthy\":%d,\"cores\":%.4f}%n",
                    rules,
                    healthy,
                    cores);
            return healthy == rules && cores <= rules / 10_000.0;
        } finally {
            exporter.stop(0);
        }
    }

    private static HttpServer exporter() throws IOException {
        AtomicLong scrapes = new AtomicLong();
        HttpServer exporter = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        exporter.createContext("/", exchange -> {
            long count = scrapes.incrementAndGet();
            StringBuilder page = new StringBuilder();
            for (int i = 0; i < METRICS * SERIES_PER_METRIC; i++) {
                page.append("m")
                        .append(i / SERIES_PER_METRIC)
                        .append("_total{shard=\"")
                        .append(i % SERIES_PER_METRIC)
                        .append("\"} ")
                        .append(count * (1 + i % 97))
                        .append('\n');
            }
            exchange.sendResponseHeaders(200, page.length());
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(page.toString().getBytes(StandardCharsets.UTF_8));
            }
        });
        exporter.start();
        return exporter;
    }

    private static String document(int rules) {
        StringBuilder text = new StringBuilder("groups:\n");
        for (int i = 0; i < rules; i++) {
            String rule = SHAPES.get(i % SHAPES.size())
                    .replace("A", "m" + i % METRICS + "_total")
                    .replace("B", "m" + (i + 7) % METRICS + "_total")
                    .replace("RULE", "rule" + i);
            text.append(i % RULES_PER_GROUP == 0 ? "- name: g" + i + "\n  interval: 15s\n  rules:\n" : "")
                    .append("  - {")
                    .append(rule)
                    .append(
                            rule.startsWith("alert")
                                    ? ", for: 2m, annotations: {summary: '{{ $labels.instance }} is at {{ $value | humanize }}'}}\n"
                                    : "}\n");
        }
        return text.toString();
    }
}
