package io.gossamer.diagnosis.incident;

import com.google.protobuf.util.Timestamps;
import io.gossamer.config.RuleNames;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.proto.AlertRecord;
import io.gossamer.topology.Product;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads what the alert of a user's rule is about. Nothing is known of such a rule but its name and labels. */
final class RuleAlerts {
    /** A rule sees a fault only after a scrape and an evaluation. */
    static final long AFTER_MILLIS_MAX = Duration.ofMinutes(3).toMillis();

    static final long BEFORE_MILLIS_MAX = Duration.ofMinutes(1).toMillis();

    private RuleAlerts() {}

    /** The name in its label {@code service}, {@code target} or {@code job}; empty if it has none. */
    static String service(AlertRecord alert) {
        String job = alert.getLabelsOrDefault("job", "");
        return alert.getLabelsOrDefault(
                "service", alert.getLabelsOrDefault("target", job.substring(job.indexOf('/') + 1)));
    }

    static boolean beganWith(AlertRecord alert, long onsetMillis) {
        long after = alert.getPendingAt().getWallUnixMillis() - onsetMillis;
        return after >= -BEFORE_MILLIS_MAX && after <= AFTER_MILLIS_MAX;
    }

    /** Whether it began with a cause, and names its host or something on its trail, such as the server behind an exporter. */
    static boolean isOnTrail(AlertRecord alert, Cause cause) {
        Map<String, String> labels = alert.getLabelsMap();
        Optional<Product> exported =
                Product.ofProgram(labels.getOrDefault("job", "").split("[_/-]", 2)[0]);
        return beganWith(alert, Timestamps.toMillis(cause.suspect().getOnset()))
                && (cause.suspect().getNodesList().contains(labels.getOrDefault("node", ""))
                        || cause.service().name().equals(service(alert))
                        || cause.locus().path().stream()
                                .anyMatch(entity -> labels.getOrDefault("node", entity.node())
                                                .equals(entity.node())
                                        && (Stream.of("service", "job", "program", "target")
                                                        .anyMatch(key ->
                                                                entity.name().equalsIgnoreCase(labels.get(key)))
                                                || (exported.isPresent() && exported.equals(entity.product())))));
    }

    /** Whether its rule or job is named after the program of another alert. */
    static boolean isNamedAfter(AlertRecord alert, AlertRecord program) {
        if (!RuleNames.OF_HOSTS.contains(program.getRule())
                || !program.getRule().startsWith("program_")) {
            return false;
        }
        // Such as "redis" of redis-server, and "mysql" of mysqld.
        String stem = program.getLabelsOrDefault("program", "")
                .toLowerCase(Locale.ROOT)
                .replaceFirst("d?([^a-z].*)?$", "");
        return stem.length() >= 4
                && Stream.of(alert.getRule(), alert.getLabelsOrDefault("job", ""))
                        .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith(stem));
    }
}
