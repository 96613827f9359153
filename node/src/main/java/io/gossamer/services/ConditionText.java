package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.text.Durations;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Puts a service's counts and their assessment into words, for somebody who asks why it did not page. */
final class ConditionText {
    private static final int PAIRS_MAX = 5;

    private ConditionText() {}

    /** Of a server or a caller that only measured calls show. */
    static String calls(ServiceRule rule, List<CallPair> pairs) {
        return pairs.stream()
                .sorted(Comparator.comparingDouble(pair -> -pair.usualPerSecond()))
                .limit(PAIRS_MAX)
                .map(pair -> String.format(
                                Locale.ROOT,
                                "From %s to %s, %.1f calls a second succeed, and usually %.1f.",
                                pair.caller(),
                                pair.callee(),
                                pair.recentPerSecond(),
                                pair.usualPerSecond())
                        + switch (rule) {
                            case ERRORS ->
                                unusual(pair.sum(calls -> calls.getCounts().getFailed()), "failed");
                            case LATENCY ->
                                unusual(pair.sum(calls -> calls.getCounts().getSlow()), "were very slow");
                            case ABSENT -> "";
                        })
                .collect(Collectors.joining(" "));
    }

    private static String unusual(double count, String phrase) {
        return count == 0 ? "" : " Beyond the usual, " + Math.round(count) + " " + phrase + " in the window.";
    }

    static String counts(ServiceRule rule, List<NodeRequests> nodes, ServiceCounts counts, Duration window) {
        String work = counts.jobs ? "jobs" : "requests";
        if (rule == ServiceRule.ABSENT) {
            long idleMillis =
                    nodes.stream().mapToLong(NodeRequests::idleMillis).min().orElseThrow();
            int held = nodes.stream()
                    .mapToInt(node -> node.requests().getJobs().getUnfinished())
                    .sum();
            return "The last of its " + work + " was reported "
                    + Durations.format(Duration.ofSeconds(idleMillis / 1000)) + " ago."
                    + (held == 0 ? "" : " It has received " + held + " that it has not finished.");
        }
        boolean errors = rule == ServiceRule.ERRORS;
        double total = counts.sum(errors ? Requests::getCount : Requests::getTimed);
        if (!errors && total == 0) {
            return "None of its latest " + work + " has a duration and a baseline to compare it with.";
        }
        ShareEvidence.Usual usual = counts.usual(errors ? Defect.FAILED : Defect.SLOW);
        return String.format(
                Locale.ROOT,
                "%.0f of %.0f %s %s in the last %s. The limit is %.1f%%%s.",
                counts.sum(errors ? Requests::getFailed : Requests::getSlow),
                total,
                work,
                rule.phrase,
                Durations.format(window),
                100 * rule.limit(counts.thresholds),
                usual.count() < 1 ? "" : String.format(Locale.ROOT, ", and %.1f%% is usual", 100 * usual.share()));
    }

    static String verdict(ServiceRule rule, Assessment assessment, Duration window) {
        if (assessment instanceof Assessment.Troubled troubled) {
            return troubled.symptom().summary()
                    + (troubled.symptom().ripe()
                            ? ", which is enough to alert."
                            : ", but that may still be chance or an ordinary burst.");
        }
        if (assessment instanceof Assessment.Healthy healthy) {
            return rule == ServiceRule.ABSENT || healthy.forMillis() >= window.toMillis() * 9 / 10
                    ? "That is healthy."
                    : "It has been healthy for the last "
                            + Durations.format(Duration.ofSeconds(Math.max(1, healthy.forMillis() / 1000))) + ".";
        }
        if (assessment instanceof Assessment.Borderline) {
            return "That is worse than usual, but not enough to alert.";
        }
        if (assessment instanceof Assessment.Recovering) {
            return "That may only be wavering, so no alert opens or resolves yet.";
        }
        if (assessment instanceof Assessment.Abandoned) {
            return "Its callers are working, and no longer call it.";
        }
        if (assessment instanceof Assessment.Adopted) {
            return "That has lasted a day, and now counts as usual.";
        }
        return rule == ServiceRule.ABSENT ? "Nothing shows yet that any are overdue." : "There is too little to judge.";
    }
}
