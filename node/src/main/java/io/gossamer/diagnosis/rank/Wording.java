package io.gossamer.diagnosis.rank;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.text.Escape;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts a candidate into words. Everything is bounded, because the result is replicated with an alert. */
public final class Wording {
    static final int SERVICES_MAX = 20;

    private static final int EVIDENCE_MAX = 6;
    private static final int CONTRASTS_MAX = 3;
    private static final int EXAMPLES = 3;

    /** The length of an alert's summary. */
    private static final int SUMMARY_MAX = 240;

    private static final Pattern ID = Pattern.compile("\\b[0-9a-fA-F]{16,}\\b");
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Candidate candidate;
    private final Profile profile;
    private final Baseline baseline;
    private final Anomaly headline;
    private final List<Contrast> contrasts;
    private final long onset;

    Wording(Candidate candidate, Profile profile, Baseline baseline) {
        this.candidate = candidate;
        this.profile = profile;
        this.baseline = baseline;
        headline = candidate.headline();
        contrasts = Contrast.find(headline);
        onset = Onset.nanos(headline);
    }

    CauseSuspect.Builder describe(List<String> harmed) {
        String service = candidate.isService() ? candidate.name : directVictim();
        boolean infrastructure = candidate.kind.equals(Ranked.HOST) || candidate.kind.equals(Ranked.NETWORK);
        List<String> affected = harmed.stream()
                .filter(other -> infrastructure || !other.equals(service))
                .limit(SERVICES_MAX)
                .toList();
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setService(service)
                .setKind(candidate.kind)
                .setSubject(name(candidate.name))
                .setOperation(headline.key().operation())
                .setSymptom(
                        headline.signal().isError()
                                ? "errors"
                                : headline.signal().isLatency() ? "latency" : "behaviour")
                .setOnset(Timestamps.fromNanos(onset))
                .addAllAffectedServices(affected)
                .addAllNodes(candidate.nodes);
        narrow(suspect);
        String what = infrastructure
                ? suspect.getSubject() + ": " + candidate.condition
                : !candidate.condition.isEmpty()
                        ? suspect.getSubject() + " " + candidate.condition
                        : (candidate.isService() ? suspect.getSubject() : caller(service)) + ": " + clause();
        suspect.setSummary(summary(what, onset, affected));
        examples(headline, EXAMPLES).forEach(trace -> suspect.addExampleTraces(trace.toString()));
        addEvidence(suspect);
        return suspect;
    }

    /** A slow host delays the calls that it receives; a slow link or dependency, those that a service makes. */
    private String directVictim() {
        return candidate.kind.equals(Ranked.HOST)
                        && headline.signal() == Signal.TRANSIT
                        && profile.servicesByNode
                                .getOrDefault(candidate.name, Set.of())
                                .contains(headline.key().peer())
                ? headline.key().peer()
                : headline.key().service();
    }

    private void narrow(CauseSuspect.Builder suspect) {
        contrasts.stream().limit(CONTRASTS_MAX).forEach(each -> suspect.putAttributes(each.key(), each.value()));
        if (candidate.kind.equals("dependency")) {
            suspect.setDependency(candidate.name)
                    .addAllCallers(candidate.anomalies.stream()
                            .map(anomaly -> anomaly.key().service())
                            .distinct()
                            .limit(SERVICES_MAX)
                            .toList());
        }
        boolean ownAttributes = headline.bad().get(0).culprit().service().equals(candidate.name);
        if (candidate.isService() && !contrasts.isEmpty() && ownAttributes) {
            Contrast best = contrasts.get(0);
            if (best.key().equals(Contrast.VERSION)) {
                suspect.setKind("version").setSubject(name(candidate.name) + " version " + name(best.value()));
            } else if (best.isInstance()) {
                suspect.setKind("instance").setSubject(name(candidate.name) + " on " + name(best.value()));
            }
        } else if (candidate.isService() && ownAttributes) {
            Set<String> versions = headline.bad().stream()
                    .map(each -> each.culprit().source.attributes().getOrDefault(Contrast.VERSION, ""))
                    .collect(Collectors.toSet());
            String version = versions.iterator().next();
            Set<String> before = baseline.versions.getOrDefault(candidate.name, versions);
            if (versions.size() == 1 && !version.isEmpty() && !before.contains(version)) {
                suspect.setKind("version")
                        .setSubject(name(candidate.name) + " version " + name(version))
                        .putAttributes(Contrast.VERSION, version);
                candidate.note("attribute", "Version " + name(version) + " did not run during the baseline.");
            }
        }
    }

    private void addEvidence(CauseSuspect.Builder suspect) {
        List<CauseSuspect.Evidence> evidence = new ArrayList<>();
        evidence.add(evidence(headline));
        contrasts.stream()
                .limit(1)
                .forEach(contrast -> evidence.add(CauseSuspect.Evidence.newBuilder()
                        .setSignal("attribute")
                        .setText("%s of the spans with %s=%s are affected, and %s of the others."
                                .formatted(
                                        percent(contrast.badShareWith()),
                                        contrast.key(),
                                        contrast.value(),
                                        percent(contrast.badShareWithout())))
                        .build()));
        evidence.addAll(candidate.condition.isEmpty() ? evidence.size() : 0, candidate.notes);
        Map<Signal, Integer> shown = new HashMap<>();
        candidate.anomalies.stream()
                .filter(anomaly -> anomaly.score() >= 0.2 * headline.score())
                .filter(anomaly -> shown.merge(anomaly.signal(), 1, Integer::sum) <= 2)
                .forEach(anomaly -> evidence.add(evidence(anomaly)));
        evidence.stream().distinct().limit(EVIDENCE_MAX).forEach(suspect::addEvidence);
    }

    /** The service that calls a dependency, with its instance or version if the others do well. */
    private String caller(String service) {
        return name(service)
                + contrasts.stream()
                        .limit(1)
                        .filter(best -> best.isInstance() || best.key().equals(Contrast.VERSION))
                        .map(best -> (best.isInstance() ? " on " : " version ") + name(best.value()))
                        .collect(Collectors.joining());
    }

    /** The observations since the onset; for the headline, only those of the affected instance or version. */
    private List<Observation> affected(Anomaly anomaly) {
        boolean narrowed = anomaly.equals(headline) && !contrasts.isEmpty();
        List<Observation> affected = anomaly.all().stream()
                .filter(each -> each.span().startNanos >= onset
                        && (!narrowed || contrasts.get(0).matches(each)))
                .toList();
        return affected.stream().anyMatch(anomaly.isBad()) ? affected : anomaly.all();
    }

    /** What is wrong. */
    private String clause() {
        SeriesKey key = headline.key();
        List<Observation> affected = affected(headline);
        double mean = Series.robustMean(Series.sortedValues(affected));
        String operation = name(key.operation());
        String longer =
                time(mean) + (baseline.knows(key.service()) ? " instead of " + time(headline.before()) : " and is new");
        double share = Series.share(affected, headline.isBad());
        String fails = (share < 0.95 ? " in " + percent(share) + " of cases" : "") + withMessage(headline);
        boolean own = key.service().equals(candidate.name);
        String clause =
                switch (key.signal()) {
                    case SELF_TIME, REQUESTS -> operation + " takes " + longer;
                    case DEPENDENCY_TIME ->
                        candidate.lacksSpans()
                                ? "calls from " + name(key.service()) + " take " + longer + " and have no server spans"
                                : call(key) + " takes " + longer;
                    case TRANSIT ->
                        "calls " + (own ? "to " + name(key.peer()) : "from " + name(key.service())) + " spend " + longer
                                + " in transit or queued";
                    case QUEUE_TIME -> "messages for " + operation + " wait " + longer;
                    case CALL_COUNT ->
                        String.format(
                                Locale.ROOT,
                                "%s calls %s %.0f times instead of %.0f",
                                operation,
                                name(key.peer()),
                                mean,
                                headline.before());
                    case ERRORS -> operation + " fails" + fails;
                    case CALL_ERRORS ->
                        candidate.isService() && !own
                                ? "calls from " + name(key.service()) + " fail" + fails
                                : call(key) + " fails" + fails;
                    case CALLS, LOGS -> operation + " " + behaviour(headline);
                };
        boolean unnamed = !contrasts.isEmpty()
                && !contrasts.get(0).isInstance()
                && !contrasts.get(0).key().equals(Contrast.VERSION);
        return unnamed
                ? clause + " for " + contrasts.get(0).key() + "="
                        + name(contrasts.get(0).value())
                : clause;
    }

    private static String call(SeriesKey key) {
        boolean named = !key.peer().isEmpty() && !key.peer().equals(Routes.UNKNOWN);
        return name(key.operation()) + (named ? " on " + name(key.peer()) : "");
    }

    private CauseSuspect.Evidence evidence(Anomaly anomaly) {
        SeriesKey key = anomaly.key();
        String where = name(key.operation()) + " in " + name(key.service());
        List<Observation> affected = affected(anomaly);
        double mean = Series.robustMean(Series.sortedValues(affected));
        double badShare = Series.share(affected, anomaly.isBad());
        String times = time(mean) + " on average ("
                + (baseline.knows(key.service())
                        ? "normally " + time(anomaly.before())
                        : "the service is not in the baseline")
                + ")";
        String shares = percent(anomaly.vanished() ? 1 - badShare : badShare) + " of " + affected.size()
                + " sampled (normally " + percent(anomaly.before()) + ")";
        String text =
                switch (key.signal()) {
                    case SELF_TIME, REQUESTS -> where + " spends " + times + " in its own code";
                    case DEPENDENCY_TIME -> name(key.service()) + " waits " + times + " for " + call(key);
                    case TRANSIT ->
                        "Calls from " + name(key.service()) + " to " + name(key.peer()) + " spend " + times
                                + " outside the server";
                    case QUEUE_TIME -> "Messages wait " + times + " for " + where;
                    case CALL_COUNT ->
                        String.format(
                                Locale.ROOT,
                                "%s calls %s %.1f times per request (normally %.1f)",
                                where,
                                name(key.peer()),
                                mean,
                                anomaly.before());
                    case ERRORS -> "Errors start at " + where + withMessage(anomaly) + ": " + shares;
                    case CALL_ERRORS ->
                        "In " + name(key.service()) + ", " + call(key) + " fails" + withMessage(anomaly) + ": "
                                + shares;
                    case CALLS, LOGS -> where + " " + behaviour(anomaly) + ": it does in " + shares;
                };
        String scope = anomaly.equals(headline) && !contrasts.isEmpty()
                ? " where " + contrasts.get(0).key() + "="
                        + name(contrasts.get(0).value())
                : "";
        return CauseSuspect.Evidence.newBuilder()
                .setSignal(key.signal().label)
                .setText(text + scope + ".")
                .build();
    }

    private String behaviour(Anomaly anomaly) {
        Profile.Event event = anomaly.event().orElseThrow();
        SampledSpan.Log log = profile.logExamples.getOrDefault(event, baseline.logExamples.get(event));
        String action = log == null ? "calls " + name(event.name()) : "logs " + quote(log.example());
        if (anomaly.vanished()) {
            return anomaly.after() == 0 ? "no longer " + action : action + " less often";
        }
        return anomaly.before() == 0 ? "now " + action : action + " more often";
    }

    /** The most common message of the failed spans, from their status, exception or error logs. */
    private static String withMessage(Anomaly anomaly) {
        Map<String, List<String>> byTemplate = new TreeMap<>();
        for (Observation each : anomaly.bad()) {
            String message = each.span().message.isEmpty()
                    ? each.span().logs.stream()
                            .max(Comparator.comparingInt(SampledSpan.Log::severity))
                            .filter(log -> log.severity() >= Templates.WARNING)
                            .map(SampledSpan.Log::example)
                            .orElse("")
                    : each.span().message;
            if (!message.isEmpty()) {
                byTemplate
                        .computeIfAbsent(Templates.ofLog(0, message), first -> new ArrayList<>())
                        .add(message);
            }
        }
        return byTemplate.values().stream()
                .max(Comparator.comparingInt(List::size))
                .map(messages ->
                        (messages.stream().map(Wording::quote).distinct().count() > 1 ? " with errors like " : " with ")
                                + quote(messages.get(0)))
                .orElse("");
    }

    /** Traces with bad observations, spread over the time since the onset. */
    static List<TraceId> examples(Anomaly anomaly, int count) {
        long onset = Onset.nanos(anomaly);
        List<TraceId> all = anomaly.bad().stream()
                .filter(each -> each.span().startNanos >= onset)
                .map(each -> each.span().trace)
                .distinct()
                .toList();
        int wanted = Math.min(count, all.size());
        return IntStream.range(0, wanted)
                .mapToObj(i -> all.get((2 * i + 1) * all.size() / (2 * wanted)))
                .toList();
    }

    /** A sentence that fits an alert: the list of services is shortened before the cause is. */
    public static String summary(String cause, long onsetNanos, List<String> affected) {
        String ending = "";
        for (int named = affected.size() <= 4 ? affected.size() : 3; named >= 0; named--) {
            ending = since(onsetNanos) + (affected.isEmpty() ? "" : "; affects " + list(affected, named)) + ".";
            if (cause.length() + ending.length() <= SUMMARY_MAX) {
                break;
            }
        }
        return Escape.truncate(cause, SUMMARY_MAX - ending.length()) + ending;
    }

    /** The same suspect with an onset that is known from an earlier analysis. */
    public static CauseSuspect withOnset(CauseSuspect suspect, Timestamp onset) {
        String summary = suspect.getSummary()
                .replace(since(Timestamps.toNanos(suspect.getOnset())), since(Timestamps.toNanos(onset)));
        return suspect.toBuilder().setOnset(onset).setSummary(summary).build();
    }

    /** The same suspect, whose fault may have begun before the range that was examined. */
    public static CauseSuspect withOpenOnset(CauseSuspect suspect) {
        String since = since(Timestamps.toNanos(suspect.getOnset()));
        return suspect.toBuilder()
                .setOnsetMayBeEarlier(true)
                .setSummary(suspect.getSummary().replace(since, since + " or earlier"))
                .build();
    }

    private static String list(List<String> services, int named) {
        List<String> parts = new ArrayList<>(
                services.stream().limit(named).map(Wording::name).toList());
        int rest = services.size() - named;
        if (rest > 0) {
            parts.add(rest + (named > 0 ? " other" : "") + (rest == 1 ? " service" : " services"));
        }
        String last = parts.remove(parts.size() - 1);
        return parts.isEmpty() ? last : String.join(", ", parts) + " and " + last;
    }

    static String since(long nanos) {
        return " since " + CLOCK.format(Instant.ofEpochSecond(nanos / 1_000_000_000)) + " UTC";
    }

    static String quote(String text) {
        return '"'
                + Escape.truncate(
                        ID.matcher(text).replaceAll("…").replaceAll("\\s+", " ").strip(), 100)
                + '"';
    }

    static String name(String text) {
        return Escape.truncate(text, 64);
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, share > 0 && share < 0.01 ? "%.1f%%" : "%.0f%%", 100 * share);
    }

    private static String time(double millis) {
        return millis >= 1000
                ? String.format(Locale.ROOT, "%.1f s", millis / 1000)
                : String.format(Locale.ROOT, millis >= 10 ? "%.0f ms" : millis >= 0.1 ? "%.1f ms" : "%.2f ms", millis);
    }
}
