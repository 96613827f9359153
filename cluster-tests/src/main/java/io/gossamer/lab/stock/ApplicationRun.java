package io.gossamer.lab.stock;

import io.gossamer.text.Escape;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;

/** Starts one application with its hosts and mesh, and runs its scenarios in turn. The steps themselves are shell scripts. */
final class ApplicationRun {
    private static final int STEP_MINUTES_MAX = 15;

    /** Beyond this share of processor time taken by a hypervisor, healthy requests become slow too. */
    private static final int STOLEN_PERCENT_MAX = 10;

    /** A first page is usually sent by then. */
    private static final long BRIEFING_MILLIS = 45_000;

    private final String application;
    private final StockLab.Settings settings;
    private final Path state;
    private final Recording recording;
    private final Path logs;
    private final Progress progress;
    private final String network;
    private final Map<String, String> hosts = new TreeMap<>();
    private final List<Truth.Scenario> done = new CopyOnWriteArrayList<>();
    private long startMs;

    /** The name is that of the recording, and differs between copies of an application. */
    ApplicationRun(String application, String name, StockLab.Settings settings, Path state) {
        this.application = application;
        this.settings = settings;
        this.state = state;
        recording = new Recording(settings.output().resolve(name));
        logs = recording.directory().resolve("logs");
        progress = new Progress(System.out, name);
        network = "10.77." + (1 + OutageScenario.APPLICATIONS.indexOf(application));
    }

    /**
     * Notes a failure in the recording instead of throwing it.
     *
     * @param started holds back the warm-up until every application is up, because starting takes all the processors
     */
    @SuppressWarnings("try")
    void run(List<OutageScenario> scenarios, Phaser started) throws IOException {
        Files.createDirectories(logs);
        try (Recorder recorder = new Recorder(recording, progress);
                AutoCloseable unused = () -> step("remove_hosts");
                LoadGenerator load = new LoadGenerator(state.resolve("load"), recording.requests(), progress)) {
            start(recorder);
            started.arriveAndAwaitAdvance();
            step("start_load");
            load.start(state.resolve("ca.jks"));
            startMs = System.currentTimeMillis();
            recording.write(new Truth(application, hosts, startMs, done));
            progress.say("Warming up for " + settings.warmUp().toSeconds() + " s");
            // The first requests to a cold application do time out. A user adds a target to a site that is serving.
            sleepUntil(startMs + settings.warmUp().toMillis() / 4);
            step("add_target");
            sleepUntil(startMs + settings.warmUp().toMillis());
            Site.playAll(scenarios, settings.together(), (scenario, site) -> play(scenario, site, recorder));
        } catch (Exception failure) {
            problem("stopped early: " + (failure instanceof StepFailure ? failure.getMessage() : failure));
        } finally {
            started.arriveAndDeregister();
        }
    }

    private void start(Recorder recorder) throws Exception {
        Files.createDirectories(state);
        Files.write(
                state.resolve("settings"),
                List.of(
                        "application=" + application,
                        "logs=" + logs,
                        "together=" + settings.together(),
                        "rehearsal=" + settings.rehearsal(),
                        "tools=" + settings.tools(),
                        "gossamer=" + settings.distribution().resolve("bin/gossamer"),
                        "java_home=" + System.getProperty("java.home"),
                        "network=" + network,
                        "webhook=http://" + network + ".1:" + Recorder.WEBHOOK_PORT + "/alerts"));
        progress.say("Starting the mesh");
        step("create_hosts");
        recorder.startWebhook(network + ".1");
        for (String line : Files.readAllLines(state.resolve("nodes"))) {
            String[] fields = line.split(" ", -1);
            hosts.put(fields[0], fields[1]);
            if (fields.length > 2) {
                recorder.startProxy(fields[0], Long.parseLong(fields[2]));
            }
            recorder.follow(fields[0], state.resolve("mesh/" + fields[0] + ".evidence"));
        }
        step("start_mesh");
        progress.say("Starting the application");
        step("start_application");
    }

    private void play(OutageScenario scenario, Site site, Recorder recorder)
            throws IOException, InterruptedException, StepFailure {
        progress.say(scenario.name() + ": " + scenario.title());
        Path mark = state.resolve("mark" + site.name());
        Files.deleteIfExists(mark);
        long onMs = System.currentTimeMillis();
        boolean valid = true;
        ProcessorTime before = ProcessorTime.read();
        try {
            step(site.script(scenario.inject()));
            if (Files.exists(mark)) {
                onMs = Long.parseLong(Files.readString(mark).strip());
            }
            writeTruth(site.place(scenario.truth(onMs, 0, 0)));
            long endMs = onMs
                    + Math.min(scenario.seconds() * 1000L, settings.faultMax().toMillis());
            sleepUntil(Math.min(onMs + BRIEFING_MILLIS, endMs));
            step("diagnose " + Escape.shell(scenario.name()) + " || true");
            sleepUntil(endMs);
            step(site.script(scenario.verify()));
        } catch (StepFailure failure) {
            problem(scenario.name() + " is not scored: " + failure.getMessage());
            valid = false;
        }
        step(site.script("end_background"));
        step(site.script(scenario.heal()));
        long offMs = System.currentTimeMillis();
        writeTruth(site.place(scenario.truth(onMs, offMs, 0)));
        progress.say("  healed; "
                + RequestLog.read(recording.requests()).of(site.name()).describe(onMs, offMs));
        sleepUntil(offMs
                + Math.min(
                        settings.recoveryMin().toMillis(),
                        settings.recoveryMax().toMillis()));
        while (recorder.isAnyAlertFiring()
                && System.currentTimeMillis() < offMs + settings.recoveryMax().toMillis()) {
            Thread.sleep(500);
        }
        long stolenPercent = ProcessorTime.read().stolenPercentSince(before);
        if (stolenPercent > STOLEN_PERCENT_MAX) {
            problem(scenario.name() + " was disturbed: the hypervisor took " + stolenPercent
                    + "% of the processor time");
        }
        if (valid) {
            done.add(site.place(scenario.truth(onMs, offMs, System.currentTimeMillis())));
        }
        writeTruth();
    }

    private synchronized void writeTruth(Truth.Scenario... current) throws IOException {
        List<Truth.Scenario> all = new ArrayList<>(done);
        all.addAll(List.of(current));
        all.sort(Comparator.comparingLong(Truth.Scenario::onMs));
        recording.write(new Truth(application, hosts, startMs, all));
    }

    private void step(String script) throws IOException, InterruptedException, StepFailure {
        if (script.isEmpty()) {
            return;
        }
        Path log = logs.resolve("steps.log");
        Files.writeString(log, "$ " + script + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        ProcessBuilder builder = new ProcessBuilder(
                        settings.stock().resolve("lab").toString(), state.toString(), script)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin");
        builder.environment().put("LANG", "C.UTF-8");
        Process process = builder.start();
        String name = "'" + script.lines().findFirst().orElse("") + "'";
        if (!process.waitFor(STEP_MINUTES_MAX, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new StepFailure("the step " + name + " took over " + STEP_MINUTES_MAX + " minutes");
        }
        if (process.exitValue() != 0) {
            throw new StepFailure("the step " + name + " exited with " + process.exitValue() + "; see "
                    + settings.output().relativize(log));
        }
    }

    private void problem(String text) throws IOException {
        progress.say(text);
        Files.writeString(recording.problems(), text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static void sleepUntil(long atMs) throws InterruptedException {
        Thread.sleep(Math.max(0, atMs - System.currentTimeMillis()));
    }

    /** The machine's counters, in ticks. */
    private record ProcessorTime(long total, long stolen) {
        static ProcessorTime read() throws IOException {
            // The first eight columns add up to all the time, and the last of them is steal.
            long[] ticks = Arrays.stream(
                            Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +", -1), 1, 9)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new ProcessorTime(Arrays.stream(ticks).sum(), ticks[7]);
        }

        long stolenPercentSince(ProcessorTime earlier) {
            return 100 * (stolen - earlier.stolen) / Math.max(1, total - earlier.total);
        }
    }

    private static final class StepFailure extends Exception {
        private static final long serialVersionUID = 1;

        StepFailure(String message) {
            super(message);
        }
    }
}
