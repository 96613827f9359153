package io.gossamer.workloads.docker;

import com.google.gson.JsonObject;
import io.gossamer.inventory.PublishedPort;
import io.gossamer.text.Escape;
import io.gossamer.topology.WorkloadName;
import io.gossamer.workloads.docker.helper.HelperFiles;
import io.gossamer.workloads.model.Container;
import io.gossamer.workloads.model.ExitText;
import io.gossamer.workloads.model.Fields;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WorkloadId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads one container of the helper's state file as a pod. */
record DockerContainer(String host, String id, Fields fields) {
    /** The engine reports an OOM kill and the exit that it causes in either order. */
    private static final long OOM_EXIT_MILLIS = 3_000;

    /** The engine reports an exit only after it has cleaned up, which takes many seconds on a busy host. */
    private static final long CLEAN_UP_MILLIS_MAX = 30_000;

    private static final int SIGKILL_CODE = 137;

    /** A container outside Compose, without a restart policy, is somebody's command until it has run for this long. */
    private static final long SERVER_MILLIS_MIN = Duration.ofMinutes(5).toMillis();

    WorkloadId workload() {
        if (fields.has("tool")) {
            return new WorkloadId(fields.message("project"), fields.text("tool"), fields.message("service"), host);
        }
        // An image that Compose has built passes the labels of its project and service on to any container.
        if (fields.text("config-hash").isEmpty() || fields.text("service").isEmpty()) {
            return new WorkloadId(
                    WorkloadName.DEFAULT_NAMESPACE,
                    fields.isTrue("interactive") ? "Run" : "Container",
                    fields.text("name"),
                    host);
        }
        return fields.isTrue("oneoff")
                ? new WorkloadId(fields.message("project"), "Run", fields.message("service") + "-run", host)
                : service(fields.message("service"));
    }

    private WorkloadId service(String name) {
        return new WorkloadId(fields.message("project"), "Compose", name, host);
    }

    /** Whether somebody has said that it is meant to stay. */
    boolean isDeclared() {
        return fields.has("tool")
                || workload().kind().equals("Compose")
                || (!workload().isJob() && !List.of("", "no").contains(fields.text("restartPolicy")));
    }

    /** The beginnings of its image's id and of its configuration's hash. A tool's replicas have no such hash, and share one revision. */
    String revision() {
        return String.format(Locale.ROOT, "%.7s-%.7s", fields.text("imageId").replace("sha256:", ""), configuration());
    }

    /** Kamal keeps its old containers, and rolls back by starting one. Compose always creates one, so this is 0 for it. */
    long lastInUseMillis() {
        if (!fields.has("tool")) {
            return 0;
        }
        return !fields.has("removedMillis")
                        && (hasProcesses() || fields.text("status").equals("restarting"))
                ? Long.MAX_VALUE
                : fields.number("exitMillis");
    }

    /** Tools other than Compose keep no hash of it. They tag the image with the release, even if its content is the same. */
    private String configuration() {
        String hash = fields.text("config-hash");
        if (!hash.isEmpty()) {
            return hash;
        }
        return fields.has("tool")
                ? Integer.toHexString(Integer.reverse(fields.text("image").hashCode()))
                : id;
    }

    static Map<String, String> labels(WorkloadId workload) {
        return Map.of(workload.kind(), workload.name());
    }

    /** Compose creates all containers, and then gives up on those whose dependency fails. */
    private boolean wasGivenUp(List<DockerContainer> all) {
        return fields.text("status").equals("created")
                && all.stream()
                        .anyMatch(other -> dependencies().contains(other.workload())
                                && other.phase().equals(Pod.EXITED)
                                && other.fields.number("exitMillis") > fields.number("createdMillis"));
    }

    Pod toPod(List<DockerContainer> all, long nowMillis) {
        String phase = wasGivenUp(all) ? Pod.EXITED : phase();
        boolean stopping = hasProcesses()
                && fields.number("stopMillis")
                        > Math.max(fields.number("startedMillis"), nowMillis - HelperFiles.STOP_MILLIS_MAX);
        Container container = container(phase);
        boolean ready = phase.equals("Running") && container.waiting().isEmpty();
        List<String> addresses =
                fields.items("addresses").map(each -> each.text()).toList();
        return new Pod(
                id,
                fields.text("name"),
                workload(),
                host,
                addresses,
                fields.isTrue("hostNetwork"),
                labels(workload()),
                Map.of(),
                Map.of(),
                phase,
                stopping,
                ready,
                ready,
                fields.number("changedMillis"),
                fields.number("createdMillis"),
                "",
                "",
                List.of(),
                List.of(container),
                addresses.stream()
                        .limit(1)
                        .flatMap(address -> fields.items("published")
                                .map(port -> new PublishedPort(
                                        port.text("address"), (int) port.number("port"), address, (int)
                                                port.number("target"))))
                        .toList(),
                dependencies());
    }

    /** The label lists SERVICE:CONDITION:RESTART. */
    private List<WorkloadId> dependencies() {
        return Stream.of(fields.text("depends_on").split(",", -1))
                .filter(each -> !each.isEmpty())
                .map(each -> service(each.replaceFirst(":.*", "")))
                .toList();
    }

    private boolean hasProcesses() {
        return List.of("running", "paused").contains(fields.text("status"));
    }

    private String phase() {
        return switch (fields.text("status")) {
            case "running", "restarting" -> "Running";
            case "paused" -> "Paused";
            default -> {
                // Without an event, the failed start is from before the helper's installation.
                if (isDeclared()
                        && (fields.isTrue("endedWithEngine")
                                || (!fields.text("error").isEmpty() && fields.has("changedMillis")))) {
                    yield Pod.EXITED;
                }
                yield lastRun()
                        .map(run -> run.exitCode() == 0
                                ? "Succeeded"
                                : isDeclared() || (!workload().isJob() && run.lastedMillis() >= SERVER_MILLIS_MIN)
                                        ? Pod.EXITED
                                        : "Failed")
                        .orElse(Pod.STOPPED);
            }
        };
    }

    /** Takes a kill that the kernel has logged as the reason for a SIGKILL that the engine does not explain. */
    DockerContainer withKernelKill(long millis) {
        if (fields.number("exitCode") != SIGKILL_CODE || fields.number("oomMillis") >= millis || endedByOom()) {
            return this;
        }
        JsonObject completed = fields.json().getAsJsonObject().deepCopy();
        completed.addProperty("oomMillis", millis);
        DockerContainer killed = new DockerContainer(host, id, new Fields(completed));
        return killed.endedByOom() ? killed : this;
    }

    private boolean endedByOom() {
        if (!fields.has("oomMillis") || fields.number("exitCode") == 0) {
            return false;
        }
        long delay = fields.number("exitMillis") - fields.number("oomMillis");
        return Math.abs(delay) <= OOM_EXIT_MILLIS
                || (fields.number("exitCode") == SIGKILL_CODE
                        && delay > 0
                        && delay <= Math.min(CLEAN_UP_MILLIS_MAX, fields.number("ranMillis")));
    }

    private Optional<Container.Run> lastRun() {
        return !fields.has("exitMillis") || fields.isTrue("exitPlanned")
                ? Optional.empty()
                : Optional.of(new Container.Run(
                        endedByOom() ? "OOMKilled" : "Error",
                        (int) fields.number("exitCode"),
                        fields.number("ranMillis"),
                        fields.number("exitMillis")));
    }

    private Container container(String phase) {
        boolean restarting = fields.text("status").equals("restarting");
        String waiting = restarting
                ? "Restarting"
                : phase.equals("Paused") || phase.equals(Pod.EXITED)
                        ? phase
                        : !hasProcesses()
                                ? ""
                                : switch (fields.text("health")) {
                                    // After a pause, the engine says so until the next check, although none has failed.
                                    case "unhealthy" ->
                                        fields.has("checkExitCode") && fields.number("checkExitCode") == 0
                                                ? ""
                                                : "Unhealthy";
                                    case "starting" -> "Starting";
                                    default -> "";
                                };
        return new Container(
                fields.text("name"),
                id,
                fields.message("image"),
                false,
                fields.number("nanoCpus") / 1e9,
                (double) fields.number("memoryLimit"),
                // Docker counts a restart when it plans it, and Kubernetes when it is done.
                (int) Math.max(0, fields.number("restarts") - (restarting ? 1 : 0)),
                waiting,
                trouble(waiting),
                hasProcesses() ? fields.number("startedMillis") : 0,
                lastRun(),
                fields.text("command"),
                hasProcesses() && fields.number("oomMillis") > fields.number("startedMillis") && !endedByOom()
                        ? fields.number("oomMillis")
                        : 0);
    }

    /** What is wrong, as a predicate, or empty. */
    private String trouble(String waiting) {
        return switch (waiting) {
            case "Paused" -> "is paused";
            case "Unhealthy" ->
                "fails its health check: "
                        + (fields.text("checkOutput").isEmpty()
                                ? "exit code " + fields.number("checkExitCode") + ", without output"
                                : '"' + Escape.truncate(fields.message("checkOutput"), 120) + '"');
            case Pod.EXITED ->
                !fields.text("error").isEmpty()
                        ? "cannot start: "
                                + fields.message("error").replaceFirst(".*(container process|\\([0-9a-f]{64}\\)): ", "")
                        : fields.text("status").equals("created")
                                ? "was not started, because a service that it depends on failed"
                                : fields.isTrue("endedWithEngine")
                                        ? "did not start again with Docker; give it a restart policy"
                                        : "has exited: "
                                                + (endedByOom()
                                                        ? ExitText.oomKilled((double) fields.number("memoryLimit"))
                                                        : "exit code " + fields.number("exitCode"));
            default -> "";
        };
    }
}
