package io.gossamer.services;

import io.gossamer.alerting.paging.Paging;
import io.gossamer.proto.AlertRecord;
import io.gossamer.text.Severities;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Severity follows what users lose at the entry services. */
@NullMarked
public final class Impact {
    /** Half of an entry operation's requests, or a quarter of an entry service's. */
    private static final double CRITICAL_LOSS = 0.5;

    /** A rise pages again, so a loss that wavers around the threshold must not cause one. */
    private static final double RISE_LOSS = 0.9;

    private Impact() {}

    /** From 0 to 1, on the scale of {@link Loss}. Very slow requests are as good as lost. */
    public static double loss(Symptom symptom) {
        return symptom.entry() && symptom.service().hasRealUsers()
                ? symptom.loss().certain()
                : 0;
    }

    /** Whether a symptom has been critical for so long that it does not merely waver around the threshold. */
    public static boolean staysCritical(Symptom symptom) {
        return loss(symptom) > 0
                && symptom.rule() != ServiceRule.LATENCY
                && symptom.loss().lasting() >= CRITICAL_LOSS;
    }

    /** @param sent whether somebody has been told of the trouble already */
    public static String severity(double loss, boolean sent, ServiceAlertConfig config) {
        return loss >= (sent ? RISE_LOSS : CRITICAL_LOSS) && !config.severitySet()
                ? Severities.CRITICAL
                : config.severity();
    }

    /** The severity of a symptom's alert. It does not fall while the trouble lasts. */
    public static String severity(
            Symptom symptom, Optional<AlertRecord> open, long nowMillis, ServiceAlertConfig config) {
        Optional<AlertRecord> firing = open.filter(AlertRecord::hasFiringAt);
        boolean sentItself = firing.stream()
                .flatMap(alert -> alert.getNotificationsList().stream())
                .anyMatch(message -> !message.getReceiver().equals(Paging.LOG));
        boolean sent = sentItself
                || firing.filter(alert -> !alert.getCauseId().isEmpty()).isPresent();
        // A queue builds up and drains by turns, so slowness pages again only once it has lasted.
        boolean wavers = sent
                && symptom.rule() == ServiceRule.LATENCY
                && nowMillis - firing.orElseThrow().getFiringAt().getWallUnixMillis()
                        < 2 * config.window().toMillis();
        String present = severity(staysCritical(symptom) ? 1 : wavers ? 0 : loss(symptom), sent, config);
        return firing.filter(alert -> !config.severitySet() && (sentItself || !alert.hasClearSince()))
                .map(alert -> Severities.max(alert.getSeverity(), present))
                .orElse(present);
    }
}
