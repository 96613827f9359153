package io.gossamer.lab;

import io.gossamer.lab.shop.CauseResult;
import io.gossamer.lab.shop.CauseScenario;
import io.gossamer.text.Durations;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lab causes [SCENARIO…]}. */
@NullMarked
@Command(
        name = "causes",
        description =
                "Break a shop of instrumented services, and check that each fault gives one page that names it within 90 s.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
final class CausesCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "SCENARIO",
            showDefaultValue = Visibility.NEVER,
            description =
                    "slow-database, bad-version, slow-replica, throttled-service, starved-host, slow-link, lossy-link,"
                            + " dead-host, two-faults or healthy. Default: all.")
    private List<String> names = List.of();

    @Option(names = "--baseline", paramLabel = "TIME", description = "Healthy traffic before each fault.")
    private String baseline = "3m";

    @Option(names = "--watch", paramLabel = "TIME", description = "How long a fault goes on after it was named.")
    private String watch = "2m";

    @Option(names = "--healthy", paramLabel = "TIME", description = "Length of the scenario without a fault.")
    private String healthy = "30m";

    /** Finds a constant by its name in lower case with hyphens. */
    static <T extends Enum<T>> T parse(T[] values, String name) {
        List<String> known = Stream.of(values)
                .map(value -> value.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
        if (!known.contains(name)) {
            throw new IllegalArgumentException("'" + name + "' is not one of " + String.join(", ", known));
        }
        return values[known.indexOf(name)];
    }

    @Override
    public Integer call() throws Exception {
        List<CauseScenario> scenarios = names.isEmpty()
                ? List.of(CauseScenario.values())
                : names.stream()
                        .map(name -> parse(CauseScenario.values(), name))
                        .toList();
        CauseRunner.Timing timing =
                new CauseRunner.Timing(Durations.parse(baseline), Durations.parse(watch), Durations.parse(healthy));
        if (!LabMain.isPossible()) {
            return LabMain.IMPOSSIBLE;
        }
        Narrator narrator = new Narrator(System.out, "");
        try (CauseRunner runner = new CauseRunner(LabMain.launcher(), narrator)) {
            List<CauseResult> results = runner.run(scenarios, timing);
            if (results.size() > 1) {
                narrator.note("");
                results.forEach(result -> narrator.note(result.toString()));
            }
            return results.stream().allMatch(result -> result.problems().isEmpty()) ? LabMain.RIGHT : LabMain.WRONG;
        }
    }
}
