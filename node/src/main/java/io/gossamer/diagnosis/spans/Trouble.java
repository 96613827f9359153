package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.text.Escape;
import io.gossamer.topology.Entity;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says what is wrong at the place of a hypothesis, from its typical charges. */
final class Trouble {
    private static final int STATEMENT_LENGTH_MAX = 48;

    private final Hypothesis hypothesis;
    private final Hypotheses all;
    private final Entities entities;

    /** The typical charges of the most common operation. */
    private final List<Charge> charges;

    private final Charge example;
    private final SeriesKey key;

    /** The hypothesis must have charges. */
    Trouble(Hypothesis hypothesis, Hypotheses all) {
        this.hypothesis = hypothesis;
        this.all = all;
        entities = all.entities;
        List<Charge> typical = hypothesis.typical();
        SeriesKey common = Series.mostCommon(typical.stream().map(this::key));
        charges = typical.stream().filter(charge -> key(charge).equals(common)).toList();
        example = exampleOf(charges);
        key = common;
    }

    /** The usual 404s of an operation are among the refusals of an outage. */
    private static Charge exampleOf(List<Charge> charges) {
        if (charges.get(0).kind() != Charge.Kind.REFUSED) {
            return charges.get(0);
        }
        int status = Series.mostCommon(charges.stream().map(charge -> charge.span().status));
        return charges.stream()
                .filter(charge -> charge.span().status == status)
                .findFirst()
                .orElseThrow();
    }

    private SeriesKey key(Charge charge) {
        SampledSpan span = charge.span();
        if (charge.kind() == Charge.Kind.TRANSIT) {
            return SeriesKey.ofTransit(span.place(), charge.place());
        }
        return span.isCall()
                ? SeriesKey.ofCall(span, entities.callee(span))
                : SeriesKey.of(Signal.REQUESTS, span.request());
    }

    boolean isFailure() {
        return example.failed();
    }

    /** The service that recorded it. */
    Entity witness() {
        return example.span().place();
    }

    String operation() {
        SampledSpan span = example.span();
        if (!span.isCall()) {
            return Phrases.name(span.request().operation);
        }
        return callName(span.operation, span.peer.detail(), !span.peer.system().isEmpty());
    }

    /** Some SDKs name a call only after its verb, or its verb and database. */
    static String callName(String operation, String detail, boolean query) {
        if (query && !detail.isEmpty() && (operation.contains(":") || !operation.contains(" "))) {
            return Escape.truncate(detail.replaceFirst("(?i) ?(\\(|\\bwhere |\\bset ).*", ""), STATEMENT_LENGTH_MAX);
        }
        boolean bare = !operation.contains(" ") && !operation.contains("/");
        return Phrases.name(bare ? (operation + " " + detail).strip() : operation);
    }

    /** Completes "SUBJECT: …", where the subject is the guilty place. */
    String clause(Entity guilty) {
        if (!hypothesis.condition.isEmpty() && guilty.equals(hypothesis.place)) {
            return hypothesis.condition;
        }
        boolean here = guilty.equals(example.place()) || !guilty.isService();
        String place = entities.name(example.place());
        String where = here ? "" : " in " + place;
        String callee = entities.name(key.peer());
        String calls = guilty.equals(witness())
                ? "calls to " + callee
                : "calls from " + entities.name(witness()) + (here ? "" : " to " + callee);
        return switch (example.kind()) {
            case OWN -> operation() + where + (isFailure() ? fails() : takes());
            // A pool that cannot connect looks the same as one that is in use.
            case POOL ->
                (here ? "it" : place)
                        + (isFailure()
                                ? " gets no connection from its pool"
                                : " waits " + Phrases.time(hypothesis.millis()) + " for a connection from its pool");
            case REPEATS ->
                Phrases.name(example.span().request().operation) + " calls " + operation() + " at " + callee + " "
                        + frequency();
            case REFUSED ->
                (here ? "it" : place) + " refuses " + operation() + " with status " + example.span().status
                        + (example.message().startsWith("HTTP ") ? "" : " (" + Phrases.quote(example.message()) + ")");
            case TRANSIT ->
                isFailure() ? calls + " fail" + message() : calls + " spend " + times() + " in transit or queued";
            case UNANSWERED ->
                isFailure() ? calls + " fail" + message() : calls + " take " + times() + " and have no server spans";
            case HANGS -> example.message() + (here ? "" : " to " + place) + " does not return";
            case CALL -> {
                if (example.isUnreachable() || !example.span().isCall()) {
                    yield "connections" + (here ? "" : " to " + place) + " fail" + message();
                }
                yield operation() + (here ? "" : " at " + place) + (isFailure() ? fails() : takes());
            }
        };
    }

    private String frequency() {
        SampledSpan request = example.span().request();
        int times =
                all.profile.request(request).calls.getOrDefault(key, List.of()).size();
        Optional<Double> rare =
                all.baseline.rareShare(request, key).filter(share -> times < CauseThresholds.TRACES_MIN);
        if (rare.isEmpty()) {
            return String.format(
                    Locale.ROOT, "%d times instead of %.0f", times, all.baseline.repeats.getOrDefault(key, 0.0));
        }
        long onset = hypothesis.onsetNanos();
        List<Observation> since =
                all.profile.series.getOrDefault(SeriesKey.of(Signal.REQUESTS, request), List.of()).stream()
                        .filter(each -> each.span().endNanos() >= onset)
                        .toList();
        double share = Series.share(
                since, each -> all.profile.request(each.span()).calls.containsKey(key));
        return "in " + Phrases.percent(share) + " of cases instead of " + Phrases.percent(rare.get());
    }

    private String fails() {
        double share = share();
        return " fails"
                + (share > 0 && share < CauseThresholds.MOST ? " in " + Phrases.percent(share) + " of cases" : "")
                + message();
    }

    private String takes() {
        double share = share();
        return " takes " + times() + (share > 0 && share < 0.5 ? " in " + Phrases.percent(share) + " of cases" : "");
    }

    /** How much of this work went wrong since the onset, in the processes where any did. */
    private double share() {
        long onset = hypothesis.onsetNanos();
        Set<String> processes =
                charges.stream().map(charge -> charge.span().source.instance()).collect(Collectors.toSet());
        List<SampledSpan> since = all.profile.series.getOrDefault(key, List.of()).stream()
                .filter(each -> each.counted()
                        && each.span().endNanos() >= onset
                        && processes.contains(each.span().source.instance()))
                .map(Observation::span)
                .toList();
        Set<TraceId> hit =
                hypothesis.covered.stream().map(bad -> bad.span().trace).collect(Collectors.toSet());
        long bad = since.stream()
                .filter(span -> isFailure() ? span.error : hit.contains(span.trace))
                .count();
        return bad == 0 ? all.profile.sample.requestsOf(witness()).failedShare() : (double) bad / since.size();
    }

    private String times() {
        double median = Series.quantile(
                charges.stream()
                        .map(Charge::span)
                        .mapToDouble(span -> key.signal() == Signal.TRANSIT
                                ? span.selfNanos() / 1e6
                                : span.isCall() ? span.millis() : span.request().millis())
                        .sorted()
                        .toArray(),
                0.5);
        return Phrases.time(median)
                + (all.baseline.values.containsKey(key)
                        ? " instead of " + Phrases.time(all.baseline.meanMillis(key))
                        : " and is new");
    }

    /** The most common message, as an example if its details vary. */
    private String message() {
        List<String> same = quotations();
        return same.isEmpty() ? "" : (same.size() > 1 ? " with errors like " : " with ") + same.get(0);
    }

    private List<String> quotations() {
        List<String> messages = hypothesis.typical().stream()
                .map(Charge::message)
                .filter(text -> !text.isEmpty())
                .toList();
        if (messages.isEmpty()) {
            return List.of();
        }
        // Running out of memory fails requests in many ways.
        List<String> memory = messages.stream().filter(ErrorText::isOutOfMemory).toList();
        String template = Series.mostCommon(
                (memory.isEmpty() ? messages : memory).stream().map(text -> Templates.ofLog(0, text)));
        return messages.stream()
                .filter(text -> Templates.ofLog(0, text).equals(template))
                .map(Phrases::quote)
                .distinct()
                .toList();
    }

    CauseSuspect.Evidence evidence() {
        long traces = hypothesis.charges.stream()
                .map(charge -> charge.span().trace)
                .distinct()
                .count();
        String place = entities.name(example.place());
        String signal = isFailure()
                ? "errors"
                : switch (example.kind()) {
                    case OWN, REFUSED -> "self_time";
                    case POOL -> "saturation";
                    case REPEATS -> "calls";
                    case TRANSIT -> "transit";
                    case UNANSWERED, CALL, HANGS -> "dependency";
                };
        String seen = example.isTimedByCaller()
                ? "calls from " + entities.name(witness()) + " to "
                        + (example.place().equals(witness()) ? entities.name(key.peer()) : place)
                : operation() + " in " + place;
        String text = example.kind() == Charge.Kind.HANGS
                ? "In " + traces + " sampled traces, the spans end where " + example.message() + " usually follows"
                : isFailure()
                        ? "In " + traces + " sampled traces, the failure begins at " + seen
                        : "In " + traces + " sampled traces, most of the added time, typically "
                                + Phrases.time(hypothesis.millis()) + ", is spent in " + seen;
        CauseSuspect.Evidence.Builder evidence =
                CauseSuspect.Evidence.newBuilder().setSignal(signal).setText(text + ".");
        if (isFailure() && example.kind() != Charge.Kind.HANGS) {
            quotations().stream()
                    .findFirst()
                    .ifPresent(quotation -> evidence.setText(text + message() + ".")
                            .setQuotation(quotation)
                            .setBrief(text + "."));
        }
        return evidence.build();
    }
}
