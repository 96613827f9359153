package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.platform.Packages;
import io.gossamer.cluster.platform.SystemdHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * {@code install [--seconds S]}: the peak memory of all of Gossamer's processes while root installs the .deb, starts the service and
 * runs some commands, and for ten minutes from the start. Needs root.
 */
@NullMarked
public final class InstallBench {
    private static final long SAMPLE_MILLIS = 100;
    private static final String SESSION = """
            unset GOSSAMER_CDS
            export HOME=/root
            apt-get install -y /*.deb
            gossamer init --service
            gossamer status --wait || [ $? = 1 ]
            for command in members programs alerts services logs status; do gossamer $command || [ $? = 1 ]; done
            systemctl is-active gossamer
            systemctl is-active gossamer-calls
            """;

    private double allMegabytes;
    private double besideCommandMegabytes;
    private double lastMegabytes;
    private int javaProcesses;

    private InstallBench() {}

    public static boolean run(Call call) throws Exception {
        Path directory = Files.createTempDirectory("gossamer-bench");
        try (SystemdHost host = SystemdHost.create(Path.of("").toAbsolutePath(), directory.resolve("web-1"))) {
            Packages.DEB.copyTo(host);
            host.control("up");
            return new InstallBench().measure(host, call.number("seconds", 600));
        } finally {
            DaemonProcess.deleteTree(directory);
        }
    }

    private boolean measure(SystemdHost host, int seconds) throws Exception {
        ProcessHandle systemd = ProcessHandle.of(Long.parseLong(
                        Files.readString(host.directory().resolve("pid")).strip()))
                .orElseThrow();
        // The commands do not descend from systemd, so the host's own /proc lists the processes.
        Path proc = Path.of("/proc/" + systemd.pid() + "/root/proc");
        FutureTask<String> session = new FutureTask<>(() -> host.sh(SESSION));
        long began = System.nanoTime();
        new Thread(session, "session").start();
        while (!session.isDone() || System.nanoTime() - began < TimeUnit.SECONDS.toNanos(seconds)) {
            sample(proc);
            if (session.isDone()) {
                session.get();
            }
            Thread.sleep(SAMPLE_MILLIS);
        }
        session.get();
        Figures figures = new Figures("install");
        figures.put("seconds", (System.nanoTime() - began) / 1e9);
        figures.atMost("peak_beside_one_command_megabytes", besideCommandMegabytes, 400);
        figures.put("peak_megabytes", allMegabytes);
        figures.put("final_megabytes", lastMegabytes);
        figures.put("most_java_processes", javaProcesses);
        return figures.end();
    }

    private void sample(Path proc) throws IOException {
        double all = 0;
        double command = 0;
        int javas = 0;
        try (var processes = Files.newDirectoryStream(proc, "[0-9]*")) {
            for (Path process : processes) {
                String words = read(process.resolve("cmdline")).replace('\0', ' ');
                // A child that Java has begun to spawn shares its parent's memory and words, but has only one thread.
                List<String> status = read(process.resolve("status")).lines().toList();
                boolean isJava = words.startsWith("/usr/lib/gossamer/runtime/bin/java ");
                if (isJava ? number(status, "Threads:") < 2 : !isOurs(process, words)) {
                    continue;
                }
                double megabytes = number(status, "VmRSS:") * 1024 / 1e6;
                all += megabytes;
                javas += isJava ? 1 : 0;
                if (words.matches(".* io.gossamer.cli.Main (?!agent |train).*")) {
                    command = Math.max(command, megabytes);
                }
            }
        }
        allMegabytes = Math.max(allMegabytes, all);
        besideCommandMegabytes = Math.max(besideCommandMegabytes, all - command);
        lastMegabytes = all;
        javaProcesses = Math.max(javaProcesses, javas);
    }

    /** The start script, and what the services run, such as journalctl. */
    private static boolean isOurs(Path process, String words) {
        return words.matches("/bin/sh \\S*/gossamer .*")
                || read(process.resolve("cgroup")).contains("/system.slice/gossamer");
    }

    private static long number(List<String> status, String field) {
        return status.stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }
}
