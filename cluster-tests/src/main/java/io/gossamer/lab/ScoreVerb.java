package io.gossamer.lab;

import io.gossamer.lab.script.Scenario;
import io.gossamer.lab.verdict.Result;
import io.gossamer.lab.verdict.ScoreTotals;
import io.gossamer.lab.verdict.Scoreboard;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code lab score}: every scenario but the large ones, and the table of it. Scenarios that need the same lab use one after the
 * other, as a mesh goes through troubles in its life; what one leaves behind fails the next, and should.
 */
@Command(
        name = "score",
        description = "Run all scenarios and write docs/reference/scoreboard.md.",
        mixinStandardHelpOptions = true)
final class ScoreVerb implements Callable<Integer> {
    /** New daemons go on compiling for a while after the mesh is whole. */
    private static final long WARM_UP_MILLIS = 10_000;

    @Parameters(
            paramLabel = "NAME",
            arity = "0..*",
            description = "Run only these scenarios, and print their table instead.")
    private List<String> names = List.of();

    @Option(
            names = "--jobs",
            defaultValue = "1",
            description = "Number of labs to run in parallel. Default: ${DEFAULT-VALUE}.")
    private int jobs;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Where a run of all scenarios writes its page. Default: docs/reference/scoreboard.md.")
    private Path output = LabMain.checkout().resolve("docs/reference/scoreboard.md");

    @Mixin
    private Quality quality = new Quality();

    private final List<Result> results = new ArrayList<>();
    private final List<String> broken = new ArrayList<>();
    private final Phases phases = new Phases();
    private double busiest;

    @Override
    public Integer call() throws Exception {
        List<Scenarios.Source> sources = chosen();
        if (!LabMain.isPossible()) {
            return LabMain.IMPOSSIBLE;
        }
        ScenarioQueue waiting = new ScenarioQueue(sources);
        List<Thread> threads = new ArrayList<>();
        for (int job = 1; job <= jobs; job++) {
            String prefix = jobs == 1 ? "" : "[" + job + "] ";
            Thread thread = new Thread(() -> work(waiting, prefix), "lab-score-" + job);
            thread.start();
            threads.add(thread);
        }
        for (Thread thread : threads) {
            thread.join();
        }
        String page = Scoreboard.page(results, conditions(waiting.repeated()));
        if (names.isEmpty()) {
            Path file = Files.writeString(output, page);
            System.out.println("Wrote " + file);
        } else {
            // The published score is always that of one whole run.
            System.out.print(page);
        }
        broken.forEach(System.err::println);
        System.out.println(
                ScoreTotals.of(results, sources.size(), waiting.repeated().size()));
        // That the table has misses is what it is for: only what could not be run at all is a failure.
        return broken.isEmpty() ? LabMain.RIGHT : LabMain.WRONG;
    }

    private List<Scenarios.Source> chosen() throws IOException {
        if (names.isEmpty()) {
            return Scenarios.in(LabMain.scenarios()).stream()
                    .filter(source -> source.scenario().extent() != Scenario.Extent.LARGE)
                    .toList();
        }
        List<Scenarios.Source> sources = new ArrayList<>();
        for (String name : names) {
            sources.add(Scenarios.find(name, LabMain.scenarios()));
        }
        return sources;
    }

    private void work(ScenarioQueue waiting, String prefix) {
        for (Optional<Scenarios.Source> first = waiting.forNewLab(); first.isPresent(); first = waiting.forNewLab()) {
            runInOneLab(first.get(), waiting, new Narrator(System.out, prefix));
        }
    }

    /** Runs scenarios of the first one's shape until none is left. A lab that breaks, or that overload has upset, is thrown away. */
    private void runInOneLab(Scenarios.Source first, ScenarioQueue waiting, Narrator narrator) {
        Scenario.Shape shape = first.scenario().shape();
        Scenarios.Source current = first;
        try (Lab lab = new Lab(LabMain.launcher(), shape)) {
            start(lab);
            Runner runner = new Runner(lab, narrator, quality.bounds(), Optional.of(LabMain.logs()));
            for (Optional<Scenarios.Source> next = Optional.of(first); next.isPresent(); next = waiting.next(shape)) {
                current = next.get();
                Result result = run(runner, current);
                if (!result.isVoid() || !waiting.repeat(current)) {
                    add(result);
                }
                if (result.isVoid() && !result.problems().isEmpty()) {
                    return;
                }
            }
        } catch (Exception failed) {
            fail(current.name() + " could not be run: " + failed.getMessage());
        }
    }

    private void start(Lab lab) throws IOException, InterruptedException {
        try {
            phases.beginStart();
            lab.start();
            Thread.sleep(WARM_UP_MILLIS);
        } finally {
            phases.endStart();
        }
    }

    private Result run(Runner runner, Scenarios.Source source) throws Exception {
        phases.beginScenario();
        try {
            return runner.run(source.name(), source.text());
        } finally {
            phases.endScenario();
        }
    }

    private synchronized void add(Result result) {
        results.add(result);
        busiest = Math.max(busiest, load());
    }

    private synchronized void fail(String what) {
        broken.add(what);
        System.err.println(what);
    }

    private static double load() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }

    private String conditions(List<String> repeated) {
        int cores = Runtime.getRuntime().availableProcessors();
        double late = results.stream()
                        .mapToLong(result -> result.busy().lateP99Nanos())
                        .max()
                        .orElse(0)
                / 1e6;
        return ("%d scenarios, %d at a time on %d cores, load average up to %.0f; the switch was late by up to %.2f ms at"
                        + " the 99th percentile, and a run is void above %.1f ms.%s%s")
                .formatted(
                        results.size(),
                        jobs,
                        cores,
                        busiest,
                        late,
                        quality.bounds().lateP99Nanos() / 1e6,
                        repeated.isEmpty() ? "" : " Void and run a second time: " + String.join(", ", repeated) + ".",
                        broken.isEmpty() ? "" : " Could not be run: " + broken.size() + ".");
    }
}
