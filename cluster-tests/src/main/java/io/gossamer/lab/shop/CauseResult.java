package io.gossamer.lab.shop;

import io.gossamer.proto.AlertNotification;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Judges the firing notifications of one scenario. A notification of a new alert is a page; a later one of the same alert is an update.
 *
 * @param received in order of arrival
 */
public record CauseResult(CauseScenario scenario, List<Received> received) {
    public static final double NAMED_SECONDS_MAX = 90;

    /** @param seconds since the onset */
    public record Received(double seconds, AlertNotification notification) {}

    public long pages() {
        return received.stream()
                .map(each -> each.notification().getAlertId())
                .distinct()
                .count();
    }

    /** For each cause, the first notification that names it. Two causes cannot share an alert. */
    private List<Optional<Received>> namings() {
        Set<String> used = new HashSet<>();
        List<Optional<Received>> namings = new ArrayList<>();
        for (CauseScenario.Cause cause : scenario.causes()) {
            Optional<Received> first = received.stream()
                    .filter(each -> each.seconds() >= 0
                            && !used.contains(each.notification().getAlertId())
                            && Pattern.compile(cause.subject())
                                    .matcher(each.notification().getSubject())
                                    .find()
                            && Pattern.compile(cause.summary())
                                    .matcher(each.notification().getSummary())
                                    .find())
                    .findFirst();
            first.ifPresent(each -> used.add(each.notification().getAlertId()));
            namings.add(first);
        }
        return namings;
    }

    /** When the last cause was named; empty while one is not. */
    public Optional<Double> namedSeconds() {
        return namings().stream().allMatch(Optional::isPresent)
                ? namings().stream()
                        .flatMap(Optional::stream)
                        .map(Received::seconds)
                        .max(Double::compare)
                : Optional.empty();
    }

    /** Empty if the scenario passed. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (pages() != scenario.causes().size()) {
            problems.add("expected " + scenario.causes().size() + " pages");
        }
        if (namings().contains(Optional.<Received>empty())) {
            problems.add("a cause was not named");
        } else if (namedSeconds().orElse(0.0) > NAMED_SECONDS_MAX) {
            problems.add("named too late");
        }
        return problems;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%-18s pages %d, updates %d%s: %s",
                scenario,
                pages(),
                received.size() - pages(),
                namedSeconds()
                        .map(seconds -> ", named after " + Math.round(seconds) + " s")
                        .orElse(""),
                problems().isEmpty() ? "right" : "WRONG (" + String.join("; ", problems()) + ")");
    }
}
