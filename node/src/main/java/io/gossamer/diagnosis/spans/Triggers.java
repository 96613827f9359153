package io.gossamer.diagnosis.spans;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.Change;
import io.gossamer.services.SymptomLimits;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.topology.Entity;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks for what set off the trouble at a place: a new version or flag at or upstream of it, another change, or more load. */
final class Triggers {
    private static final int CHANGES_MAX = 5;
    private static final int CONTRASTS_MAX = 3;

    /** The changes that are worth listing, the latest first. */
    final List<Change> changes;

    private final Hypothesis hypothesis;
    private final Hypotheses all;
    private final Entities entities;
    private final Load load;
    private final List<Contrast> contrasts;
    private final List<Change> nearby;
    private final long onset;

    Triggers(Hypothesis hypothesis, Hypotheses all, List<Change> known) {
        this.hypothesis = hypothesis;
        this.all = all;
        entities = all.entities;
        onset = hypothesis.onsetNanos();
        load = new Load(hypothesis, all);
        contrasts = isInfrastructure() ? List.of() : Contrast.find(hypothesis, all);
        nearby = known.stream()
                .filter(change ->
                        Timestamps.toNanos(change.getAt()) >= onset - CauseThresholds.CHANGE_NANOS && concerns(change))
                .sorted(Comparator.comparing(Change::getAt, Timestamps.comparator())
                        .reversed())
                .toList();
        changes = nearby.stream()
                .filter(change -> Timestamps.toNanos(change.getAt()) <= onset + CauseThresholds.SLACK_NANOS)
                .limit(CHANGES_MAX)
                .toList();
    }

    private boolean isInfrastructure() {
        return hypothesis.place.kind() == Entity.Kind.HOST || hypothesis.place.kind() == Entity.Kind.LINK;
    }

    private boolean concerns(Change change) {
        if (change.getService().isEmpty()) {
            return change.getHost().isEmpty() || hypothesis.nodes.contains(change.getHost());
        }
        return isAbout(change, hypothesis.place)
                || hypothesis.covered.stream()
                        .map(bad -> bad.span().place())
                        .distinct()
                        .anyMatch(service -> isAbout(change, service));
    }

    private static boolean isAbout(Change change, Entity place) {
        return place.isService()
                && change.getService().equals(place.service().name())
                && (change.getEnvironment().isEmpty()
                        || change.getEnvironment().equals(place.service().environment()));
    }

    Trigger find() {
        contrasts.stream().limit(1).forEach(contrast -> hypothesis.note("attribute", contrast.evidence()));
        if (isInfrastructure() || hypothesis.charges.isEmpty()) {
            return plain();
        }
        Optional<Load.Amplification> amplified = hypothesis.isWaiting() ? load.amplification(false) : Optional.empty();
        Optional<Trigger> setting = newSettings().stream()
                .flatMap(attribute -> blame(attribute).stream())
                .findFirst();
        return setting.or(() -> amplified.map(this::blame))
                .or(() -> hypothesis.isWaiting() ? load.surge() : Optional.empty())
                .or(this::restartedCaller)
                .orElseGet(this::plain);
    }

    /** The versions and flag variants that nearly all bad requests have, and that are new or that good requests lack; the nearest first. */
    private List<Contrast.Attribute> newSettings() {
        Map<TraceId, SampledSpan> spans = new HashMap<>();
        hypothesis.charges.forEach(charge -> spans.put(charge.span().trace, charge.span()));
        SampledSpan example = hypothesis.typical().get(0).span();
        // A service that answered earlier in the trace may have supplied the data that is now refused.
        Stream<SampledSpan> suppliers = all.profile.trace(example).stream()
                .filter(span -> !hypothesis.isWaiting() && span.isRequest() && span.startNanos < example.startNanos);
        List<Entity> path = Stream.concat(
                        Stream.of(hypothesis.place),
                        Stream.concat(example.waiting(), suppliers).map(SampledSpan::place))
                .distinct()
                .toList();
        Set<Contrast.Attribute> contrasting =
                contrasts.stream().map(Contrast::attribute).collect(Collectors.toSet());
        return Contrast.count(spans.values(), all.profile).entrySet().stream()
                .filter(each -> each.getValue() >= CauseThresholds.MOST * spans.size())
                .map(Map.Entry::getKey)
                .filter(attribute -> (attribute.isVersion() || attribute.isFlag())
                        && !attribute.value().isEmpty())
                .filter(attribute ->
                        contrasting.contains(attribute) || (path.contains(attribute.service()) && isNew(attribute)))
                .sorted(Comparator.comparing((Contrast.Attribute attribute) -> !contrasting.contains(attribute))
                        .thenComparingInt(attribute -> path.indexOf(attribute.service()))
                        .thenComparing(Contrast.Attribute::key))
                .toList();
    }

    private boolean isNew(Contrast.Attribute attribute) {
        Map<Contrast.Attribute, Long> seen = all.baseline.firstSeenNanos;
        long first = seen.getOrDefault(attribute, Long.MAX_VALUE);
        boolean replaced = seen.entrySet().stream()
                .anyMatch(other -> other.getKey().service().equals(attribute.service())
                        && (other.getKey().key().equals(attribute.key())
                                || (attribute.isFlag() && first == Long.MAX_VALUE))
                        && other.getValue() < first - CauseThresholds.SLACK_NANOS);
        // One that the range or the list of changes shows well before the onset did not set it off.
        long appeared = all.profile.requestsOf(attribute.service()).stream()
                .filter(request ->
                        attribute.isVersion() && request.source.version().equals(attribute.value()))
                .mapToLong(request -> request.startNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        long deployed = nearby.stream()
                .filter(change ->
                        isAbout(change, attribute.service()) && change.getTo().equals(attribute.value()))
                .filter(change -> change.getKind().equals(attribute.isFlag() ? "flag" : "deploy"))
                .mapToLong(change -> Timestamps.toNanos(change.getAt()))
                .max()
                .orElse(Long.MAX_VALUE);
        return replaced && Math.min(first, Math.min(appeared, deployed)) >= onset - CauseThresholds.TRIGGER_NANOS;
    }

    /** A change upstream is guilty only if the trouble depends on what is asked. Otherwise it is a coincidence until shown to be more. */
    private Optional<Trigger> blame(Contrast.Attribute attribute) {
        Entity service = attribute.service();
        boolean own = service.equals(hypothesis.place);
        Optional<Load.Amplification> amplified =
                load.amplification(true).filter(each -> each.caller().equals(service));
        boolean contrasting =
                contrasts.stream().anyMatch(contrast -> contrast.attribute().equals(attribute));
        if (!own
                && !contrasting
                && !dependsOnRequest()
                && !(hypothesis.isWaiting() && (amplified.isPresent() || load.isMultipliedBy(service)))) {
            return Optional.empty();
        }
        String name = entities.name(service);
        Map<String, String> attributes = Collections.singletonMap(attribute.key(), attribute.value());
        Trigger trigger = attribute.isVersion()
                ? new Trigger(
                        Cause.VERSION,
                        service,
                        name + " version " + Phrases.name(attribute.value()),
                        "",
                        "",
                        attributes)
                : new Trigger(Cause.SERVICE, service, name + " with " + attribute, "", "", attributes);
        if (!contrasting) {
            hypothesis.note(
                    "change",
                    (attribute.isVersion()
                                    ? "Version " + Phrases.name(attribute.value()) + " of " + name
                                    : "The " + attribute)
                            + " first appeared when the trouble began.");
        }
        boolean described = hypothesis.typical().get(0).kind() == Charge.Kind.REPEATS;
        return Optional.of(
                amplified.isPresent() && !described
                        ? trigger.withOpening(trigger.subject() + amplifies(amplified.get()))
                        : trigger);
    }

    private boolean dependsOnRequest() {
        return hypothesis.share(charge -> {
                    boolean answered = charge.failed() && !charge.isWaiting() && !charge.isUnreachable();
                    SampledSpan call = charge.span().isCall()
                            ? charge.span()
                            : charge.span().request().parent;
                    boolean newCall = call != null
                            && call.isCall()
                            && !all.baseline.repeats.containsKey(SeriesKey.ofCall(call, entities.callee(call)));
                    // A caller that gives up on a callee that is as fast as ever has shortened its timeout.
                    boolean impatient = !charge.failed() && charge.millis() < SymptomLimits.slowMillis(0);
                    return answered
                            || impatient
                            || (newCall && charge.span().isCall() == charge.isTimedByCaller() && !isConnecting(charge));
                })
                >= 0.5;
    }

    /** Opening a connection is rare in healthy times, so it is not new for being missing from the baseline. */
    private boolean isConnecting(Charge charge) {
        return charge.isUnreachable()
                && all.baseline.entities.calledBy(charge.span().place()).contains(charge.place());
    }

    /** A caller that is turned away from the moment it starts has probably been given wrong settings. */
    private Optional<Trigger> restartedCaller() {
        List<SampledSpan.Source> callers = hypothesis.charges.stream()
                .filter(charge -> charge.failed() && !charge.isWaiting())
                .map(charge -> charge.kind() == Charge.Kind.REFUSED
                        ? charge.span().parent
                        : charge.isTimedByCaller() ? charge.span() : null)
                .filter(Objects::nonNull)
                .map(span -> span.source)
                .toList();
        if (callers.size() < CauseThresholds.MOST * hypothesis.charges.size() || !dependsOnRequest()) {
            return Optional.empty();
        }
        Entity caller = Series.mostCommon(callers.stream().map(source -> source.place));
        if (callers.stream()
                        .filter(source -> source.place.equals(caller) && isNew(source))
                        .count()
                < CauseThresholds.MOST * callers.size()) {
            return Optional.empty();
        }
        List<String> nodes =
                callers.stream().map(source -> source.node).distinct().toList();
        boolean one = nodes.size() == 1 && entities.nodesOf(caller).size() > 1;
        String subject = entities.name(caller) + (one ? " on " + nodes.get(0) : "");
        hypothesis.note(
                "change",
                "Only processes of " + entities.name(caller) + " that started when the trouble began are affected.");
        return Optional.of(new Trigger(
                one ? Cause.INSTANCE : Cause.SERVICE,
                caller,
                subject,
                "",
                changes.stream()
                        .filter(this::isCallersConfiguration)
                        .findFirst()
                        .map(Triggers::justBefore)
                        .orElse(" (it has just restarted)"),
                Collections.singletonMap(Contrast.NODE, String.join(",", nodes))));
    }

    private boolean isNew(SampledSpan.Source process) {
        return all.baseline.requests.containsKey(process.place)
                && all.baseline.firstSeenNanos.getOrDefault(
                                new Contrast.Attribute(process.place, Contrast.NODE, process.instance()),
                                Long.MAX_VALUE)
                        >= onset - CauseThresholds.SLACK_NANOS
                && nearby.stream()
                        .filter(change -> isAbout(change, process.place)
                                && change.getHost().equals(process.node)
                                && !change.getKind().equals("flag"))
                        .findFirst()
                        .filter(change -> Timestamps.toNanos(change.getAt()) < onset - CauseThresholds.SLACK_NANOS
                                && Timestamps.toNanos(change.getAt()) > onset - CauseThresholds.TRIGGER_NANOS)
                        .isEmpty();
    }

    private Trigger blame(Load.Amplification amplified) {
        String name = entities.name(amplified.caller());
        Trigger trigger = new Trigger(Cause.SERVICE, amplified.caller(), name, "", "", Map.of());
        return hypothesis.typical().get(0).kind() == Charge.Kind.REPEATS
                ? trigger
                : trigger.withOpening(name + amplifies(amplified));
    }

    private String amplifies(Load.Amplification amplified) {
        String text = String.format(
                Locale.ROOT,
                " calls %s %.1f times per request instead of %.1f",
                entities.name(amplified.callee()),
                amplified.calls(),
                amplified.usual());
        hypothesis.note("load", entities.name(amplified.caller()) + text + ".");
        return text;
    }

    /** The place itself, narrowed to an instance or an attribute, and with its own latest change. */
    private Trigger plain() {
        Entity place = hypothesis.place;
        String name = entities.name(place);
        Map<String, String> attributes = new TreeMap<>();
        contrasts.stream()
                .limit(CONTRASTS_MAX)
                .forEach(each ->
                        attributes.put(each.attribute().key(), each.attribute().value()));
        String kind = switch (place.kind()) {
            case SERVICE -> Cause.SERVICE;
            case DEPENDENCY, INSTANCE, ENDPOINT, PRODUCT, TARGET -> Cause.DEPENDENCY;
            case HOST -> Cause.HOST;
            case LINK -> Cause.NETWORK;
        };
        Trigger trigger = new Trigger(kind, place, name, "", "", attributes);
        if (!contrasts.isEmpty()) {
            Contrast.Attribute best = contrasts.get(0).attribute();
            // A dependency that serves the other instances well is not at fault.
            boolean calls = hypothesis.share(charge ->
                            charge.isTimedByCaller() && charge.span().place().equals(best.service()))
                    >= CauseThresholds.MOST;
            trigger = best.isInstance() && (best.service().equals(place) || calls)
                    ? new Trigger(
                            Cause.INSTANCE,
                            best.service(),
                            entities.name(best.service()) + " on " + instanceName(best),
                            "",
                            "",
                            attributes)
                    : trigger.withEnding(" for " + best);
        }
        hypothesis.ambiguous |= hypothesis.condition.isEmpty() && contrasts.isEmpty() && isJitter();
        hypothesis.ambiguous |= hypothesis.share(charge -> charge.kind() == Charge.Kind.REFUSED
                        && List.of(400, 422).contains(charge.span().status))
                >= 0.5;
        return trigger.withEnding(ownChange());
    }

    /** A process id or a generated instance id means little without its node. */
    private String instanceName(Contrast.Attribute instance) {
        if (!instance.value().matches("[0-9a-f-]+")) {
            return Phrases.name(instance.value());
        }
        return hypothesis.charges.stream()
                        .flatMap(
                                charge -> Stream.of(charge.span(), charge.span().answer()))
                        .filter(span -> span != null && span.place().equals(instance.service()))
                        .map(span -> span.source.node)
                        .findFirst()
                        .orElse("one host")
                + " (process "
                + instance.value().substring(0, Math.min(8, instance.value().length())) + ")";
    }

    private boolean isJitter() {
        long calls = hypothesis.charges.stream()
                .map(Charge::span)
                .filter(SampledSpan::isCall)
                .map(call -> SeriesKey.ofCall(call, entities.callee(call)))
                .distinct()
                .flatMap(key -> all.profile.series.getOrDefault(key, List.of()).stream())
                .filter(each -> each.span().startNanos >= onset)
                .count();
        return hypothesis.share(charge -> charge.isTimedByCaller() && !charge.failed()) >= 0.5
                && hypothesis.millis() < CauseThresholds.JITTER_MILLIS
                && hypothesis.charges.size() < CauseThresholds.SHARE_MIN * calls;
    }

    private String ownChange() {
        List<Change> own = nearby.stream()
                .filter(change -> Timestamps.toNanos(change.getAt()) >= onset - CauseThresholds.TRIGGER_NANOS)
                .filter(change -> isAbout(change, hypothesis.place)
                        || isCallersConfiguration(change)
                        || (change.getService().isEmpty() && isOwnHost(change)))
                .toList();
        long restarts = own.stream()
                .filter(change -> change.getKind().equals("restart"))
                .count();
        if (restarts >= CauseThresholds.RESTARTS_MIN) {
            return " (it has restarted " + restarts + " times)";
        }
        return own.stream()
                .filter(changes::contains)
                .filter(change -> !change.getKind().equals("scale") || hypothesis.isWaiting())
                .findFirst()
                .map(Triggers::justBefore)
                .or(this::earlierRelease)
                .orElse("");
    }

    /** A release that served well at first may leak, or may have nothing to do with the trouble. It is mentioned, but not blamed. */
    private Optional<String> earlierRelease() {
        return changes.stream()
                .filter(change -> List.of("deploy", "flag").contains(change.getKind())
                        && isAbout(change, hypothesis.place)
                        && Timestamps.toNanos(change.getAt()) >= onset - CauseThresholds.RECENT_RELEASE_NANOS)
                .findFirst()
                .map(change -> " ("
                        + Math.round((onset - Timestamps.toNanos(change.getAt())) / 60e9)
                        + " min before: " + Phrases.name(change.getSummary()) + ")");
    }

    private static String justBefore(Change change) {
        return " (just before: " + Phrases.name(change.getSummary()) + ")";
    }

    /** Telemetry does not show a change of configuration, so one that was reported counts if the trouble depends on what is asked. */
    private boolean isCallersConfiguration(Change change) {
        return change.getKind().equals("config")
                && Timestamps.toNanos(change.getAt()) >= onset - CauseThresholds.TRIGGER_NANOS
                && hypothesis.share(charge -> isAbout(change, charge.span().place())) >= CauseThresholds.MOST
                && dependsOnRequest();
    }

    /** A change to one of a host's programs concerns a dependency only if it bears that name. */
    private boolean isOwnHost(Change change) {
        String system = entities.describe(hypothesis.place).system();
        String program = change.getProgram().toLowerCase(Locale.ROOT);
        return program.isEmpty() || (system.length() > 3 && program.contains(system.substring(0, 4)));
    }
}
