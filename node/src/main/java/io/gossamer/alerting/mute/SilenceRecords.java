package io.gossamer.alerting.mute;

import io.gossamer.alerting.match.LabelMatcher;
import io.gossamer.alerting.match.LabelMatcher.Operator;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.control.ControlLimits;
import io.gossamer.proto.SilenceRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Converts between matchers and the two forms in which a silence stores them. Thread-safe. */
public final class SilenceRecords {
    /** No alert has this label, so a node that predates expressions shows the silence and mutes nothing by it. */
    private static final String PLACEHOLDER = "(matchers)";

    private static final Matchers NOTHING = new Matchers(List.of(LabelMatcher.simple(PLACEHOLDER, "*")));
    private static final int CACHED_MAX = 1_000;

    /** Every evaluation compares every silence with every alert, so each is compiled once. */
    private static final Map<SilenceRecord, List<Matchers>> COMPILED = new ConcurrentHashMap<>();

    private SilenceRecords() {}

    /** Uses the label map, which every version understands, whenever it can express the silence. */
    public static SilenceRecord.Builder of(Matchers matchers, long delayNanos) {
        SilenceRecord.Builder record = SilenceRecord.newBuilder().setDelayNanos(delayNanos);
        Optional<Map<String, String>> map = delayNanos == 0 ? asMap(matchers) : Optional.empty();
        return map.isPresent()
                ? record.putAllMatchers(map.get())
                : record.addAllExpressions(matchers.texts())
                        .putMatchers(PLACEHOLDER, ControlLimits.shortened(matchers.toString()));
    }

    /** Label to exact value or prefix; empty if that form would change the meaning. */
    public static Optional<Map<String, String>> asMap(Matchers matchers) {
        Map<String, String> map = new TreeMap<>();
        for (LabelMatcher matcher : matchers.all()) {
            String value = matcher.value();
            boolean prefix = matcher.operator() == Operator.PREFIX;
            boolean exact = matcher.operator() == Operator.EQUAL && !value.endsWith("*") && !value.isEmpty();
            if (!(prefix || exact)
                    || matcher.name().equals("alertname")
                    || map.put(matcher.name(), prefix ? value + "*" : value) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(map);
    }

    /** Its matchers without the alternatives. A record that this version cannot read matches nothing. */
    public static Matchers matchers(SilenceRecord silence) {
        return matcherSets(silence).getFirst();
    }

    /** Its matchers, and then each alternative. */
    static List<Matchers> matcherSets(SilenceRecord silence) {
        if (COMPILED.size() > CACHED_MAX) {
            COMPILED.clear();
        }
        return COMPILED.computeIfAbsent(silence, SilenceRecords::compile);
    }

    static boolean matches(SilenceRecord silence, Map<String, String> labels) {
        return matcherSets(silence).stream().anyMatch(matchers -> matchers.matches(labels));
    }

    private static List<Matchers> compile(SilenceRecord silence) {
        try {
            Matchers first = silence.getExpressionsCount() > 0
                    ? Matchers.parse(silence.getExpressionsList())
                    : Matchers.of(silence.getMatchersMap());
            return Stream.concat(
                            Stream.of(first),
                            silence.getAlternativesList().stream().map(set -> Matchers.of(set.getMatchersMap())))
                    .map(matchers -> matchers.all().isEmpty() ? NOTHING : matchers)
                    .toList();
        } catch (IllegalArgumentException unreadable) {
            return List.of(NOTHING);
        }
    }

    public static boolean isExpired(SilenceRecord silence, long stateNanos) {
        return silence.getEndsAt().getStateNanos() <= stateNanos;
    }

    public static boolean isActive(SilenceRecord silence, long stateNanos) {
        boolean begun = silence.getDelayNanos() == 0
                || stateNanos - silence.getStartsAt().getStateNanos() >= silence.getDelayNanos();
        return begun && !isExpired(silence, stateNanos);
    }

    public static long startUnixMillis(SilenceRecord silence) {
        return Math.min(
                silence.getStartsAt().getWallUnixMillis() + silence.getDelayNanos() / 1_000_000,
                silence.getEndsAt().getWallUnixMillis());
    }
}
