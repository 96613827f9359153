package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.bench.report.Releases;
import io.gossamer.cluster.platform.Packages;
import io.gossamer.cluster.platform.SystemdHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * {@code working-host [--minutes M] [--aged A] [--against FILE.deb]}: four systemd hosts serve a small site. One gets Debian's Netdata, one
 * the package of 0.7, and two this build's, of which one connects its database. All their processes are measured for the first M minutes
 * (10), and for as long again from minute A (60). The query commands are timed after each period.
 */
@NullMarked
public final class WorkingHostBench {
    private static final Duration SAMPLE = Duration.ofSeconds(5);
    private static final int RUNS = 5;
    private static final String INSTALL = "DEBIAN_FRONTEND=noninteractive apt-get install -y ";
    private static final String SERVERS = "--no-install-recommends nginx php-fpm php-redis redis-server postgresql";

    private static final String DATABASE = "postgresql://shop:shop@127.0.0.1/shop";

    private static final List<String> COMMANDS = List.of(
            "status", "nodes", "alerts", "host", "programs", "services", "calls", "changes", "logs", "diagnose");

    private static final String SITE = """
            cat >/var/www/shop.php <<'END'
            <?php
            $redis = new Redis();
            $redis->pconnect('127.0.0.1', 6379);
            echo 'Visit ', $redis->incr('visits'), "\\n";
            END
            cat >/etc/nginx/conf.d/shop.conf <<'END'
            server {
                listen 127.0.0.1:8080;
                access_log /var/log/nginx/shop.access.log;
                location / {
                    include fastcgi_params;
                    fastcgi_param SCRIPT_FILENAME /var/www/shop.php;
                    fastcgi_pass unix:/run/php/php8.2-fpm.sock;
                }
            }
            END
            printf '[Service]\\nType=oneshot\\nExecStart=du -s /var/www\\n' >/etc/systemd/system/tidy.service
            printf '[Timer]\\nOnCalendar=*:0/5\\n' >/etc/systemd/system/tidy.timer
            systemctl restart redis-server php8.2-fpm nginx postgresql tidy.timer
            cd /; runuser -u postgres -- psql -c "CREATE ROLE shop LOGIN PASSWORD 'shop'" -c 'CREATE DATABASE shop OWNER shop'
            pgbench -q -i -s 4 %1$s
            systemd-run --unit orders pgbench -R 1 -T 99000 %1$s
            curl -fsS http://127.0.0.1:8080/
            systemd-run --unit visitors curl -s --rate 5/s 'http://127.0.0.1:8080/?[1-99000]'
            """.formatted(DATABASE);

    /** Prints the CPU nanoseconds of the daemon's session, and those of the whole server, while 32 clients keep it busy. */
    private static final String BUSY_DATABASE = """
            session=$(pgrep -f '^postgres: .* gossamer postgres ')
            own() { cut -d ' ' -f 1 /proc/$session/schedstat; }
            all() { awk '$1 == "usage_usec" {print $2 "000"}' /sys/fs/cgroup/unified/system.slice/system-postgresql.slice/cpu.stat; }
            own=$(own) all=$(all)
            pgbench -S -c 32 -T 60 %s >/dev/null 2>&1
            echo $(($(own) - own)) $(($(all) - all))
            """.formatted(DATABASE);

    private final Figures figures = new Figures("working-host");
    private final Map<String, UnitUsage> usage = new LinkedHashMap<>();

    private WorkingHostBench() {}

    public static boolean run(Call call) throws Exception {
        Path checkout = Path.of("").toAbsolutePath();
        String given = call.options().get("against");
        Path releasedDeb = given != null
                ? Path.of(given)
                : Packages.releasedDeb(
                        checkout,
                        "349229be",
                        Releases.launcher("0.7.0").resolve("../..").normalize());
        Path currentDeb = Packages.DEB.in(checkout);
        Duration period = Duration.ofMinutes(call.number("minutes", 10));
        Duration age = Duration.ofMinutes(call.number("aged", 60));
        Path work = Files.createTempDirectory("gossamer-working-host");
        try (SystemdHost current = SystemdHost.create(checkout, work.resolve("current"));
                SystemdHost connected = SystemdHost.create(checkout, work.resolve("connected"));
                SystemdHost released = SystemdHost.create(checkout, work.resolve("released"));
                SystemdHost netdata = SystemdHost.create(checkout, work.resolve("netdata"))) {
            netdata.download(INSTALL + "netdata");
            for (SystemdHost host : List.of(current, connected, released, netdata)) {
                serveSite(host);
            }
            WorkingHostBench bench = new WorkingHostBench();
            bench.install(current, currentDeb);
            bench.install(connected, currentDeb);
            bench.install(released, releasedDeb);
            netdata.sh(INSTALL + "netdata; systemctl is-active netdata");
            bench.usage.put("netdata", new UnitUsage(netdata, "netdata.service"));
            bench.start(connected);
            asUser(connected, "gossamer status --wait || true; gossamer databases connect --yes");
            bench.start(released);
            bench.start(current);
            long beganNanos = System.nanoTime();
            bench.measure("new", period);
            bench.timeCommands("new", current, released);
            if (age.compareTo(period) > 0) {
                Thread.sleep(age.minusNanos(System.nanoTime() - beganNanos));
                for (UnitUsage each : bench.usage.values()) {
                    each.endPeriod();
                }
                bench.measure("aged", period);
                bench.timeCommands("aged", current, released);
            }
            bench.loadDatabase(connected);
            return bench.figures.end();
        }
    }

    private static void serveSite(SystemdHost host) throws IOException {
        host.download(INSTALL + SERVERS);
        host.control("up");
        host.removeJava();
        host.sh(INSTALL + SERVERS + "\n" + SITE);
    }

    private static String name(SystemdHost host) {
        return host.directory().getFileName().toString();
    }

    /** Unlike {@link SystemdHost#sh}, it leaves the class archives on. */
    private static String asUser(SystemdHost host, String script) throws IOException {
        return host.control("exec", "env", "HOME=/root", "bash", "-ec", script);
    }

    private void install(SystemdHost host, Path deb) throws IOException {
        Files.copy(deb, host.file("/gossamer.deb"));
        asUser(host, INSTALL + "/gossamer.deb");
    }

    private void start(SystemdHost host) throws IOException {
        usage.put(name(host), new UnitUsage(host, "gossamer*.service"));
        asUser(host, "gossamer init --service");
    }

    private void measure(String period, Duration length) throws IOException, InterruptedException {
        for (long left = length.dividedBy(SAMPLE); left > 0; left--) {
            Thread.sleep(SAMPLE);
            for (UnitUsage each : usage.values()) {
                each.sample();
            }
        }
        Map<String, UnitUsage.Period> used = new LinkedHashMap<>();
        for (Map.Entry<String, UnitUsage> each : usage.entrySet()) {
            used.put(each.getKey(), each.getValue().endPeriod());
        }
        used.forEach((host, own) -> {
            figures.put(period + "_" + host + "_mb", own.megabytes().getAverage());
            figures.put(period + "_" + host + "_peak_mb", own.megabytes().getMax());
            figures.put(period + "_" + host + "_core_percent", own.corePercent());
        });
        UnitUsage.Period ours = Objects.requireNonNull(used.get("current"));
        UnitUsage.Period theirs = Objects.requireNonNull(used.get("released"));
        figures.atMost(
                period + "_memory_ratio",
                ours.megabytes().getAverage() / theirs.megabytes().getAverage(),
                0.6);
        figures.atMost(period + "_cpu_ratio", ours.corePercent() / theirs.corePercent(), 0.5);
        UnitUsage.Period connected = Objects.requireNonNull(used.get("connected"));
        figures.put(
                period + "_database_added_mb",
                connected.megabytes().getAverage() - ours.megabytes().getAverage());
        figures.put(period + "_database_added_core_percent", connected.corePercent() - ours.corePercent());
    }

    private void loadDatabase(SystemdHost host) throws IOException {
        String[] nanos = host.sh(BUSY_DATABASE).split(" ", -1);
        figures.atMost("busy_database_percent", 100 * Double.parseDouble(nanos[0]) / Double.parseDouble(nanos[1]), 1);
    }

    private void timeCommands(String period, SystemdHost current, SystemdHost released) throws IOException {
        double ours = 0;
        double theirs = 0;
        for (String command : COMMANDS) {
            ours += figures.put(period + "_current_" + command + "_seconds", medianSeconds(current, command));
            theirs += figures.put(period + "_released_" + command + "_seconds", medianSeconds(released, command));
        }
        figures.atMost(period + "_command_ratio", ours / theirs, 1 / 3.0);
        for (SystemdHost host : List.of(current, released)) {
            String disk = host.sh("du -smcD /usr/lib/gossamer /var/cache/gossamer /root/.cache | tail -n 1");
            figures.put(
                    period + "_" + name(host) + "_program_disk_mb",
                    Double.parseDouble(disk.replaceAll("(?s).*?(\\d+)\\s+total", "$1")));
        }
    }

    /** A command exits with 1 if it shows trouble. */
    private static double medianSeconds(SystemdHost host, String command) throws IOException {
        String script =
                "TIMEFORMAT=%%R; for _ in $(seq %d); do time { gossamer %s >/dev/null 2>&1 || [ $? = 1 ]; }; done";
        return Stream.of(asUser(host, script.formatted(RUNS, command)).split("\n", -1))
                .mapToDouble(Double::parseDouble)
                .sorted()
                .toArray()[RUNS / 2];
    }
}
