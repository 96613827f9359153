package io.gossamer.bench.life;

import com.google.common.io.Closer;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.platform.DockerHost;
import io.gossamer.cluster.platform.Packages;
import io.gossamer.cluster.platform.SystemdHost;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Three private Docker hosts, each with the Debian package, the service that {@code init} sets up and a {@link ChurningLoad}. */
final class LoadedMesh implements AutoCloseable {
    private static final int HOSTS = 3;

    /** Spans and logs turn over this often in a run. The other stores have the shortest retention that they allow. */
    private static final int TURNOVERS = 12;

    private static final String SETTINGS = """
            --set api.anonymous_ingest=local --set 'host.logs.files=[{path: "%s/*.log", service: parcels}]' \
            --set tracing.retention=%ds --set tracing.keep.retention=%<ds --set metrics.retention=2h --set metrics.rollup_retention=2h \
            --set tracing.disk_max=128MiB --set history.retention=6h --set history.rollup_retention=1d --set history.replica_retention=1d""";

    /** A query for each kind of the load's data, and a text of its answer. */
    private static final Map<String, String> QUERIES = Map.of(
            "/api/v2/traces?limit=1",
            "traceId",
            "/prometheus/api/v1/query?query=sum(x_total)",
            "\"value\"",
            logsWith("shipped"),
            "shipped parcel",
            logsWith("packed"),
            "packed crate");

    private final List<SystemdHost> hosts = new ArrayList<>();
    private final Closer closer = Closer.create();
    private String token = "";

    List<SystemdHost> hosts() {
        return hosts;
    }

    void start(Path checkout, Duration length) throws IOException {
        Path directory = Files.createTempDirectory("gossamer-long-life");
        closer.register(() -> DaemonProcess.deleteTree(directory));
        String settings = SETTINGS.formatted(ChurningLoad.LOGS, Math.max(30, length.toSeconds() / TURNOVERS));
        SystemdHost first = addHost(checkout, directory);
        // The others reach each other through its bridge, where Docker would drop their packets.
        first.sh("iptables -I DOCKER-USER -i lan -o lan -j ACCEPT");
        String join = first.sh("gossamer init --service --advertise 10.77.0.1 " + settings)
                .lines()
                .filter(line -> line.contains("--join"))
                .findFirst()
                .orElseThrow()
                .replace("sudo ", "");
        while (hosts.size() < HOSTS) {
            SystemdHost host = addHost(checkout, directory);
            host.control("link", first.directory().toString());
            host.sh(join.replace(
                    "gossamer init", "gossamer init --advertise 10.77.0." + hosts.size() + " " + settings));
        }
        first.await(180, "gossamer status", "voters 3/3", "6 of 6 up");
        token = first.sh("gossamer token create bench --role reader 2>/dev/null");
        for (SystemdHost host : hosts) {
            host.sh(
                    "systemd-run --unit load java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/opt/classes:/usr/lib/gossamer/lib/*' %s %d %d"
                            .formatted(
                                    ChurningLoad.class.getName(),
                                    hosts.indexOf(host),
                                    length.plusMinutes(10).toSeconds()));
        }
    }

    /** Throws unless a host finds each kind of data, so that a mesh which stores nothing cannot pass. */
    void query(SystemdHost host) {
        QUERIES.forEach((path, expected) -> host.await(
                60, "curl -sk -m 20 --oauth2-bearer " + token + " 'https://localhost:7405" + path + "'", expected));
    }

    private SystemdHost addHost(Path checkout, Path directory) throws IOException {
        int number = hosts.size() + 1;
        SystemdHost host = DockerHost.boot(checkout, directory.resolve("n" + number), number)
                .system();
        closer.register(host::close);
        hosts.add(host);
        SystemdHost.run(
                "cp",
                "-a",
                checkout + "/cluster-tests/target/classes",
                host.file("/opt").toString());
        Packages.DEB.copyTo(host);
        host.sh("dpkg --force-unsafe-io -i /*.deb");
        return host;
    }

    private static String logsWith(String word) {
        return "/loki/api/v1/query_range?limit=1&query="
                + URLEncoder.encode("{service_name=~\".+\"} |= \"" + word + '"', StandardCharsets.UTF_8);
    }

    /** A shutdown hook may call this too. */
    @Override
    public synchronized void close() throws IOException {
        closer.close();
    }
}
