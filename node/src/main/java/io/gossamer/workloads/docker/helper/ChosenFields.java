package io.gossamer.workloads.docker.helper;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.gossamer.workloads.model.Fields;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Copies the fields of an inspected container that the daemon may see. Environments, arguments, mounts and other labels are not among them. */
final class ChosenFields {
    private static final String COMPOSE = "com.docker.compose.";
    private static final String PODMAN_COMPOSE_HASH = "io.podman.compose.config-hash";
    private static final int OUTPUT_CHARS_MAX = 1_000;

    /** What a script executes at its end, or its only command. */
    private static final Pattern SHELL_COMMAND =
            Pattern.compile("(?:(?:^|[;&\\n])\\s*exec +|^(?!.*[;&|\\n]))(?:/[a-z/]+/)?([a-z][a-z0-9-]{1,20})(?:\\s|$)");

    private ChosenFields() {}

    static JsonObject of(Fields container) {
        Fields config = container.at("Config");
        Fields host = container.at("HostConfig");
        Fields state = container.at("State");
        JsonObject chosen = new JsonObject();
        String name = container.text("Name").replace("/", "");
        chosen.addProperty("name", name);
        for (String label : List.of("project", "service", "oneoff", "config-hash", "depends_on")) {
            chosen.addProperty(label, config.text("Labels", COMPOSE + label));
        }
        if (config.has("Labels", PODMAN_COMPOSE_HASH)) {
            chosen.addProperty("config-hash", config.text("Labels", PODMAN_COMPOSE_HASH));
        } else if (!config.has("Labels", COMPOSE + "config-hash")) {
            DeployTool.of(name, config.at("Labels")).ifPresent(tool -> {
                chosen.addProperty("tool", tool.name());
                chosen.addProperty("project", tool.project());
                chosen.addProperty("service", tool.service());
            });
        }
        boolean swarm = config.has("Labels", "com.docker.swarm.task.id");
        chosen.addProperty("swarm", swarm);
        chosen.addProperty("orchestrated", swarm || config.has("Labels", "io.kubernetes.pod.uid"));
        chosen.addProperty("image", config.text("Image"));
        chosen.addProperty("imageId", container.text("Image"));
        chosen.addProperty("command", program(container));
        chosen.addProperty("tty", config.isTrue("Tty"));
        chosen.addProperty("interactive", config.isTrue("AttachStdin"));
        chosen.addProperty("restartPolicy", host.text("RestartPolicy", "Name"));
        chosen.addProperty("logDriver", host.text("LogConfig", "Type"));
        chosen.addProperty("hostNetwork", host.text("NetworkMode").equals("host"));
        chosen.addProperty("memoryLimit", host.number("Memory"));
        chosen.addProperty("nanoCpus", nanoCpus(host));
        chosen.addProperty("pidsLimit", Math.max(0, host.number("PidsLimit")));
        chosen.addProperty("restarts", container.number("RestartCount"));
        chosen.addProperty("createdMillis", container.millis("Created"));
        chosen.addProperty("startedMillis", Math.max(0, state.millis("StartedAt")));
        chosen.addProperty("status", state.text("Status"));
        chosen.addProperty("error", state.text("Error"));
        addHealth(state.at("Health"), chosen);
        addNetworks(container.at("NetworkSettings"), chosen);
        return chosen;
    }

    /** The name of the executable. Most official images run theirs through a script. */
    private static String program(Fields container) {
        String path = container.text("Path");
        String wrapped = container.items("Args").findFirst().orElse(Fields.NONE).text();
        Matcher script = SHELL_COMMAND.matcher(
                container.items("Args").skip(1).findFirst().orElse(Fields.NONE).text());
        if (path.endsWith("sh") && wrapped.matches("-[a-z]*c[a-z]*") && script.find()) {
            return script.group(1);
        }
        return path.endsWith("docker-entrypoint.sh") && wrapped.matches("[a-z][a-z-]{1,20}")
                ? wrapped
                : path.substring(path.lastIndexOf('/') + 1);
    }

    private static long nanoCpus(Fields host) {
        long period = host.number("CpuPeriod") > 0 ? host.number("CpuPeriod") : 100_000;
        return Math.max(host.number("NanoCpus"), host.number("CpuQuota") * 1_000_000_000 / period);
    }

    /** A check's command often holds a password, so only the last line of its output is passed on. */
    private static void addHealth(Fields health, JsonObject chosen) {
        chosen.addProperty("health", health.text("Status"));
        if (health.text("Status").equals("unhealthy")) {
            Fields last = health.items("Log").reduce(Fields.NONE, (earlier, later) -> later);
            String output = last.text("Output").strip();
            String line = output.substring(Math.max(output.lastIndexOf('\n'), output.lastIndexOf('\r')) + 1);
            chosen.addProperty("checkExitCode", last.number("ExitCode"));
            chosen.addProperty("checkOutput", line.substring(0, Math.min(line.length(), OUTPUT_CHARS_MAX)));
        }
    }

    private static void addNetworks(Fields settings, JsonObject chosen) {
        JsonArray addresses = new JsonArray();
        for (String network : settings.names("Networks")) {
            for (String family : List.of("IPAddress", "GlobalIPv6Address")) {
                if (!settings.text("Networks", network, family).isEmpty()) {
                    addresses.add(settings.text("Networks", network, family));
                }
            }
        }
        chosen.add("addresses", addresses);
        JsonArray networks = new JsonArray();
        settings.names("Networks").forEach(networks::add);
        chosen.add("networks", networks);
        JsonArray published = new JsonArray();
        for (String port : settings.names("Ports")) {
            if (port.matches("\\d{1,5}/tcp")) {
                for (Fields binding : settings.items("Ports", port).toList()) {
                    // On a routed network, a port is open at the container's own address and has none on the host.
                    if (binding.text("HostPort").matches("\\d{1,5}")) {
                        JsonObject each = new JsonObject();
                        each.addProperty(
                                "address", binding.text("HostIp").isEmpty() ? "0.0.0.0" : binding.text("HostIp"));
                        each.addProperty("port", Integer.parseInt(binding.text("HostPort")));
                        each.addProperty("target", Integer.parseInt(port.substring(0, port.indexOf('/'))));
                        published.add(each);
                    }
                }
            }
        }
        chosen.add("published", published);
    }
}
