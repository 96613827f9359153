package io.gossamer.workloads.docker.helper;

import com.google.gson.JsonObject;
import io.gossamer.workloads.model.Fields;
import java.util.List;
import java.util.regex.Pattern;

/** Completes what Podman's copy of Docker's API says of a container that does not run. */
final class PodmanState {
    /** Podman restarts a container at once, so one that has waited for longer will not come back. */
    private static final long RESTART_MILLIS = 10_000;

    /** The versions before 4.7 do not say whether the user has stopped a container. */
    private static final Pattern SILENT_ON_STOPS = Pattern.compile("[0-3]\\.|4\\.[0-6]\\.");

    private PodmanState() {}

    /**
     * Adds {@code Stopping} and {@code StoppedByUser} to the state, and gives it Docker's status.
     *
     * @param own the reply of Podman's own API
     */
    static Fields asDockers(Fields container, Fields own, String version, long nowMillis) {
        JsonObject result = container.json().getAsJsonObject().deepCopy();
        JsonObject state = result.getAsJsonObject("State");
        boolean byUser = own.isTrue("State", "StoppedByUser")
                || (SILENT_ON_STOPS.matcher(version).lookingAt() && seemsStopped(container, nowMillis));
        state.addProperty("StoppedByUser", byUser);
        state.addProperty("Stopping", own.text("State", "Status").equals("stopping"));
        if (hasExited(container)) {
            boolean restarting = !byUser && isRestarted(container) && !isRestartOverdue(container, nowMillis);
            state.addProperty("Status", restarting ? "restarting" : "exited");
            state.addProperty("Restarting", restarting);
            // Docker counts a restart when it plans it.
            result.addProperty("RestartCount", container.number("RestartCount") + (restarting ? 1 : 0));
        }
        return new Fields(result);
    }

    /** It has ended as a stop ends it, or its policy would have restarted it. */
    private static boolean seemsStopped(Fields container, long nowMillis) {
        return hasExited(container)
                && !container.isTrue("State", "OOMKilled")
                && (ContainerTable.STOP_CODES.contains(container.number("State", "ExitCode"))
                        || (isRestarted(container) && isRestartOverdue(container, nowMillis)));
    }

    private static boolean hasExited(Fields container) {
        return List.of("exited", "stopped").contains(container.text("State", "Status"));
    }

    private static boolean isRestartOverdue(Fields container, long nowMillis) {
        return nowMillis - container.millis("State", "FinishedAt") >= RESTART_MILLIS;
    }

    private static boolean isRestarted(Fields container) {
        Fields policy = container.at("HostConfig", "RestartPolicy");
        long retries = policy.number("MaximumRetryCount");
        return policy.text("Name").equals("on-failure")
                ? container.number("State", "ExitCode") != 0
                        && (retries == 0 || container.number("RestartCount") < retries)
                : List.of("always", "unless-stopped").contains(policy.text("Name"));
    }
}
