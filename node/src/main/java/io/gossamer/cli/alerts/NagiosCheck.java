package io.gossamer.cli.alerts;

import io.gossamer.proto.AlertState;
import io.gossamer.proto.AlertsReply;
import io.gossamer.proto.StatusReply;
import io.gossamer.text.Escape;
import java.util.List;
import java.util.Locale;

/** The result of {@code status --nagios}: one line with performance data, and an exit code by the Nagios plug-in convention. */
public record NagiosCheck(int exitCode, String line) {
    private static final List<String> STATES = List.of("OK", "WARNING", "CRITICAL", "UNKNOWN");
    private static final int TEXT_MAX = 500;

    /** CRITICAL while a critical alert fires unmuted; WARNING for any other problem. */
    public static NagiosCheck of(StatusReply status, AlertsReply alerts) {
        List<String> critical = alerts.getAlertsList().stream()
                .filter(alert -> alert.getState() == AlertState.FIRING
                        && !alert.getSilenced()
                        && !alert.getInhibited()
                        && alert.getSeverity().equals("critical"))
                .map(alert -> (alert.getRecovering() ? "recovering: " : "") + alert.getSummary())
                .toList();
        String performance = String.format(
                Locale.ROOT,
                " | nodes_alive=%d;;;0;%d links_degraded=%d;;;0 links_down=%d;;;0 alerts_firing=%d;;;0",
                status.getMembers().getAlive(),
                status.getMembers().getTotal(),
                status.getLinks().getDegraded(),
                status.getLinks().getDown(),
                status.getAlertsFiring());
        if (!critical.isEmpty()) {
            return format(2, String.join("; ", critical), performance);
        }
        return status.getProblemsCount() > 0
                ? format(1, String.join("; ", status.getProblemsList()), performance)
                : format(status.getComplete() ? 0 : 1, status.getVerdict(), performance);
    }

    public static NagiosCheck unknown(String cause) {
        return format(3, cause, "");
    }

    private static NagiosCheck format(int code, String text, String performance) {
        return new NagiosCheck(
                code,
                "GOSSAMER " + STATES.get(code) + " - "
                        + Escape.truncate(Escape.line(text).replace('|', '/'), TEXT_MAX) + performance);
    }
}
