package io.gossamer.workloads.model;

import io.gossamer.topology.Product;
import java.util.Optional;
import java.util.Set;

/**
 * One container of a pod.
 *
 * @param init whether it runs to completion before the others
 * @param cpuLimit in cores; like the memory limit, 0 if there is none
 * @param waiting why it does not run or serve, or empty
 * @param runningSinceMillis 0 unless it runs
 * @param command the name of its executable, if the platform gives it
 * @param childOomMillis when one of its processes was last killed for lack of memory while it ran on; 0 if that is unknown
 */
public record Container(
        String name,
        String id,
        String image,
        boolean init,
        double cpuLimit,
        double memoryLimit,
        int restarts,
        String waiting,
        String message,
        long runningSinceMillis,
        Optional<Run> lastRun,
        String command,
        long childOomMillis) {
    private static final Set<String> PULL_FAILURES =
            Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "RegistryUnavailable");

    /** A clean exit after a longer run is a worker that renews itself. */
    private static final long CLEAN_RUN_MILLIS_MIN = 60_000;

    /** A run that has ended. */
    public record Run(String reason, int exitCode, long lastedMillis, long endedMillis) {
        public boolean isOomKill() {
            return reason.equals("OOMKilled");
        }
    }

    static Container of(Fields spec, Fields statuses, boolean init) {
        Fields status = statuses.find("name", spec.text("name"));
        Fields ended = status.at(status.has("state", "terminated") ? "state" : "lastState", "terminated");
        // A container that could not be started has 1970 as its start.
        long lasted = ended.millis("startedAt") <= 0 ? 0 : ended.millis("finishedAt") - ended.millis("startedAt");
        String id = status.text("containerID");
        return new Container(
                spec.shared("name"),
                id.substring(id.lastIndexOf('/') + 1),
                spec.shared("image"),
                init && !spec.text("restartPolicy").equals("Always"),
                spec.quantity("resources", "limits", "cpu"),
                spec.quantity("resources", "limits", "memory"),
                (int) status.number("restartCount"),
                status.shared("state", "waiting", "reason"),
                // Otherwise the message of an exit is the program's own output, which has not been redacted.
                (ended.text("reason").equals("StartError") ? ended : status.at("state", "waiting")).message(),
                status.millis("state", "running", "startedAt"),
                ended.has()
                        ? Optional.of(new Run(
                                ended.shared("reason"),
                                (int) ended.number("exitCode"),
                                lasted,
                                ended.millis("finishedAt")))
                        : Optional.empty(),
                spec.items("command")
                        .findFirst()
                        .orElse(Fields.NONE)
                        .text()
                        .replaceFirst(".*/", "")
                        .intern(),
                0);
    }

    public boolean isRunning() {
        return runningSinceMillis > 0;
    }

    /** How many of its runs have ended. */
    public int exits() {
        return restarts + (isRunning() || lastRun.isEmpty() ? 0 : 1);
    }

    /** Its last run, if that should not have ended. A reboot of the node leaves the reason Unknown. */
    public Optional<Run> crash() {
        return lastRun.filter(run -> !run.reason().endsWith("Unknown")
                && (run.exitCode() != 0 || (!init && run.lastedMillis() < CLEAN_RUN_MILLIS_MIN)));
    }

    public boolean lacksImage() {
        return PULL_FAILURES.contains(waiting);
    }

    /** Whether the kubelet cannot create it, as when a key of a Secret is missing. Waiting longer will not help. */
    public boolean cannotBeCreated() {
        return waiting.equals("CreateContainerConfigError");
    }

    /** The known server that it runs, judging by its command or its image. */
    public Optional<Product> server() {
        String repository = image.replaceFirst(".*/", "").replaceFirst("[:@].*", "");
        return Product.ofCommand(command)
                .or(() -> Product.ofProgram(command))
                .or(() -> isIngressNginx() ? Optional.of(Product.NGINX) : Product.ofProgram(repository))
                .filter(product -> product.role() != Product.Role.APPLICATION);
    }

    /** Its requests are counted by their back ends. */
    public boolean isIngressNginx() {
        return image.contains("ingress-nginx/controller");
    }

    public long lastOomMillis() {
        return Math.max(
                childOomMillis,
                lastRun.filter(Run::isOomKill).map(Run::endedMillis).orElse(0L));
    }
}
