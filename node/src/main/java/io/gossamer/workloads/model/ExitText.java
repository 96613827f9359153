package io.gossamer.workloads.model;

import io.gossamer.inventory.Phrases;
import java.util.List;
import java.util.Locale;

/** Says how a container ended, or which limit it has hit. */
public final class ExitText {
    private ExitText() {}

    /** Such as "OOMKilled at its 128 MiB limit". */
    public static String of(Pod pod, Container container) {
        Container.Run run = container.lastRun().orElseThrow();
        String how = switch (run.reason()) {
            case "OOMKilled" -> oomKilled(container.memoryLimit());
            case "StartError" -> "it cannot start: " + container.message().replaceFirst(".*container process: ", "");
            default -> "exit code " + run.exitCode();
        };
        return pod.containers().size() > 1 ? how + " (container " + container.name() + ")" : how;
    }

    public static String oomKilled(double limitBytes) {
        return limitBytes > 0
                ? "OOMKilled at its " + Phrases.bytes(limitBytes) + " limit"
                : "OOMKilled, without a memory limit";
    }

    /** Such as "throttled 71% of the time by its CPU limit of 100m". */
    public static String throttled(Pod pod, double ratio) {
        List<Double> limits = pod.containers().stream()
                .filter(each -> !each.init() && each.cpuLimit() > 0)
                .map(Container::cpuLimit)
                .distinct()
                .toList();
        return "throttled " + Phrases.percent(ratio) + " of the time by its CPU limit"
                + (limits.size() == 1 ? " of " + cpuLimit(limits.get(0)) : "");
    }

    /** In thousandths of a core, such as "2.5m". */
    public static String cpuLimit(double cores) {
        return String.format(Locale.ROOT, "%.1f", 1000 * cores).replace(".0", "") + "m";
    }
}
