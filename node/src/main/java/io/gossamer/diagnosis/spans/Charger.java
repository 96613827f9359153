package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.services.SymptomLimits;
import io.gossamer.services.requests.SpanOutcome;
import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Charges each bad request to the place where its failure or delay began. A failure begins at the deepest span that explains it, whatever
 * lies between. A delay begins where most of the added time was spent.
 */
final class Charger {
    private static final Pattern POOL_OPERATION =
            Pattern.compile("(?i)pool.*(connect|acquire|checkout|get)|\\.getConnection$");

    /** Deeper spans are not followed, so that a malformed trace cannot exhaust the stack. */
    private static final int DEPTH_MAX = 200;

    private record Part(Charge.Kind kind, Entity place, Entity recorder) {}

    /** The added time of one part, and the span that added most. */
    private static final class Delay {
        final SampledSpan span;
        final double worstMillis;
        double millis;

        Delay(SampledSpan span, double millis) {
            this.span = span;
            this.worstMillis = millis;
            this.millis = millis;
        }

        Delay plus(Delay other) {
            Delay worst = other.worstMillis > worstMillis ? other : this;
            worst.millis = millis + other.millis;
            return worst;
        }
    }

    private final Profile profile;
    private final Baseline baseline;
    private final Entities entities;
    private final UnfinishedCalls unfinished;

    /** Requests that were declined in a run, or in place of successes. */
    private final Set<SampledSpan> refused = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Calls whose failures do not fail their requests. */
    private final Set<SeriesKey> handled = new HashSet<>();

    Charger(Profile profile, Baseline baseline) {
        this.profile = profile;
        this.baseline = baseline;
        entities = profile.entities;
        unfinished = new UnfinishedCalls(profile, baseline);
        profile.series.forEach((key, all) -> {
            if (key.signal() == Signal.REQUESTS && baseline.failedShares.getOrDefault(key, 1.0) < 0.5) {
                findRefusals(all);
                findDisplacingRefusals(key, all);
                ignoreScanner(all);
            }
        });
        profile.series.forEach((key, all) -> {
            if (key.signal() == Signal.CALL_TIME) {
                findHandled(key, all);
            }
        });
    }

    private void findRefusals(List<Observation> requests) {
        List<SampledSpan> run = new ArrayList<>();
        for (Observation each : requests) {
            if (SpanOutcome.isRefusal(each.span().status)) {
                run.add(each.span());
                if (run.size() >= CauseThresholds.REFUSALS_MIN) {
                    refused.addAll(run.subList(run.size() - CauseThresholds.REFUSALS_MIN, run.size()));
                }
            } else if (!each.span().error) {
                run.clear();
            }
        }
    }

    /** Refusals between successes are failures too if the successes have become fewer by as many. */
    private void findDisplacingRefusals(SeriesKey key, List<Observation> requests) {
        List<SampledSpan> since = requests.stream()
                .map(Observation::span)
                .dropWhile(span -> !SpanOutcome.isRefusal(span.status))
                .toList();
        List<SampledSpan> declined = since.stream()
                .filter(span -> SpanOutcome.isRefusal(span.status))
                .toList();
        double usualShare = baseline.failedShares.getOrDefault(key, 1.0);
        double share = (double) declined.size() / Math.max(1, since.size());
        if (declined.size() >= CauseThresholds.REFUSALS_MIN
                && share - usualShare >= SymptomLimits.DISPLACED_SHARE
                && profile.rate(key.service(), since) * (1 - share)
                        <= (1 - SymptomLimits.DISPLACED_SHARE)
                                * (1 - usualShare)
                                * baseline.ratesPerSecond.getOrDefault(key, 0.0)) {
            refused.addAll(declined);
        }
    }

    /** While users' requests hang, a scanner's seem to replace them. It is one outside client that gets only 404, while others are served. */
    private void ignoreScanner(List<Observation> requests) {
        List<SampledSpan> spans = requests.stream().map(Observation::span).toList();
        List<SampledSpan> declined = spans.stream().filter(refused::contains).toList();
        String client = declined.isEmpty() ? "" : clientOf(declined.get(0));
        if (!client.isEmpty()
                && declined.stream()
                        .allMatch(span -> !span.hasParent && clientOf(span).equals(client))
                && spans.stream()
                        .allMatch(span -> span.status == 404 || !clientOf(span).equals(client))
                && spans.stream().anyMatch(span -> !SpanOutcome.isRefusal(span.status))) {
            declined.forEach(refused::remove);
        }
    }

    private static String clientOf(SampledSpan request) {
        int key = request.attributes.indexOf("client.address");
        return key >= 0 && key % 2 == 0 ? request.attributes.get(key + 1) : "";
    }

    private void findHandled(SeriesKey key, List<Observation> calls) {
        List<SampledSpan> failures = calls.stream()
                .map(Observation::span)
                .filter(call -> isFailedCall(call) && !isRetried(call))
                .toList();
        long survived = failures.stream()
                .map(SampledSpan::request)
                .filter(request -> request.isRequest() && !request.error && request.status < 400)
                .count();
        if (survived >= Math.max(CauseThresholds.CHARGES_MIN, CauseThresholds.HANDLED_SHARE * failures.size())) {
            handled.add(key);
        }
    }

    /** Empty if the request is good, or if its trouble may begin in a span that is still to be exported. */
    Optional<BadRequest> charge(SampledSpan request) {
        boolean failed = request.error || refused.contains(request);
        double slowMillis = baseline.slowMillis(request);
        boolean slow = request.millis() > slowMillis;
        if (!failed && !slow) {
            return Optional.empty();
        }
        Charge found = failed ? failure(request, 0) : delay(request);
        Charge charge = unfinished.follow(found).orElse(found);
        boolean early = (charge.kind() == Charge.Kind.UNANSWERED || !charge.equals(found))
                && charge.span().endNanos() > profile.sample.settledNanos()
                && !ErrorText.isUnreachable(charge.message());
        return early
                ? Optional.empty()
                : Optional.of(new BadRequest(
                        request, failed, slow, request.millis() > SymptomLimits.stalledMillis(slowMillis), charge));
    }

    /** Where the failure of this span began. */
    Charge failure(SampledSpan span, int depth) {
        SampledSpan below = depth < DEPTH_MAX ? failureBelow(span, depth) : null;
        if (below != null) {
            return failure(below, depth + 1);
        }
        String message = ErrorText.of(span);
        SampledSpan answer = span.answer();
        if (answer != null) {
            // A client that gave up on a busy server is a victim of the server's time.
            boolean gaveUp =
                    ErrorText.isTimeout(message) || answer.durationNanos >= CauseThresholds.MOST * span.durationNanos;
            return gaveUp ? delay(span) : failed(Charge.Kind.TRANSIT, answer.place(), span, message);
        }
        Optional<SampledSpan> lost =
                detachedWithin(span).filter(Charger::isFailedCall).findFirst();
        if (lost.isPresent() && depth < DEPTH_MAX) {
            return failure(lost.get(), depth + 1);
        }
        if (span.isUnanswered() && !entities.callee(span).equals(span.place())) {
            Charge.Kind kind = callKind(span);
            return kind == Charge.Kind.POOL && ErrorText.isUnreachable(message)
                    ? failed(Charge.Kind.CALL, entities.callee(span), span, message)
                    : failed(kind, kind == Charge.Kind.POOL ? span.place() : entities.callee(span), span, message);
        }
        return ownFailure(span, message);
    }

    /** Many clients record no span for a connection that they could not get, so the message has to tell. */
    private Charge ownFailure(SampledSpan span, String message) {
        if (!span.error && SpanOutcome.isRefusal(span.status)) {
            return failed(Charge.Kind.REFUSED, span.place(), span, message);
        }
        if (ErrorText.isPool(message) && !ErrorText.isUnreachable(message)) {
            return failed(Charge.Kind.POOL, span.place(), span, message);
        }
        if (ErrorText.isUnreachable(message) || ErrorText.isTimeout(message)) {
            Optional<Entity> named = entities.namedIn(message, span.place());
            if (named.isPresent()) {
                return failed(Charge.Kind.CALL, named.get(), span, message);
            }
        }
        if (span.request().millis() > baseline.slowMillis(span.request())) {
            Charge delay = delay(span);
            if (!delay.place().equals(span.place())
                    && delay.millis() >= span.millis() / 2
                    && (delay.failed()
                            || ErrorText.isGeneric(message)
                            || ErrorText.isTimeout(message)
                            || ErrorText.isClientGone(message)
                            || gaveUp(span, 0))) {
                return delay;
            }
        }
        return failed(Charge.Kind.OWN, span.place(), span, message);
    }

    /** Whether it ended without waiting for all its calls. If it did wait, a slow call does not explain an error of its own. */
    private static boolean gaveUp(SampledSpan span, int depth) {
        List<SampledSpan> local = span.children.stream()
                .filter(child -> !child.isAsynchronous() && !child.isRemoteChildOf(span))
                .toList();
        return (depth == 0 && local.isEmpty())
                || local.stream()
                        .anyMatch(child ->
                                child.endNanos() > span.endNanos() || (depth < DEPTH_MAX && gaveUp(child, depth + 1)));
    }

    private static Charge failed(Charge.Kind kind, Entity place, SampledSpan span, String message) {
        return new Charge(kind, place, span, true, span.millis(), message);
    }

    /** The last failure below the span that was neither retried with success nor handled. Wrappers and middleware often have no status. */
    private @Nullable SampledSpan failureBelow(SampledSpan span, int depth) {
        SampledSpan latest = null;
        for (SampledSpan child : span.children) {
            SampledSpan failure = null;
            if (child.isAsynchronous()) {
                continue;
            } else if (child.isRemoteChildOf(span)) {
                failure = child.error || SpanOutcome.isRefusal(child.status) ? child : null;
            } else if (child.isCall() ? isFailedCall(child) : child.error) {
                failure = child.isCall() && (isRetried(child) || isHandled(child)) ? null : child;
            } else if (depth < DEPTH_MAX && !child.isUnanswered()) {
                failure = failureBelow(child, depth + 1);
            }
            // An error handler's span ends last, but a failed call explains more.
            if (failure != null && (latest == null || isBetter(failure, latest, depth))) {
                latest = failure;
            }
        }
        return latest;
    }

    private boolean isBetter(SampledSpan failure, SampledSpan other, int depth) {
        boolean leads = failure.isCall()
                || failure.isRequest()
                || (depth < DEPTH_MAX && failureBelow(failure, depth + 1) != null);
        return leads && (!other.isCall() || failure.endNanos() >= other.endNanos());
    }

    static boolean isFailedCall(SampledSpan call) {
        return call.error || call.status >= 400;
    }

    private boolean isHandled(SampledSpan call) {
        return handled.contains(SeriesKey.ofCall(call, entities.callee(call)));
    }

    private boolean isRetried(SampledSpan call) {
        Entity callee = entities.callee(call);
        return profile.request(call.request()).calls.getOrDefault(SeriesKey.ofCall(call, callee), List.of()).stream()
                .anyMatch(later -> later.startNanos >= call.endNanos() && !isFailedCall(later));
    }

    /** The parts of the trace whose parent was lost or is still running, and that began during this span. */
    private Stream<SampledSpan> detachedWithin(SampledSpan span) {
        return profile.trace(span).stream()
                .filter(other -> other.parent == null
                        && other.hasParent
                        && other.startNanos > span.startNanos
                        && other.startNanos < span.endNanos()
                        && span.waiting().noneMatch(other::equals));
    }

    static boolean isPoolWait(SampledSpan call) {
        return POOL_OPERATION.matcher(call.operation).find();
    }

    private Charge.Kind callKind(SampledSpan call) {
        return isPoolWait(call)
                ? Charge.Kind.POOL
                : entities.callee(call).isService() ? Charge.Kind.UNANSWERED : Charge.Kind.CALL;
    }

    /** Where most of the time that this span took beyond its usual was spent. */
    Charge delay(SampledSpan span) {
        Map<Part, Delay> delays = new LinkedHashMap<>();
        addDelays(span, 1, delays, 0);
        Map.Entry<Part, Delay> worst =
                Collections.max(delays.entrySet(), Comparator.comparingDouble(each -> each.getValue().millis));
        SampledSpan shown = worst.getValue().span;
        // A call that is slow because it fails, after a timeout or retries, is best described by its error.
        return shown.isUnanswered()
                        && shown.error
                        && worst.getKey().kind() != Charge.Kind.REPEATS
                        && !shown.equals(span)
                ? new Charge(
                        worst.getKey().kind(),
                        worst.getKey().place(),
                        shown,
                        true,
                        worst.getValue().millis,
                        ErrorText.of(shown))
                : new Charge(worst.getKey().kind(), worst.getKey().place(), shown, false, worst.getValue().millis, "");
    }

    /** @param scale the part of the span's time that its request waited for, which is less than 1 among parallel calls */
    private void addDelays(SampledSpan span, double scale, Map<Part, Delay> delays, int depth) {
        double selfMillis = span.selfNanos() / 1e6;
        List<SampledSpan> below =
                span.children.stream().filter(child -> !child.isAsynchronous()).toList();
        double coveredMillis = span.millis() - selfMillis;
        if (below.isEmpty() && (!span.isCall() || entities.isTraced(span))) {
            below = detachedWithin(span)
                    .filter(part -> 2 * part.durationNanos >= span.durationNanos)
                    .limit(1)
                    .toList();
            coveredMillis = Math.min(
                    span.millis(),
                    below.stream().mapToDouble(SampledSpan::millis).sum());
            selfMillis -= coveredMillis;
        }

        Entity callee = span.isCall() ? entities.callee(span) : span.place();
        if (span.answer() != null) {
            add(
                    delays,
                    Charge.Kind.TRANSIT,
                    callee,
                    span,
                    scale * (selfMillis - baseline.meanMillis(SeriesKey.ofTransit(span.place(), callee))));
        } else if (span.isUnanswered() && !callee.equals(span.place())) {
            Charge.Kind kind = callKind(span);
            double added = selfMillis - baseline.meanMillis(SeriesKey.ofCall(span, callee));
            add(delays, kind, kind == Charge.Kind.POOL ? span.place() : callee, span, scale * added);
        } else {
            double added = selfMillis - baseline.meanMillis(SeriesKey.of(Signal.SELF_TIME, span));
            // A client that backs off between attempts waits for the callee.
            SampledSpan attempt = below.stream()
                    .filter(child -> child.isUnanswered() && child.error)
                    .findFirst()
                    .orElse(null);
            boolean backsOff = attempt != null
                    && !entities.callee(attempt).equals(span.place())
                    && callKind(attempt) != Charge.Kind.POOL;
            if (attempt != null && backsOff) {
                add(delays, callKind(attempt), entities.callee(attempt), attempt, scale * added);
            } else {
                add(delays, Charge.Kind.OWN, span.place(), span, scale * added);
            }
        }
        if (span.isRequest()) {
            addRepeats(span, scale, delays);
        }
        double overlap = Math.min(
                1,
                coveredMillis
                        / Math.max(
                                1e-6,
                                below.stream().mapToDouble(SampledSpan::millis).sum()));
        if (depth < DEPTH_MAX) {
            below.forEach(child -> addDelays(child, scale * overlap, delays, depth + 1));
        }
    }

    /** Calls that succeed and are made many more times than usual, or by requests that seldom make them, add their time at the caller. */
    private void addRepeats(SampledSpan request, double scale, Map<Part, Delay> delays) {
        profile.request(request).calls.forEach((key, all) -> {
            List<SampledSpan> calls =
                    all.stream().filter(call -> !isFailedCall(call)).toList();
            double usual = baseline.repeats.getOrDefault(key, 1.0);
            if (calls.size() >= Math.max(CauseThresholds.TRACES_MIN, CauseThresholds.AMPLIFICATION_FACTOR * usual)) {
                double total = Math.min(
                        request.millis(),
                        calls.stream().mapToDouble(SampledSpan::millis).sum());
                add(
                        delays,
                        Charge.Kind.REPEATS,
                        request.place(),
                        calls.get(0),
                        scale * total * (1 - usual / calls.size()));
            } else if (!calls.isEmpty() && baseline.rareShare(request, key).isPresent()) {
                double millis = Math.min(calls.get(0).millis(), baseline.meanMillis(key));
                add(delays, Charge.Kind.REPEATS, request.place(), calls.get(0), scale * millis);
            }
        });
    }

    private static void add(Map<Part, Delay> delays, Charge.Kind kind, Entity place, SampledSpan span, double millis) {
        delays.merge(new Part(kind, place, span.place()), new Delay(span, Math.max(0, millis)), Delay::plus);
    }
}
