package io.gossamer.cli.demo;

import java.util.Map;

/**
 * Judges what arrived at the webhook: for the killed node's alert exactly one firing and one resolved. The killed leader is
 * an unreachable node too, so it may have one alert of its own (or none, if it was back in time), told once and ended once.
 * Where this machine has too few processors for so many daemons, or too little disk, they say so of themselves, which is true and no
 * fault of the demo: each such alert is told once, and may still fire at the end. Nothing else may have arrived.
 */
final class Tallying {
    private static final String STEP = "exactly one firing and one resolved";
    private static final String NODE_UNREACHABLE = "node_unreachable";
    private static final String NODE_IMPAIRED = "node_impaired";
    private static final String NODE_STORAGE = "node_storage";

    private final WebhookReceiver webhook;

    Tallying(WebhookReceiver webhook) {
        this.webhook = webhook;
    }

    /** Says an alert of this rule what this machine lacks, time or disk, and so nothing about the network? */
    static boolean isAboutThisMachine(String rule) {
        return rule.equals(NODE_IMPAIRED) || rule.equals(NODE_STORAGE);
    }

    void check(String alertId, String victim, String leader) throws StepFailure {
        if (webhook.unreadable() > 0) {
            throw new StepFailure(STEP, webhook.unreadable() + " unreadable notifications");
        }
        Map<String, WebhookReceiver.Counts> all = webhook.byAlert();
        if (!all.containsKey(alertId)) {
            throw new StepFailure(STEP, "nothing arrived for alert " + alertId);
        }
        int ofLeader = 0;
        for (Map.Entry<String, WebhookReceiver.Counts> each : all.entrySet()) {
            WebhookReceiver.Counts counts = each.getValue();
            String about = counts.rule + " " + counts.subject + " (" + each.getKey() + ")";
            boolean isOfMachine = isAboutThisMachine(counts.rule);
            boolean isVictim = each.getKey().equals(alertId);
            boolean isLeader = counts.rule.equals(NODE_UNREACHABLE) && counts.subject.equals(leader);
            if (!isOfMachine && !isVictim && !isLeader) {
                throw new StepFailure(STEP, "unexpected alert: " + about);
            }
            ofLeader += isLeader ? 1 : 0;
            if (ofLeader > 1 || !(isOfMachine ? isToldOnce(counts) : isToldAndEndedOnce(counts))) {
                throw new StepFailure(STEP, about + ": " + counts + "; killed were " + victim + " and " + leader);
            }
        }
    }

    private static boolean isToldAndEndedOnce(WebhookReceiver.Counts counts) {
        return counts.firing == 1 && counts.resolved == 1 && counts.other == 0 && counts.repeated == 0;
    }

    /**
     * The leader is killed without a look at these: what it was just sending its successor sends again, under the same key,
     * and a receiver takes that for one message.
     */
    private static boolean isToldOnce(WebhookReceiver.Counts counts) {
        return counts.firing == 1 && counts.resolved <= 1 && counts.other == 0;
    }
}
