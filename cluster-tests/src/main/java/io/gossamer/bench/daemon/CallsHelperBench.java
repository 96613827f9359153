package io.gossamer.bench.daemon;

import static io.gossamer.cluster.platform.ObservedHost.number;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.platform.ObservedHost;
import io.gossamer.proto.CallReport;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** {@code calls-helper [--seconds S] [--rounds R]}: what the observer of calls costs itself and the applications. Needs root. */
@NullMarked
public final class CallsHelperBench {
    private static final int CALLS_PER_SECOND = 10_000;

    private static final String SERVERS = """
            truncate -s 16M bulk
            echo 'function delay() return 10 end' >paced.lua
            cat >nginx.conf <<END
            daemon off; master_process off; user root; events {}
            http {
                access_log off; root .; keepalive_requests 1000000;
                server { listen 80; location /orders { return 200 ok; } }
            }
            END
            for place in host box; do
                enter=; [ $place = host ] || enter='ip netns exec box'
                $enter redis-server --save '' >$place-redis.log 2>&1 &
                $enter nginx -e stderr -p $PWD -c nginx.conf -g "pid $place.pid;" >$place-nginx.log 2>&1 &
                until grep -q 'Ready to accept' $place-redis.log && [ -s $place.pid ]; do sleep 0.1; done
            done
            """;

    /** These loads last for just under two windows, and print how much they have done. */
    private static final String REDIS = """
            redis-cli config resetstat
            timeout 3.7 redis-benchmark -t get -n 100000000 -q >/dev/null || true
            redis-cli info stats | sed -n 's/total_commands_processed:/done /p'
            """;

    private static final String BULK = """
            bytes() { awk '$1 == "lo:" {print $2}' /proc/net/dev; }
            before=$(bytes)
            timeout 3.7 wrk -t 1 -c 2 -d 10s http://127.0.0.1/bulk >/dev/null || true
            echo done $(($(bytes) - before))
            """;

    private final ObservedHost host;
    private final String process;
    private final Figures figures = new Figures("calls-helper");

    private CallsHelperBench(ObservedHost host) throws IOException {
        this.host = host;
        host.sh(SERVERS);
        process = "/proc/" + host.startObserver("");
    }

    public static boolean run(Call call) throws Exception {
        try (ObservedHost host = new ObservedHost(call.launcher().resolveSibling(".."))) {
            return new CallsHelperBench(host).measure(call.number("seconds", 30), call.number("rounds", 7));
        }
    }

    private boolean measure(int seconds, int rounds) throws IOException {
        pace(seconds / 2); // for the JIT compiler
        double cpuBefore = cpuSeconds();
        int first = host.awaitReports(0).size();
        double calls = pace(seconds);
        double cpu = cpuSeconds() - cpuBefore;
        List<CallReport> reports = host.awaitReports(1);
        figures.put("calls_per_second", calls / seconds);
        double watched = figures.put(
                "watched_share",
                reports.stream()
                        .skip(first)
                        .mapToDouble(CallReport::getWatchedShare)
                        .average()
                        .orElseThrow());
        figures.atMost("core_percent_at_10000_calls", 100 * cpu * CALLS_PER_SECOND / (calls * watched), 3);

        cpuBefore = cpuSeconds();
        long began = System.nanoTime();
        for (int window = 0; window < seconds / 2; window++) {
            host.awaitReports(1);
        }
        figures.atMost(
                "idle_core_percent", 100 * (cpuSeconds() - cpuBefore) / ((System.nanoTime() - began) / 1e9), 0.3);

        measureLoss("redis", REDIS, rounds);
        measureLoss("bulk", BULK, rounds);
        String status = host.sh("cat " + process + "/status");
        figures.atMost("resident_megabytes", number(status, "VmRSS:\\s+(\\d+)") * 1024 / 1e6, 50);
        figures.put("peak_megabytes", number(status, "VmHWM:\\s+(\\d+)") * 1024 / 1e6);
        figures.put("anonymous_megabytes", number(status, "RssAnon:\\s+(\\d+)") * 1024 / 1e6);
        return figures.end();
    }

    /** Returns how many HTTP calls were made. */
    private double pace(int seconds) throws IOException {
        double calls = 0;
        for (int left = seconds; left > 0; left -= 10) {
            calls += number(
                    host.sh("wrk -t 1 -c 110 -d " + Math.min(10, left) + "s -s paced.lua http://127.0.0.1/orders/42"),
                    "(\\d+) requests in");
        }
        return calls;
    }

    private double cpuSeconds() throws IOException {
        return Double.parseDouble(
                host.sh("cat " + process + "/task/*/schedstat | awk '{sum += $1} END {print sum / 1e9}'"));
    }

    /** The same load runs in turn on the host's loopback, and on the container's, which is not observed. */
    private void measureLoss(String name, String load, int rounds) throws IOException {
        host.write("load", load);
        double[] losses = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            host.awaitReports(1);
            double observed = number(host.sh("sh load"), "done (\\d+)");
            losses[round] = 100 * (1 - observed / number(host.sh("ip netns exec box sh load"), "done (\\d+)"));
        }
        Arrays.sort(losses);
        figures.atMost(name + "_loss_percent", losses[rounds / 2], 3);
        figures.put(name + "_least_loss_percent", losses[0]);
        figures.put(name + "_greatest_loss_percent", losses[rounds - 1]);
    }
}
