package io.gossamer.logs.follow;

import io.gossamer.inventory.Pods;
import java.util.Map;

/** The lines that the log drivers of Docker and Podman write to the journal, where they bear the engine's unit and process. */
final class DockerJournal {
    private DockerJournal() {}

    /** The syslog driver gives the container's id only as its default tag. */
    static boolean isRepeat(Map<String, String> fields, Pods pods) {
        String id = fields.getOrDefault("CONTAINER_ID", fields.getOrDefault("SYSLOG_IDENTIFIER", ""));
        return id.length() == 12
                && switch (fields.getOrDefault("_COMM", "")) {
                    case "dockerd" -> pods.hasLogFile(Pods.Engine.DOCKER, id);
                    // The helper does not see the containers of other users.
                    case "conmon" -> "0".equals(fields.get("_UID")) && pods.hasLogFile(Pods.Engine.PODMAN, id);
                    default -> false;
                };
    }

    /** Makes a container's line its own. The driver marks all of standard error as errors, so the line's text decides its level. */
    static void attribute(Map<String, String> fields) {
        String name = fields.get("CONTAINER_NAME");
        if (name != null) {
            fields.put("SYSLOG_IDENTIFIER", name);
            fields.put("_STREAM_ID", name + "/" + fields.remove("PRIORITY"));
            fields.remove("_PID");
            fields.remove("_SYSTEMD_UNIT");
        }
    }
}
