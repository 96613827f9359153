package io.gossamer.diagnosis.rank;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A call without trace context starts a new trace in its callee. One fault then shows twice: in the callee's traces, and as a
 * dependency of the caller that seems to send no spans. This joins the two.
 */
final class UntracedCalls {
    /** How far the ends of a call and of the request that answers it may be apart, clock error included. */
    private static final long SLACK_NANOS = 20_000_000;

    private static final double PAIRED_MIN = 0.6;

    private UntracedCalls() {}

    /** Moves the anomalies of each such dependency to the candidate behind it. */
    static void merge(List<Candidate> candidates) {
        for (Candidate call : List.copyOf(candidates)) {
            if (call.kind.equals("dependency")) {
                cause(call, candidates).ifPresent(cause -> {
                    cause.victims.addAll(call.anomalies);
                    cause.score = Math.max(cause.score, call.score);
                    cause.note(
                            "calls",
                            "Calls from " + Wording.name(call.headline().key().service()) + " to "
                                    + Wording.name(call.name) + " suffer with it; they carry no trace context.");
                    candidates.remove(call);
                });
            }
        }
    }

    private static Optional<Candidate> cause(Candidate call, List<Candidate> candidates) {
        return candidates.stream()
                .filter(other -> !other.equals(call) && explains(other.headline(), call.headline()))
                .max(Comparator.comparingDouble(other -> other.score));
    }

    private static boolean explains(Anomaly cause, Anomaly calls) {
        if (cause.signal().isBehaviour()
                || cause.signal().isError() != calls.signal().isError()
                || (!calls.signal().isError() && cause.meanAddedMillis() < calls.meanAddedMillis() / 2)) {
            return false;
        }
        List<SampledSpan> entries = cause.bad().stream()
                .map(each -> root(each.span()))
                .filter(root -> !root.service().equals(calls.key().service()))
                .toList();
        if (2 * entries.size() <= cause.bad().size()) {
            return false;
        }
        String host = calls.bad().get(0).span().address.toLowerCase(Locale.ROOT) + ".";
        long named = entries.stream()
                .filter(root -> host.startsWith(root.service().toLowerCase(Locale.ROOT) + "."))
                .count();
        // A database often bears the name of its service, but its peer begins with its system, not with its address.
        boolean plain = calls.key().peer().equals(calls.bad().get(0).span().address);
        return plain && (2 * named > entries.size() || pairedShare(calls, entries) >= PAIRED_MIN);
    }

    /** The share of bad calls that begin and end together with one of the requests. */
    private static double pairedShare(Anomaly calls, List<SampledSpan> requests) {
        NavigableMap<Long, SampledSpan> byStart = new TreeMap<>();
        requests.forEach(request -> byStart.put(request.startNanos, request));
        return Series.share(calls.bad(), each -> {
            SampledSpan call = each.span();
            return byStart.subMap(call.startNanos - SLACK_NANOS, call.startNanos + SLACK_NANOS).values().stream()
                    .anyMatch(request -> request.durationNanos <= call.durationNanos
                            && call.durationNanos - request.durationNanos
                                    <= Math.min(SLACK_NANOS, call.durationNanos / 2));
        });
    }

    private static SampledSpan root(SampledSpan span) {
        SampledSpan root = span;
        while (root.parent != null) {
            root = root.parent;
        }
        return root;
    }
}
