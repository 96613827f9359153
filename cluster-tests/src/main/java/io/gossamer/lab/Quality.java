package io.gossamer.lab;

import io.gossamer.lab.verdict.Result;
import picocli.CommandLine.Option;

/** How good a run must be to count: options that several verbs share. */
final class Quality {
    @Option(
            names = "--late-max",
            paramLabel = "MS",
            defaultValue = "1",
            description = "Void a run if the switch's p99 forwarding lag exceeds this. Default: ${DEFAULT-VALUE}.")
    private double lateMillisMax;

    @Option(
            names = "--starved-max",
            paramLabel = "PERCENT",
            defaultValue = "50",
            description =
                    "Void a run if daemon threads waited for a CPU for more than this share of five seconds. Default: ${DEFAULT-VALUE}.")
    private double starvedPercentMax;

    Result.Busy bounds() {
        return new Result.Busy(Math.round(lateMillisMax * 1e6), starvedPercentMax / 100);
    }
}
