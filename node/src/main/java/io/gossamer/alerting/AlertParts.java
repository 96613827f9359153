package io.gossamer.alerting;

import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.alerting.state.Evaluator;
import io.gossamer.alerting.state.FallbackBook;
import io.gossamer.alerting.state.Receiver;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.StateTime;
import io.gossamer.notify.Notifier;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Rules, book and receivers, as one configuration wants them; made anew by a reload. */
public record AlertParts(AlertRules rules, ReceiverSet receivers, Evaluator evaluator, FallbackBook fallback) {

    /** In words for a person, where the leader sends to others than this node would; empty while that is not known. */
    public Optional<String> differenceTo(List<String> leaders) {
        if (leaders.isEmpty() || new TreeSet<>(leaders).equals(new TreeSet<>(receivers.alertReceivers()))) {
            return Optional.empty();
        }
        return Optional.of(
                "the leader sends alerts to %s, this node would send them to %s: make alerting.receivers and alerting.webhooks the same on all nodes, or use `gossamer config apply`"
                        .formatted(String.join(", ", leaders), String.join(", ", receivers.alertReceivers())));
    }

    /** All anew as {@code config} wants it; what was decided already stays in the replicated state. */
    public static AlertParts of(
            GossamerConfig config, ReceiverSet set, DetectorRegistry detectors, StateTime stateTime) {
        AlertRules rules = AlertRules.of(config.alerting(), config.membership().stopGrace())
                .with(detectors);
        List<Notifier> notifiers = set.unrouted();
        List<Receiver> receivers = notifiers.stream()
                .map(notifier -> new Receiver(notifier.name(), notifier.sendsResolved()))
                .toList();
        FallbackBook fallback = new FallbackBook(rules, receivers, set.routing(), stateTime);
        return new AlertParts(
                rules,
                set,
                new Evaluator(rules, receivers, config.alerting().repeatAfter(), set.routing(), stateTime),
                fallback);
    }
}
