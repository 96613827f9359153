package io.gossamer.workloads.docker.helper;

import io.gossamer.workloads.model.Fields;
import java.util.Optional;

/**
 * The workload of a container whose tool names it anew at each deploy.
 *
 * @param name of the tool, which becomes the workload's kind
 */
record DeployTool(String name, String project, String service) {
    /** An image passes its labels on to any container, so the container's name must agree with them. */
    static Optional<DeployTool> of(String container, Fields labels) {
        String application = labels.text("service");
        String role = labels.text("role");
        String destination = labels.text("destination");
        if (!application.isEmpty() && !role.isEmpty() && isOf(container, application + "-" + role)) {
            return Optional.of(new DeployTool(
                    "Kamal", destination.isEmpty() ? application : application + "-" + destination, role));
        }
        String app = labels.text("com.dokku.app-name");
        String process = labels.text("com.dokku.process-type");
        return !app.isEmpty() && !process.isEmpty() && isOf(container, app + "." + process)
                ? Optional.of(new DeployTool("Dokku", app, process))
                : Optional.empty();
    }

    /** A version or the number of a replica follows the prefix. */
    private static boolean isOf(String container, String prefix) {
        return container.startsWith(prefix + "-") || container.startsWith(prefix + ".");
    }
}
