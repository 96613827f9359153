package io.gossamer.metrics.scrape;

import com.google.re2j.Pattern;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Replacement;
import io.gossamer.storage.series.SeriesLimits;
import io.gossamer.text.Regexes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One entry of {@code relabel_configs} or {@code metric_relabel_configs}. */
public record RelabelRule(
        String action,
        List<String> sources,
        String separator,
        Pattern regex,
        String target,
        String replacement,
        int modulus) {
    private static final ValueType<String> TEXT = Scalars.verbatim(Scalars.TEXT_MAX);
    private static final ConfigKey<String> ACTION = ConfigKey.field(
            "action",
            Scalars.word(List.of(
                    "replace",
                    "keep",
                    "drop",
                    "keepequal",
                    "dropequal",
                    "hashmod",
                    "labelmap",
                    "labeldrop",
                    "labelkeep",
                    "lowercase",
                    "uppercase")),
            "replace");
    private static final ConfigKey<List<String>> SOURCES =
            ConfigKey.field("source_labels", Plurals.list(Scalars.line()), "[]");
    private static final ConfigKey<String> SEPARATOR = ConfigKey.field("separator", TEXT, ";");
    private static final ConfigKey<String> REGEX = ConfigKey.field("regex", TEXT, "(.*)");
    private static final ConfigKey<String> TARGET = ConfigKey.field("target_label", Scalars.line());
    private static final ConfigKey<String> REPLACEMENT = ConfigKey.field("replacement", TEXT, "$1");
    private static final ConfigKey<Integer> MODULUS = ConfigKey.field("modulus", Scalars.whole(1, Integer.MAX_VALUE));

    public static final ValueType<List<ConfigValues>> LIST =
            Plurals.list(ConfigValues.mapping(ACTION, SOURCES, SEPARATOR, REGEX, TARGET, REPLACEMENT, MODULUS));

    public static List<RelabelRule> read(List<ConfigValues> entries) throws ValueType.WrongValueException {
        List<RelabelRule> rules = new ArrayList<>();
        for (ConfigValues entry : entries) {
            String action = entry.get(ACTION);
            boolean hasTarget = !action.startsWith("label") && !action.equals("keep") && !action.equals("drop");
            try {
                rules.add(new RelabelRule(
                        action,
                        entry.get(SOURCES),
                        entry.get(SEPARATOR),
                        Regexes.compile(entry.get(REGEX)),
                        hasTarget ? entry.get(TARGET) : "",
                        entry.get(REPLACEMENT),
                        action.equals("hashmod") ? entry.get(MODULUS) : 1));
            } catch (IllegalArgumentException invalid) {
                throw entry.error(REGEX, String.valueOf(invalid.getMessage()));
            }
        }
        return List.copyOf(rules);
    }

    /** Changes the labels, and returns false if a rule drops them. */
    public static boolean applyAll(List<RelabelRule> rules, Map<String, String> labels) {
        for (RelabelRule rule : rules) {
            if (!rule.apply(labels)) {
                return false;
            }
            labels.values().removeIf(String::isEmpty);
        }
        return true;
    }

    /** Whether the first rules drop every series of a metric, whatever its labels. */
    static boolean dropMetric(List<RelabelRule> rules, String metric) {
        return rules.stream()
                .takeWhile(rule ->
                        List.of("keep", "drop").contains(rule.action) && rule.sources.equals(List.of(Labels.NAME)))
                .anyMatch(rule -> !rule.apply(Map.of(Labels.NAME, metric)));
    }

    private boolean apply(Map<String, String> labels) {
        String value =
                sources.stream().map(name -> labels.getOrDefault(name, "")).collect(Collectors.joining(separator));
        switch (action) {
            case "keep", "drop" -> {
                return regex.matches(value) == action.equals("keep");
            }
            case "keepequal", "dropequal" -> {
                return value.equals(labels.getOrDefault(target, "")) == action.equals("keepequal");
            }
            case "labeldrop", "labelkeep" ->
                labels.keySet().removeIf(name -> regex.matches(name) == action.equals("labeldrop"));
            case "labelmap" ->
                new TreeMap<>(labels)
                        .forEach((name, text) ->
                                expand(replacement, name).ifPresent(mapped -> labels.put(mapped, text)));
            case "lowercase" -> labels.put(target, value.toLowerCase(Locale.ROOT));
            case "uppercase" -> labels.put(target, value.toUpperCase(Locale.ROOT));
            case "hashmod" -> labels.put(target, Long.toString(Long.remainderUnsigned(hash(value), modulus)));
            default ->
                expand(target, value)
                        .filter(name -> !name.isEmpty())
                        .ifPresent(name ->
                                labels.put(name, expand(replacement, value).orElse("")));
        }
        return true;
    }

    /** The store refuses a value that has been cut off here. */
    private Optional<String> expand(String template, String value) {
        com.google.re2j.Matcher match = regex.matcher(value);
        return match.matches()
                ? Optional.of(Replacement.expand(template, match, SeriesLimits.LABEL_CHARACTERS_MAX))
                : Optional.empty();
    }

    /** The last eight bytes of the MD5 sum, so that targets are divided as in Prometheus. */
    private static long hash(String value) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("MD5").digest(value.getBytes(StandardCharsets.UTF_8)))
                    .getLong(Long.BYTES);
        } catch (NoSuchAlgorithmException required) {
            throw new IllegalStateException(required);
        }
    }
}
