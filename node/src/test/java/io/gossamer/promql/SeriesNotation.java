package io.gossamer.promql;

import io.gossamer.promql.model.Buckets;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Parser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** One line of a promqltest script that gives a series and its values, such as {@code up{job="a"} 1+2x3 _ stale}. */
record SeriesNotation(Labels labels, List<Value> values) {
    private static final Pattern HEAD = Pattern.compile("[a-zA-Z_:][\\w:]*+(?:\\{(?!\\{)BODY})?|\\{(?!\\{)BODY}"
            .replace("BODY", "(?:\"(?:\\\\.|[^\"])*+\"|'[^']*+'|`[^`]*+`|[^}])*+"));
    private static final String TERM = "\\{\\{.*?}}|[-+]?(?i:inf|nan|(?:\\d+\\.?\\d*|\\.\\d+)(?:e[-+]?\\d+)?)";
    private static final Pattern ITEM =
            Pattern.compile("\\s*(_|stale|" + TERM + ")(?:([-+])(" + TERM + "))?(?:x(\\d+))?\\s*");
    private static final Pattern FIELD = Pattern.compile("(\\w+):\\s*(?:\\[([^]]*)]|([^\\s}]+))");

    /** A float, a histogram or, if both are null, a gap. */
    record Value(Double number, Histogram histogram, boolean hasHint) {}

    /** A lone number, as a scalar is written, has no labels. */
    static SeriesNotation parse(String line) {
        java.util.regex.Matcher head = HEAD.matcher(line);
        if (Formats.parse(line).isPresent() || !head.lookingAt()) {
            return new SeriesNotation(Labels.EMPTY, values(line));
        }
        Map<String, String> labels = new HashMap<>();
        Parser.parseMatchers(head.group()).forEach(matcher -> labels.put(matcher.name(), matcher.value()));
        return new SeriesNotation(Labels.of(labels), values(line.substring(head.end())));
    }

    private static List<Value> values(String text) {
        List<Value> values = new ArrayList<>();
        java.util.regex.Matcher item = ITEM.matcher(text);
        for (int position = 0; position < text.length(); position = item.end()) {
            if (!item.region(position, text.length()).lookingAt()) {
                throw new IllegalArgumentException("cannot read the values " + text.substring(position));
            }
            int repeats = item.group(4) == null ? 0 : Integer.parseInt(item.group(4));
            if (item.group(1).equals("_")) {
                values.addAll(Collections.nCopies(item.group(4) == null ? 1 : repeats, new Value(null, null, false)));
                continue;
            }
            Value value = term(item.group(1));
            for (int i = 0; i <= repeats; i++) {
                values.add(value);
                value = item.group(2) == null
                        ? value
                        : next(value, term(item.group(3)), item.group(2).equals("-") ? -1 : 1);
            }
        }
        return values;
    }

    private static Value next(Value value, Value step, int sign) {
        return value.histogram == null
                ? new Value(value.number + sign * step.number, null, false)
                : new Value(null, value.histogram.combine(step.histogram, (a, b) -> a + sign * b), value.hasHint);
    }

    private static Value term(String text) {
        if (!text.startsWith("{{")) {
            return new Value(
                    text.equals("stale") ? Samples.STALE : Formats.parse(text).orElseThrow(), null, false);
        }
        Map<String, String> fields = new HashMap<>();
        FIELD.matcher(text)
                .results()
                .forEach(field -> fields.put(
                        field.group(1),
                        field.group(field.group(2) == null ? 3 : 2).strip()));
        Function<String, double[]> list =
                name -> Arrays.stream(fields.getOrDefault(name, "").split("\\s+"))
                        .filter(number -> !number.isEmpty())
                        .mapToDouble(number -> Formats.parse(number).orElseThrow())
                        .toArray();
        ToDoubleFunction<String> number = name -> fields.containsKey(name) ? list.apply(name)[0] : 0;
        Histogram histogram = new Histogram(
                (int) number.applyAsDouble("schema"),
                number.applyAsDouble("count"),
                number.applyAsDouble("sum"),
                number.applyAsDouble("z_bucket_w"),
                number.applyAsDouble("z_bucket"),
                denseBuckets((int) number.applyAsDouble("offset"), list.apply("buckets")),
                denseBuckets((int) number.applyAsDouble("n_offset"), list.apply("n_buckets")),
                Arrays.stream(list.apply("custom_values")).boxed().toList(),
                Histogram.Hint.valueOf(
                        fields.getOrDefault("counter_reset_hint", "unknown").toUpperCase(Locale.ROOT)));
        return new Value(null, histogram, fields.containsKey("counter_reset_hint"));
    }

    Samples toSamples(long start, long interval) {
        Samples samples = new Samples();
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i).histogram != null) {
                samples.add(start + i * interval, values.get(i).histogram);
            } else if (values.get(i).number != null) {
                samples.add(start + i * interval, values.get(i).number);
            }
        }
        return samples;
    }

    /** The native histograms with custom buckets that {@code load_with_nhcb} adds to classic ones. */
    static List<SeriesNotation> toNativeHistograms(List<SeriesNotation> classic) {
        Map<Labels, List<SeriesNotation>> groups = new TreeMap<>();
        for (SeriesNotation series : classic) {
            String name = series.labels.metricName();
            String base = name.replaceFirst("_(bucket|sum|count)$", "");
            if (!base.equals(name)
                    && (!name.endsWith("_bucket")
                            || Formats.parse(series.labels.get("le")).isPresent())) {
                groups.computeIfAbsent(
                                series.labels.with("le", "").with(Labels.NAME, base), absent -> new ArrayList<>())
                        .add(series);
            }
        }
        List<SeriesNotation> converted = new ArrayList<>();
        groups.forEach((labels, parts) -> {
            int length =
                    parts.stream().mapToInt(part -> part.values.size()).max().orElse(0);
            converted.add(new SeriesNotation(
                    labels,
                    IntStream.range(0, length)
                            .mapToObj(step -> toNative(parts, step))
                            .toList()));
        });
        return converted;
    }

    private static Value toNative(List<SeriesNotation> parts, int step) {
        TreeMap<Double, Double> cumulative = new TreeMap<>();
        double sum = 0;
        Double count = null;
        for (SeriesNotation part : parts) {
            Double value = step < part.values.size() ? part.values.get(step).number : null;
            if (value != null && part.labels.metricName().endsWith("_bucket")) {
                cumulative.putIfAbsent(Formats.parse(part.labels.get("le")).orElseThrow(), value);
            } else if (value != null && part.labels.metricName().endsWith("_sum")) {
                sum = value;
            } else if (value != null) {
                count = value;
            }
        }
        if (cumulative.isEmpty()) {
            return new Value(null, null, false);
        }
        double total = count == null ? cumulative.lastEntry().getValue() : count;
        cumulative.putIfAbsent(Double.POSITIVE_INFINITY, total);
        List<Double> counts = List.copyOf(cumulative.values());
        double[] buckets = IntStream.range(0, counts.size())
                .mapToDouble(i -> counts.get(i) - (i == 0 ? 0 : counts.get(i - 1)))
                .toArray();
        List<Double> bounds =
                List.copyOf(cumulative.headMap(Double.POSITIVE_INFINITY).keySet());
        return new Value(
                null,
                new Histogram(
                        Histogram.CUSTOM,
                        total,
                        sum,
                        0,
                        0,
                        denseBuckets(0, buckets),
                        Buckets.NONE,
                        bounds,
                        Histogram.Hint.UNKNOWN),
                false);
    }

    /** Consecutive buckets, of which the first has the index {@code offset}. */
    static Buckets denseBuckets(int offset, double... counts) {
        Buckets.Builder builder = new Buckets.Builder();
        for (int i = 0; i < counts.length; i++) {
            builder.add(offset + i, counts[i]);
        }
        return builder.build();
    }
}
