package io.gossamer.alerting.state;

import io.gossamer.notify.Digest;

/**
 * Names incidents: the same rule, key and first moment in state time make the same id on every node, so that a successor, or
 * two nodes that cannot ask each other, name one incident alike.
 */
final class AlertIds {

    private AlertIds() {}

    static String of(String rule, String key, long firstStateNanos) {
        return Digest.of(rule + "\n" + key + "\n" + firstStateNanos);
    }
}
