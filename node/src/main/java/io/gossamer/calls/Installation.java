package io.gossamer.calls;

import io.gossamer.calls.helper.HelperOptions;
import java.util.Map;

/** How this daemon was started, which decides who starts the helper. */
enum Installation {
    SYSTEMD(
            "run `sudo gossamer init --add-calls`",
            "See `systemctl status gossamer-calls`, or turn it off with `systemctl disable --now gossamer-calls`."),
    CHART(
            "upgrade the chart with `--set access.calls=true`",
            "See the log of the container calls in this agent's pod."),
    COMPOSE("run `docker compose --profile calls up -d`", "See `docker compose logs calls`."),
    BY_HAND(
            "restart the agent with `--set calls.observe=true`",
            "Start `gossamer calls-helper` again, or empty calls.directory to do without it.");

    /** The one step that turns the helper on. */
    final String turnOn;

    /** What to do about a helper that does not report. */
    final String repair;

    Installation(String turnOn, String repair) {
        this.turnOn = turnOn;
        this.repair = repair;
    }

    static Installation of(Map<String, String> environment) {
        if (environment.containsKey("KUBERNETES_SERVICE_HOST")) {
            return CHART;
        }
        if (HelperOptions.ofService(environment).isEmpty()) {
            return BY_HAND;
        }
        return environment.containsKey("INVOCATION_ID") ? SYSTEMD : COMPOSE;
    }
}
