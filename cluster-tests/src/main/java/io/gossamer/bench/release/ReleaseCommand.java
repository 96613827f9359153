package io.gossamer.bench.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code cluster-tests/bench release}. */
@Command(
        name = "cluster-tests/bench release",
        description = {
            "Run the headline benchmarks on this commit, and write docs/reference/figures.md and the README's figures.",
            "Run it again to continue with the parts that have no result for their sources yet. Paths are relative to the top of the checkout."
        },
        sortOptions = false,
        footer = {
            "",
            "Exit codes: 0 measured, even if targets were missed; 1 a part crashed; 2 invalid usage; 3 refused."
        })
public final class ReleaseCommand implements Callable<Integer> {
    private static final int MEASURED = 0;
    private static final int CRASHED = 1;
    private static final int USAGE = 2;
    private static final int REFUSED = 3;

    @Option(names = "--list", description = "List the parts with their usual duration and their state.")
    private boolean list;

    @Option(names = "--only", split = ",", paramLabel = "PART", description = "Run only these parts or pieces.")
    private List<String> only = List.of();

    @Option(names = "--again", description = "Repeat the parts of --only. The last result counts.")
    private boolean again;

    @Option(
            names = "--faults",
            paramLabel = "DIR",
            description = "The labelled data for root-cause, which is skipped without it.")
    private @Nullable Path faults;

    @Option(
            names = "--trial",
            description =
                    "Accept a busy machine and uncommitted changes. The results are kept apart, and never published.")
    private boolean trial;

    @Option(names = "--publish", description = "Write the page from the results so far, and run nothing.")
    private boolean publish;

    @Option(
            names = "--commit",
            paramLabel = "COMMIT",
            description = "With --list or --publish, use the results of another commit.")
    private @Nullable String commit;

    @Option(
            names = "--state",
            paramLabel = "DIR",
            description = "Where results and raw output are kept (default: ~/.local/state/gossamer-bench).")
    private Path state = Path.of(
            System.getenv().getOrDefault("XDG_STATE_HOME", System.getProperty("user.home") + "/.local/state"),
            "gossamer-bench");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private final WorkTree tree;

    private ReleaseCommand(Path checkout) {
        tree = new WorkTree(checkout);
    }

    /** Returns the exit code. */
    public static int run(Path checkout, List<String> arguments) {
        return new CommandLine(new ReleaseCommand(checkout.toAbsolutePath().normalize()))
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    System.err.println("release: " + failure.getMessage());
                    if (failure instanceof Refusal) {
                        return REFUSED;
                    }
                    return failure instanceof IllegalArgumentException ? USAGE : CRASHED;
                })
                .execute(arguments.toArray(String[]::new));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path results = tree.top().resolve(state).normalize();
        Optional<Path> data = Optional.ofNullable(faults).map(tree.top()::resolve);
        validate(results, data);
        List<Part> parts = Parts.all();
        List<Part> chosen = only.isEmpty()
                ? parts
                : only.stream().distinct().map(name -> find(parts, name)).toList();
        ResultStore store = new ResultStore(tree, results, tree.commit(commit == null ? "HEAD" : commit), trial);
        ReleaseRun run = new ReleaseRun(parts, tree, store, Machine.local(), data, System.out);
        if (list) {
            run.list();
        } else if (publish) {
            run.publish();
        } else if (!run.measure(chosen, again)) {
            return CRASHED;
        }
        return MEASURED;
    }

    private void validate(Path results, Optional<Path> data) {
        require(!(list && publish), "give either --list or --publish");
        require(only.isEmpty() || !(list || publish), "--list and --publish cover all parts, so they take no --only");
        require(!again || !only.isEmpty(), "--again needs --only PART");
        require(commit == null || list || publish, "--commit needs --list or --publish; a run measures the checkout");
        require(
                !results.startsWith(tree.top()),
                "--state must be outside the checkout, so that it survives a clean build");
        require(data.map(Files::isDirectory).orElse(true), "--faults: " + faults + " is not a directory");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    private static Part find(List<Part> parts, String name) {
        return Stream.concat(parts.stream(), Part.splitAll(parts).stream())
                .filter(part -> part.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no part is named '" + name + "'; see --list"));
    }
}
