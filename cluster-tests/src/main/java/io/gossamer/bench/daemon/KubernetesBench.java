package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.platform.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * {@code kubernetes [--n POD_OBJECTS] [--seconds S]}: the chart on a real node with 110 pods. Beside the chart's agent run one without the API,
 * one with only the API and one with the API and logs. The leader is compared with a follower. So each cost is a difference within one run. Needs root.
 */
@NullMarked
public final class KubernetesBench {
    private static final String OTHER_AGENTS = """
            agent() {
              helm template gossamer /share/gossamer -n gossamer -s templates/agents.yaml --set $3,agents.standardPorts=false,agents.hostPath=/var/lib/$1 |
                sed "s/^  name: gossamer$/  name: $1/; s|io/name: gossamer|io/name: $1|; s/Port: 740/Port: $2/
                  s/^          env:/          args: [agent, --port-base, '${2}1', --name, $1]\\n&/" | kubectl create -f -
            }
            agent control 750 access.api=false
            agent apionly 760 access.logs=false,access.kubelet=false
            agent withlogs 770 access.kubelet=false
            """;

    private record Use(double percent, double megabytes) {}

    private KubernetesBench() {}

    public static boolean run(Call call) throws Exception {
        Figures figures = new Figures("kubernetes");
        Path directory = Files.createTempDirectory("gossamer-bench");
        try (TestCluster cluster = new TestCluster(Path.of("").toAbsolutePath(), directory)) {
            cluster.start(1);
            // A partner would pay for the copies of the agent, and might be the control.
            cluster.install("/share/gossamer --set config.mirror.enabled=false");
            cluster.sh(OTHER_AGENTS);
            cluster.await(120, "api members", "control", "apionly", "withlogs");
            cluster.sh("deploy web \"$serve\"; kubectl scale deployment web --replicas 102");
            cluster.await(600, "kubectl get deployment web", "102/102");
            // Within a minute, the kubelet has been scraped with these pods.
            long settled = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            figures.atMost("crash_loop_page_seconds", crashLoopSeconds(cluster), 45);
            cluster.sh("kubectl delete deployment cart; kubectl scale deployment web --replicas 103");
            cluster.await(120, "kubectl get deployment web", "103/103");
            TimeUnit.NANOSECONDS.sleep(settled - System.nanoTime());
            measure(cluster, call, figures, "110_pods");
            int objects = call.number("n", 10_000);
            cluster.sh("pod_objects " + objects);
            cluster.await(120, "api workloads name=app-" + (objects - 1) / 10, "far-");
            Thread.sleep(10_000);
            measure(cluster, call, figures, objects + "_objects");
        } finally {
            DaemonProcess.deleteTree(directory);
        }
        return figures.end();
    }

    private static double crashLoopSeconds(TestCluster cluster) throws IOException {
        cluster.sh("deploy cart 'sleep 2; echo crash; exit 1'");
        String line = cluster.await(120, "cat /var/log/pods/default_cart*/app/1.log", "crash");
        cluster.node(1).awaitPages(300, List.of("workload_crash_loop.*"));
        long paged = cluster.node(1).pages("firing").stream()
                .filter(page -> page.text("rule").equals("workload_crash_loop"))
                .findFirst()
                .orElseThrow()
                .atMillis();
        return (paged - Instant.parse(line.substring(0, line.indexOf(' '))).toEpochMilli()) / 1e3;
    }

    private static void measure(TestCluster cluster, Call call, Figures figures, String phase) throws Exception {
        int seconds = call.number("seconds", 120);

        Map<String, Use> before = totals(cluster);
        Thread.sleep(1000L * seconds);
        Map<String, Use> after = totals(cluster);
        Function<String, Use> use = role -> new Use(
                (Objects.requireNonNull(after.get(role)).percent()
                                - Objects.requireNonNull(before.get(role)).percent())
                        / seconds,
                Objects.requireNonNull(after.get(role)).megabytes());
        figures.put(phase + "_control_core_percent", use.apply("control").percent());
        figures.put(phase + "_control_megabytes", use.apply("control").megabytes());
        for (String agent : List.of("apionly", "withlogs", "agent")) {
            figures.atMost(
                    phase + "_" + agent + "_added_core_percent",
                    use.apply(agent).percent() - use.apply("control").percent(),
                    0.5);
            figures.atMost(
                    phase + "_" + agent + "_added_megabytes",
                    use.apply(agent).megabytes() - use.apply("control").megabytes(),
                    30);
        }
        figures.put(
                phase + "_leader_added_core_percent",
                use.apply("leader").percent() - use.apply("follower").percent());
        figures.atMost(
                phase + "_leader_added_megabytes",
                use.apply("leader").megabytes() - use.apply("follower").megabytes(),
                100);
    }

    /** CPU ticks so far, of which one a second is a percent, and resident memory. A daemon's role shows in its number of watches. */
    private static Map<String, Use> totals(TestCluster cluster) throws IOException {
        return cluster.sh("""
                for pid in $(pgrep -x java); do
                  case $(cat /proc/$pid/task/*/comm 2>/dev/null | grep -c k8s-ap) in 0) role=control ;; 1) role=follower ;; 3) role=agent ;; *) role=leader ;; esac
                  for name in apionly withlogs; do if grep -q $name /proc/$pid/cmdline; then role=$name; fi; done
                  read -ra stat </proc/$pid/stat
                  echo $role $((stat[13] + stat[14])) $(ps -o rss= $pid)
                done
                """)
                .lines()
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(
                        words -> words[0],
                        words -> new Use(Double.parseDouble(words[1]), Double.parseDouble(words[2]) * 1024 / 1e6),
                        (first, second) -> first));
    }
}
