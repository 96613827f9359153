package io.gossamer.bench.release;

import io.gossamer.bench.release.ResultStore.Stored;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Measures parts on the store's commit, and publishes the figures once every part has a result. */
final class ReleaseRun {
    private static final int CHANGES_SHOWN_MAX = 10;

    private final List<Part> parts;
    private final List<Part> pieces;
    private final WorkTree tree;
    private final ResultStore store;
    private final Machine machine;
    private final Optional<Path> faults;
    private final PrintStream out;

    ReleaseRun(
            List<Part> parts,
            WorkTree tree,
            ResultStore store,
            Machine machine,
            Optional<Path> faults,
            PrintStream out) {
        this.parts = parts;
        this.pieces = Part.splitAll(parts);
        this.tree = tree;
        this.store = store;
        this.machine = machine;
        this.faults = faults;
        this.out = out;
    }

    /**
     * Runs the chosen parts that have no result yet, or all of them with {@code again}. The shortest run first, so that a fault shows early. A crash
     * does not stop the other parts.
     *
     * @return false if a part crashed; a missed target is a result
     * @throws Refusal if the work tree has changes, the machine is busy or lacks something, or another run is in progress
     */
    boolean measure(List<Part> chosen, boolean again) throws IOException, InterruptedException {
        Files.createDirectories(store.directory());
        try (FileChannel file = FileChannel.open(
                        store.state().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = file.tryLock()) {
            if (lock == null) {
                throw new Refusal("Another release run is using " + store.state() + ". Wait until it has ended.");
            }
            List<Part> skipped = new ArrayList<>();
            List<Part> due = new ArrayList<>();
            for (Part part : Part.splitAll(chosen)) {
                if (!again && store.latest(part).isPresent()) {
                    out.println(part.name() + " is already measured. To repeat it, use --only " + part.name()
                            + " --again.");
                } else if (part.needsFaults() && faults.isEmpty()) {
                    out.println(part.name() + " is skipped, because it needs the labelled data. Give --faults DIR.");
                    skipped.add(part);
                } else {
                    due.add(part);
                }
            }
            requireNeeds(due);
            boolean allFinished = true;
            due.sort(Comparator.comparing(Part::usual));
            for (int i = 0; i < due.size(); i++) {
                boolean isPatient = i > 0 && !store.isTrial();
                allFinished &= measure(due.get(i), isPatient ? Machine.PATIENCE_WINDOWS : Machine.SETTLE_WINDOWS);
            }
            finish(skipped);
            return allFinished;
        }
    }

    void list() throws IOException {
        out.println("Results of commit " + store.commit() + " are in " + store.directory() + "\n");
        out.printf("%-20s %7s  %s%n", "PART", "MINUTES", "STATE");
        for (Part part : pieces) {
            out.printf("%-20s %7d  %s%n", part.name(), part.usual().toMinutes(), state(part));
        }
        long minutes =
                pending().stream().mapToLong(part -> part.usual().toMinutes()).sum();
        out.println("\nThe parts that are not measured take about " + minutes + " minutes on two cores.");
    }

    /** Writes the figures into the manual and the README. A part that was not repeated keeps its last result. */
    void publish() throws IOException {
        if (store.isTrial()) {
            throw new Refusal("The results of a trial are never published.");
        }
        boolean hasResults = false;
        for (Part part : parts) {
            hasResults |= !store.published(part).isEmpty();
        }
        if (!hasResults) {
            throw new Refusal("No part was measured on commit " + store.commit() + "; see --list.");
        }
        out.println("Wrote " + Files.writeString(tree.page(FiguresPage.FILE), FiguresPage.render(parts, store)));
        Path readme = tree.top().resolve(Headlines.FILE);
        out.println("Wrote " + Files.writeString(readme, Headlines.replaceIn(Files.readString(readme), parts, store)));
    }

    private boolean measure(Part part, int windowsMax) throws IOException, InterruptedException {
        requireCleanTree();
        double otherCores = machine.otherCores(windowsMax);
        if (otherCores > Machine.OTHER_CORES_MAX && !store.isTrial()) {
            throw new Refusal(String.format(
                    Locale.ROOT,
                    "The machine is busy: other programs use %.2f cores, and the limit is %.1f. Stop them and run this"
                            + " again to continue with %s, or use --trial for figures that are not published.",
                    otherCores,
                    Machine.OTHER_CORES_MAX,
                    part.name()));
        }
        Path attempt = store.newAttempt(part);
        out.println("Running " + part.name() + ", which takes about "
                + part.usual().toMinutes() + " min. Its output is in " + attempt);
        try {
            PartResult result = run(part, attempt, otherCores);
            if (!store.isTrial() && !tree.isStillAt(store.commit())) {
                throw new Refusal(
                        "The work tree changed while " + part.name() + " ran, so its result is not recorded.");
            }
            store.save(part, attempt, result);
            out.println("\n" + FiguresPage.table(part, List.of(result.figures())) + "\n");
            out.println(part.name() + ": " + state(part));
            return true;
        } catch (PartProcess.Crash crash) {
            out.println(part.name() + " is not recorded, because " + crash.getMessage() + ". See "
                    + attempt.resolve(PartProcess.STDERR));
            return false;
        }
    }

    private PartResult run(Part part, Path attempt, double otherCoresBefore)
            throws IOException, InterruptedException, PartProcess.Crash {
        String version = tree.version();
        String startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        long startNanos = System.nanoTime();
        PartProcess.Finished finished = PartProcess.run(
                part.commandLine(attempt, faults), tree.top(), attempt, part.timeLimit(), machine.clock());
        long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        PartResult.Load load = new PartResult.Load(
                otherCoresBefore,
                machine.otherCores(Machine.SETTLE_WINDOWS),
                finished.stolenShare(),
                finished.stolenShareInWorstMinute());
        return new PartResult(
                store.commit(),
                version,
                part.command(),
                startedAt,
                seconds,
                machine.description(),
                load,
                finished.exitCode(),
                finished.figures());
    }

    private void finish(List<Part> skipped) throws IOException {
        List<Part> pending = pending();
        if (pending.size() == pieces.size()) {
            return;
        }
        Path draft = Files.writeString(store.directory().resolve(FiguresPage.FILE), FiguresPage.render(parts, store));
        if (store.isTrial()) {
            out.println("The figures of this trial are in " + draft);
        } else if (skipped.containsAll(pending)) {
            publish();
        } else {
            out.println("The figures so far are in " + draft + ". Still to run: "
                    + String.join(", ", pending.stream().map(Part::name).toList()));
        }
    }

    private void requireCleanTree() throws IOException {
        if (store.isTrial()) {
            return;
        }
        if (!tree.commit("HEAD").equals(store.commit())) {
            throw new Refusal("The checkout is no longer at commit " + store.commit() + ", on which this run began.");
        }
        List<String> changes = tree.changes();
        if (!changes.isEmpty()) {
            throw new Refusal("The work tree has changes, so the figures would belong to no commit. Commit or remove"
                    + " them, or use --trial.\n"
                    + String.join("\n", changes.subList(0, Math.min(changes.size(), CHANGES_SHOWN_MAX))));
        }
    }

    /** Checks all parts first, so that a run of hours does not fail near its end. */
    private static void requireNeeds(List<Part> due) {
        List<String> lacking = due.stream()
                .filter(part -> !part.missing().isEmpty())
                .map(part -> part.name() + " needs " + String.join(" and ", part.missing()))
                .toList();
        if (!lacking.isEmpty()) {
            throw new Refusal(
                    String.join("; ", lacking) + ". Provide what is missing, or choose other parts with --only.");
        }
    }

    private List<Part> pending() throws IOException {
        List<Part> pending = new ArrayList<>();
        for (Part part : pieces) {
            if (store.latest(part).isEmpty()) {
                pending.add(part);
            }
        }
        return pending;
    }

    private String state(Part part) throws IOException {
        Optional<Stored> stored = store.latest(part);
        if (stored.isEmpty()) {
            List<String> needs = new ArrayList<>(part.missing());
            if (part.needsFaults() && faults.isEmpty()) {
                needs.add("--faults DIR");
            }
            return store.latestOrKept(part)
                            .map(kept -> "last measured at commit " + kept.shortCommit())
                            .orElse("not measured")
                    + (needs.isEmpty() ? "" : "; needs " + String.join(" and ", needs));
        }
        PartResult result = stored.get().result();
        long misses = part.misses(List.of(result.figures()));
        return "measured on " + result.date() + " at commit " + stored.get().shortCommit() + " in " + result.seconds()
                + " s"
                + (misses == 0 ? "" : "; targets missed: " + misses)
                + (misses == 0 && result.exitCode() != 0 ? "; its output reports a miss" : "")
                + result.disturbance().map(why -> "; disturbed: " + why).orElse("");
    }
}
