package io.gossamer.diagnosis.spans;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.CauseSampleReply.LogCount;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.services.Surprise;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.topology.Entity;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Adds the suspects that hurt no request as far as spans show: drifting series, new untraced errors, and silent services. They never page. */
final class Hints {
    private static final int LINES_MIN = 5;
    private static final double LOG_FACTOR_MIN = 10;
    private static final int EVIDENCE_MAX = 6;

    /** On the scale of {@link Anomaly#score}. */
    private static final double ERROR_LINE_SCORE = 1.5;

    private static final double WARNING_LINE_SCORE = 0.6;
    private static final double SILENCE_SCORE = 0.9;

    /** The strongest kind of evidence counts fully, and each other kind by this much. */
    private static final double CORROBORATION = 0.4;

    /** One sign that a place has changed. {@code clause} completes "PLACE: …". */
    private record Hint(
            String signal,
            double score,
            double surprise,
            Entity witness,
            String clause,
            String symptom,
            long onsetNanos,
            List<TraceId> examples) {}

    private final Hypotheses all;
    private final Map<Entity, List<Hint>> byPlace = new TreeMap<>();

    private Hints(Hypotheses all) {
        this.all = all;
    }

    /** A hint about a place that is already a suspect strengthens it. */
    static void addTo(List<Cause> causes, Drift drift, Hypotheses all, Predicate<Entity> wanted) {
        Hints hints = new Hints(all);
        hints.addDrift(drift, wanted);
        hints.addUntracedLogs(wanted);
        if (causes.stream().noneMatch(Cause::isConfident)) {
            hints.addSilentServices(wanted);
        }
        hints.byPlace.forEach((place, found) -> hints.merge(place, found, causes));
    }

    private void add(Entity place, Hint hint) {
        byPlace.computeIfAbsent(place, first -> new ArrayList<>()).add(hint);
    }

    private void addDrift(Drift drift, Predicate<Entity> wanted) {
        List<Anomaly> tested = drift.tested.stream()
                .filter(anomaly -> anomaly.all().stream()
                        .anyMatch(each ->
                                each.span().waiting().map(SampledSpan::place).anyMatch(wanted)))
                .toList();
        for (Anomaly anomaly : tested) {
            if (anomaly.signal() != Signal.TRANSIT
                    && anomaly.surprise() >= CauseThresholds.SURPRISE_MIN
                    && anomaly.score() >= CauseThresholds.DRIFT_SCORE_MIN / 3) {
                Entity place = anomaly.signal() == Signal.CALL_TIME
                        ? anomaly.key().peer()
                        : anomaly.key().service();
                add(place, hint(anomaly, place, anomaly.score()));
            }
        }
        List<Anomaly> edges = tested.stream()
                .filter(anomaly -> anomaly.signal() == Signal.TRANSIT)
                .sorted(Comparator.comparingDouble(Anomaly::score).reversed())
                .toList();
        for (TransitBlame.Blame blame : TransitBlame.assign(edges, this::selfTimeScore)) {
            add(blame.service(), hint(blame.edges().get(0), blame.service(), blame.score()));
        }
    }

    private double selfTimeScore(Entity service) {
        return byPlace.getOrDefault(service, List.of()).stream()
                .filter(hint -> hint.signal().equals(Signal.SELF_TIME.label))
                .mapToDouble(Hint::score)
                .max()
                .orElse(0);
    }

    private Hint hint(Anomaly anomaly, Entity place, double score) {
        SeriesKey key = anomaly.key();
        String operation = Phrases.name(key.operation().split("\n", 2)[0]);
        String times = Phrases.time(anomaly.after()) + " instead of " + Phrases.time(anomaly.before());
        String clause = switch (key.signal()) {
            case SELF_TIME, REQUESTS -> operation + " spends " + times + " in its own code";
            case CALL_TIME -> operation + " takes " + times;
            case TRANSIT ->
                "calls "
                        + (place.equals(key.service())
                                ? "to " + all.entities.name(key.peer())
                                : "from " + all.entities.name(key.service()))
                        + " spend " + times + " in transit or queued";
            case QUEUE_TIME -> "messages for " + operation + " wait " + times;
            case CALLS, LOGS -> operation + " " + behaviour(anomaly);
        };
        long onset = onsetNanos(anomaly);
        return new Hint(
                key.signal().label,
                score,
                anomaly.surprise(),
                key.service(),
                clause,
                key.signal().isBehaviour() ? "behaviour" : "latency",
                onset,
                SampledSpan.examples(anomaly.bad().stream().map(Observation::span), onset, 3));
    }

    /** The start of the first bad observation after the most likely change point, or of the first bad one if the share never changes. */
    private static long onsetNanos(Anomaly anomaly) {
        List<Observation> all = anomaly.all();
        int bad = anomaly.bad().size();
        long onset = anomaly.bad().stream()
                .mapToLong(each -> each.span().startNanos)
                .min()
                .orElse(all.get(0).span().startNanos);
        double best = CauseThresholds.SURPRISE_MIN + 1;
        int badBefore = 0;
        for (int i = 0; i < all.size(); i++) {
            if (anomaly.isBad().test(all.get(i))) {
                double surprise = Surprise.between(
                        (double) (bad - badBefore) / (all.size() - i),
                        all.size() - i,
                        (double) badBefore / Math.max(1, i),
                        i);
                if (surprise > best) {
                    best = surprise;
                    onset = all.get(i).span().startNanos;
                }
                badBefore++;
            }
        }
        return onset;
    }

    private String behaviour(Anomaly anomaly) {
        Profile.Event event = anomaly.event().orElseThrow();
        SampledSpan.Log log = all.profile.logExamples.getOrDefault(event, all.baseline.logExamples.get(event));
        String action = log == null ? "calls " + Phrases.name(event.name()) : "logs " + Phrases.quote(log.example());
        if (anomaly.after() < anomaly.before()) {
            return anomaly.after() == 0 ? "no longer " + action : action + " less often";
        }
        return anomaly.before() == 0 ? "now " + action : action + " more often";
    }

    /** Lines without a trace id cannot be tied to requests, so they are compared per second. */
    private void addUntracedLogs(Predicate<Entity> wanted) {
        Sample sample = all.profile.sample;
        Sample before = all.baseline.totals;
        if (before.seconds() == 0) {
            return;
        }
        new TreeMap<>(sample.untracedLogs()).forEach((name, lines) -> {
            Entity service = all.baseline.requests.keySet().stream()
                    .filter(known -> known.service().name().equals(name))
                    .min(Comparator.naturalOrder())
                    .orElse(Entity.service(ServiceId.of(name)));
            lines.stream()
                    .filter(line -> wanted.test(service)
                            && line.getSeen() >= LINES_MIN
                            && line.getEstimated() / sample.seconds()
                                    >= LOG_FACTOR_MIN * (count(before, name, line) + 0.5) / before.seconds())
                    .max(Comparator.comparing((LogCount line) -> line.getSeverity() >= Templates.ERROR)
                            .thenComparingDouble(LogCount::getEstimated))
                    .ifPresent(line -> {
                        boolean error = line.getSeverity() >= Templates.ERROR;
                        add(
                                service,
                                new Hint(
                                        "logs",
                                        error ? ERROR_LINE_SCORE : WARNING_LINE_SCORE,
                                        CauseThresholds.CERTAIN_SURPRISE,
                                        service,
                                        "it logs " + Phrases.quote(line.getExample()),
                                        "behaviour",
                                        line.getFirstNanos(),
                                        List.of()));
                    });
        });
    }

    private static double count(Sample sample, String service, LogCount line) {
        return sample.untracedLogs().getOrDefault(service, List.of()).stream()
                .filter(other -> other.getTemplate().equals(line.getTemplate()))
                .mapToDouble(LogCount::getEstimated)
                .sum();
    }

    /** Without an alert to say more, a stopped consumer and a broken exporter look alike. */
    private void addSilentServices(Predicate<Entity> wanted) {
        Sample before = all.baseline.totals;
        for (Entity service : new TreeSet<>(all.baseline.requests.keySet())) {
            if (all.profile.sample.requests().containsKey(service.service().name())) {
                continue;
            }
            all.baseline.entities.callersOf(service).stream()
                    .filter(caller -> wanted.test(caller) || wanted.test(service))
                    .filter(caller -> before.requestsOf(service).estimated()
                                    / Math.max(1, before.requestsOf(caller).estimated())
                                    * all.profile.sample.requestsOf(caller).estimated()
                            >= CauseThresholds.EXPECTED_REQUESTS_MIN)
                    .findFirst()
                    .ifPresent(caller -> add(
                            service,
                            new Hint(
                                    "silence",
                                    SILENCE_SCORE,
                                    CauseThresholds.SURPRISE_MIN,
                                    service,
                                    "it has sent no spans, although " + all.entities.name(caller) + " is still active",
                                    "",
                                    0,
                                    List.of())));
        }
    }

    private void merge(Entity place, List<Hint> hints, List<Cause> causes) {
        hints.sort(Comparator.comparingDouble(Hint::score).reversed().thenComparing(Hint::clause));
        Map<String, Hint> best = new LinkedHashMap<>();
        hints.forEach(hint -> best.putIfAbsent(hint.signal(), hint));
        Hint lead = hints.get(0);
        double score = lead.score()
                + CORROBORATION
                        * (best.values().stream().mapToDouble(Hint::score).sum() - lead.score());
        if (score < CauseThresholds.DRIFT_SCORE_MIN) {
            return;
        }
        String name = all.entities.name(place);
        Optional<Cause> known = causes.stream()
                .filter(cause -> cause.suspect().getIdentity().equals(place.key()))
                .findFirst();
        CauseSuspect.Builder suspect =
                known.map(cause -> cause.suspect().toBuilder()).orElseGet(() -> suspect(place, name, lead, score));
        // A delay that has been charged to the place also shows as its drift, and counts once.
        double own = suspect.getScore();
        double more = lead.symptom().equals("behaviour") ? CORROBORATION * Math.min(own, score) : 0;
        suspect.setScore(Math.round(100 * (Math.max(own, score) + more)) / 100.0);
        best.values().stream()
                .limit(Math.max(0, EVIDENCE_MAX - suspect.getEvidenceCount()))
                .forEach(hint -> suspect.addEvidenceBuilder()
                        .setSignal(hint.signal())
                        .setText(name + ": " + hint.clause() + "."));
        known.ifPresentOrElse(
                cause -> causes.set(causes.indexOf(cause), cause.with(suspect.build())),
                () -> causes.add(
                        Cause.harmless(suspect.build(), (place.isService() ? place : lead.witness()).service())));
    }

    private CauseSuspect.Builder suspect(Entity place, String name, Hint lead, double score) {
        ServiceId service = (place.isService() ? place : lead.witness()).service();
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setIdentity(place.key())
                .setKind(place.isService() ? Cause.SERVICE : Cause.DEPENDENCY)
                .setService(service.name())
                .setEnvironment(service.environment())
                .setSubject(name)
                .setSymptom(lead.symptom())
                .setDescription(name + ": " + lead.clause())
                .setSummary(name + ": " + lead.clause() + ".")
                .setConfidence(
                        lead.surprise() >= CauseThresholds.CERTAIN_SURPRISE && score >= 1 ? Cause.MEDIUM : Cause.LOW)
                .addAllNodes(
                        all.entities.nodesOf(place).stream().limit(EVIDENCE_MAX).toList());
        if (lead.onsetNanos() > 0) {
            Phrases.summarise(suspect.setOnset(Timestamps.fromNanos(lead.onsetNanos())));
        }
        if (!place.isService()) {
            suspect.setDependency(Phrases.name(all.entities.describe(place).name()))
                    .addCallers(service.name());
        }
        lead.examples().forEach(trace -> suspect.addExampleTraces(trace.toString()));
        return suspect;
    }
}
