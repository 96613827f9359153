package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.services.Surprise;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An attribute value, on any span of their traces, that sets the bad requests at a place apart from the good ones. */
record Contrast(Attribute attribute, double badShareWith, double badShareWithout, double surprise) {
    static final String NODE = "gossamer.node";
    static final String VERSION = "service.version";

    /** Keys that name one process, the most telling first. */
    private static final List<String> INSTANCE_KEYS = List.of(
            "k8s.pod.name", "container.name", NODE, "host.name", "service.instance.id", "container.id", "process.pid");

    /** These describe how a request went, or differ by chance between connections and threads. They do not say which requests are hit. */
    private static final Pattern INCIDENTAL = Pattern.compile(
            "(?!" + SampledSpan.FLAG
                    + ").*(status|error|exception|response|duration|thread\\.|retry|resend|size|length|[._]port$|\\.delivery_tag|\\.offset).*");

    /** A span or resource attribute of one service. */
    record Attribute(Entity service, String key, String value) {
        boolean isFlag() {
            return key.startsWith(SampledSpan.FLAG);
        }

        boolean isVersion() {
            return key.equals(VERSION);
        }

        boolean isInstance() {
            return INSTANCE_KEYS.contains(key);
        }

        boolean isIncidental() {
            return INCIDENTAL.matcher(key).matches();
        }

        @Override
        public String toString() {
            return Phrases.name(key) + "=" + Phrases.name(value);
        }
    }

    /** The attributes that nearly all bad requests have and that make a request much more likely to be bad; best first. */
    static List<Contrast> find(Hypothesis hypothesis, Hypotheses all) {
        long onset = hypothesis.onsetNanos();
        Map<TraceId, SampledSpan> bad = new LinkedHashMap<>();
        Set<SeriesKey> keys = new HashSet<>();
        for (Charge charge : hypothesis.charges) {
            SampledSpan span = charge.span();
            bad.put(span.trace, span);
            keys.add(
                    span.isCall()
                            ? SeriesKey.ofCall(span, all.entities.callee(span))
                            : SeriesKey.of(Signal.REQUESTS, span.request()));
        }
        // Only requests that did the same work while the trouble lasted can be compared.
        long end = Math.min(
                all.profile.sample.settledNanos(),
                bad.values().stream().mapToLong(span -> span.startNanos).max().orElse(0));
        Set<TraceId> hurt =
                hypothesis.covered.stream().map(each -> each.span().trace).collect(Collectors.toSet());
        Map<TraceId, SampledSpan> good = new LinkedHashMap<>();
        all.profile.series.entrySet().stream()
                .filter(series -> keys.stream().anyMatch(key -> isSameWork(key, series.getKey(), all.baseline)))
                .flatMap(series -> series.getValue().stream())
                .map(Observation::span)
                .filter(span -> span.startNanos >= onset && span.startNanos <= end && !span.error)
                .filter(span -> !bad.containsKey(span.trace) && !hurt.contains(span.trace))
                .filter(span -> span.answer() != null || !all.entities.isTraced(span))
                .forEach(span -> good.put(span.trace, span));

        Map<Attribute, Integer> inGood = count(good.values(), all.profile);
        Map<Attribute, Integer> inBad = count(bad.values(), all.profile);
        Set<Entity> path = hypothesis.charges.stream()
                .flatMap(charge -> Stream.concat(
                        Stream.of(charge.place()), Stream.of(charge.span().place())))
                .collect(Collectors.toSet());
        List<Contrast> found = new ArrayList<>();
        inBad.forEach((attribute, badWith) -> {
            if (attribute.value().isEmpty()
                    || badWith < CauseThresholds.MOST * bad.size()
                    || attribute.isIncidental()
                    || (attribute.isInstance() && !path.contains(attribute.service()))) {
                return;
            }
            // Only traces that record the key are compared. The others may be incomplete, or have taken another path.
            Attribute any = new Attribute(
                    attribute.service(),
                    attribute.isFlag() && !all.baseline.firstSeenNanos.containsKey(attribute) ? NODE : attribute.key(),
                    "");
            int with = badWith + inGood.getOrDefault(attribute, 0);
            int badWithout = inBad.getOrDefault(any, 0) - badWith;
            int without = badWithout + inGood.getOrDefault(any, 0) - inGood.getOrDefault(attribute, 0);
            double shareWith = (double) badWith / with;
            double shareWithout = (double) badWithout / Math.max(1, without);
            double surprise = Surprise.between(shareWith, with, shareWithout, without);
            // A version, flag or instance is one of a few candidates, not of thousands.
            boolean expected = attribute.isFlag() || attribute.isVersion() || attribute.isInstance();
            if (surprise >= (expected ? CauseThresholds.CANDIDATE_SURPRISE : CauseThresholds.CONTRAST_SURPRISE)
                    && shareWith >= CauseThresholds.CONTRAST_FACTOR * shareWithout) {
                found.add(new Contrast(attribute, shareWith, shareWithout, surprise));
            }
        });
        double best = found.stream().mapToDouble(Contrast::surprise).max().orElse(0);
        return found.stream()
                .filter(contrast -> contrast.surprise() >= 0.9 * best)
                .sorted(Comparator.comparingInt(Contrast::preference)
                        .thenComparing(
                                contrast -> !contrast.attribute().service().equals(hypothesis.place))
                        .thenComparing(contrast -> contrast.attribute().toString()))
                .toList();
    }

    /** A call that is rare in healthy times, such as opening a connection, is compared with all calls to the same place. */
    private static boolean isSameWork(SeriesKey bad, SeriesKey other, Baseline baseline) {
        boolean rare = bad.signal() == Signal.CALL_TIME
                && (!baseline.values.containsKey(bad) || bad.operation().contains("connect"));
        return bad.equals(other)
                || (rare
                        && other.signal() == Signal.CALL_TIME
                        && bad.service().equals(other.service())
                        && bad.peer().equals(other.peer()));
    }

    /** In how many of the spans' traces each attribute occurs. Each key is also counted with an empty value. */
    static Map<Attribute, Integer> count(Collection<SampledSpan> spans, Profile profile) {
        Map<Attribute, Integer> counts = new HashMap<>();
        for (SampledSpan own : spans) {
            Set<Attribute> attributes = new HashSet<>();
            Set<SampledSpan.Source> sources = new HashSet<>();
            // Of a service that a trace passes several times, only the process that did this work counts.
            Map<Entity, SampledSpan.Source> onPath = new HashMap<>();
            Objects.requireNonNullElse(own.answer(), own)
                    .waiting()
                    .forEach(span -> onPath.putIfAbsent(span.place(), span.source));
            for (SampledSpan span : profile.trace(own)) {
                span.forEachAttribute((key, value) -> attributes.add(new Attribute(span.place(), key, value)));
                SampledSpan.Source source = onPath.getOrDefault(span.place(), span.source);
                if (sources.add(source)) {
                    source.attributes.forEach((key, value) -> attributes.add(new Attribute(source.place, key, value)));
                    attributes.add(new Attribute(source.place, NODE, source.node));
                }
            }
            List.copyOf(attributes)
                    .forEach(attribute -> attributes.add(new Attribute(attribute.service(), attribute.key(), "")));
            attributes.forEach(attribute -> counts.merge(attribute, 1, Integer::sum));
        }
        return counts;
    }

    /** A version or flag that fails is more useful to know than the one pod that has it. */
    private int preference() {
        return attribute.isVersion() || attribute.isFlag()
                ? -1
                : attribute.isInstance() ? INSTANCE_KEYS.indexOf(attribute.key()) : INSTANCE_KEYS.size();
    }

    String evidence() {
        return "%s of the requests with %s are affected, and %s of the others."
                .formatted(Phrases.percent(badShareWith), attribute, Phrases.percent(badShareWithout));
    }
}
