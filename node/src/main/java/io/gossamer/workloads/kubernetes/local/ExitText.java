package io.gossamer.workloads.kubernetes.local;

import io.gossamer.inventory.Phrases;
import io.gossamer.workloads.kubernetes.model.Container;
import io.gossamer.workloads.kubernetes.model.Pod;

/** Says how a container ended. */
public final class ExitText {
    private ExitText() {}

    /** Such as "OOMKilled at its 128 MiB limit". */
    public static String of(Pod pod, Container container) {
        Container.Run run = container.lastRun().orElseThrow();
        String how =
                switch (run.reason()) {
                    case "OOMKilled" ->
                        container.memoryLimit() > 0
                                ? "OOMKilled at its " + Phrases.bytes(container.memoryLimit()) + " limit"
                                : "OOMKilled, without a memory limit";
                    case "StartError" ->
                        "it cannot start: " + container.message().replaceFirst(".*container process: ", "");
                    default -> "exit code " + run.exitCode();
                };
        return pod.containers().size() > 1 ? how + " (container " + container.name() + ")" : how;
    }
}
