package io.gossamer.metrics.scrape;

import io.gossamer.metrics.series.SampleSink;
import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.storage.database.StorageException;
import io.gossamer.telemetry.clean.LabelMasker;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns one target's responses into samples. It remembers the series of the last scrape, to mark those that vanish as stale, and to parse
 * and relabel each only once. A scrape is stored whole or not at all. Not thread-safe.
 */
final class ScrapeRecorder {
    /** Bounds the heap of one scrape, at about 300 bytes each. */
    static final int SAMPLES_MAX = 200_000;

    private static final List<String> REPORTS = List.of(
            "up",
            "scrape_duration_seconds",
            "scrape_samples_scraped",
            "scrape_samples_post_metric_relabeling",
            "scrape_series_added");

    private record Reading(Labels labels, long timeMillis, double value) {}

    /** What one response holds. */
    private final class Page {
        /** By the text of the series. Labels are empty if a rule drops them. */
        final Map<String, Labels> series = new HashMap<>();

        /** Series with their own timestamps are never marked as stale. */
        final Set<Labels> timed = new HashSet<>();

        final List<Reading> readings = new ArrayList<>();
        final Map<String, Map<String, String>> comments = new HashMap<>();
        String type = "";
        int scraped;
        int added;
        private String lastMetric = "";
        private boolean lastDropped;

        /** Series that are dropped by name are not remembered. They are most of what a kubelet sends. */
        private boolean isDropped(String metric) {
            if (!metric.equals(lastMetric)) {
                lastMetric = metric;
                lastDropped =
                        !metric.isEmpty() && RelabelRule.dropMetric(target.job().metricRules(), metric);
            }
            return lastDropped;
        }

        void read(String line, boolean openMetrics, long millis) {
            if (line.startsWith("#")) {
                TextFormat.comment(line)
                        .filter(comment -> comments.size() < SAMPLES_MAX)
                        .ifPresent(comment -> {
                            comments.computeIfAbsent(comment.metric(), absent -> new HashMap<>())
                                    .put(comment.keyword(), comment.text());
                            type = comment.keyword().equals("TYPE") ? comment.text() : type;
                        });
                return;
            }
            TextFormat.Sample sample = TextFormat.sample(line, openMetrics);
            scraped++;
            Labels labels = known.get(sample.series());
            if (labels == null) {
                if (isDropped(TextFormat.metric(sample.series()))) {
                    return;
                }
                labels = relabel(TextFormat.labels(sample.series()), type);
                added += labels.size() == 0 ? 0 : 1;
            }
            series.put(sample.series(), labels);
            boolean ownTime = sample.timeMillis().isPresent() && target.job().honorTimestamps();
            if (labels.size() > 0) {
                readings.add(new Reading(labels, ownTime ? sample.timeMillis().getAsLong() : millis, sample.value()));
            }
            if (ownTime) {
                timed.add(labels);
            }
        }
    }

    private ScrapeTarget target;
    private Map<String, Labels> known = Map.of();
    private Set<Labels> live = Set.of();
    private Optional<LabelMasker> masker = Optional.empty();

    ScrapeRecorder(ScrapeTarget target) {
        this.target = target;
    }

    /** For the same endpoint and labels under other settings. */
    void retarget(ScrapeTarget changed) {
        if (!changed.equals(target)) {
            target = changed;
            known = Map.of();
        }
    }

    /** Throws {@link IOException}, and stores nothing, if the response is malformed or too long. */
    void record(Reader body, boolean openMetrics, long millis, double seconds, SampleSink sink)
            throws IOException, StorageException {
        Optional<LabelMasker> current = sink.masker();
        if (!current.equals(masker)) {
            masker = current;
            known = Map.of();
        }
        Page page = new Page();
        int limit = target.job().sampleLimit();
        TextLines lines = new TextLines(body);
        boolean ended = false;
        for (String line = lines.next(); line != null; line = lines.next()) {
            try {
                if (!line.isBlank()) {
                    page.read(line.strip(), openMetrics, millis);
                    ended = line.strip().equals("# EOF");
                }
            } catch (IllegalArgumentException malformed) {
                throw new IOException(
                        "line " + lines.number() + " is not in Prometheus' text format: "
                                + TextFormat.foreignContent(line).orElse(malformed.getMessage()),
                        malformed);
            }
            if (page.scraped > SAMPLES_MAX || (limit > 0 && page.readings.size() > limit)) {
                throw new IOException(
                        page.scraped > SAMPLES_MAX
                                ? "it has more than " + SAMPLES_MAX + " samples"
                                : "sample_limit of " + limit + " exceeded");
            }
        }
        if (openMetrics && !ended) {
            throw new IOException("the response is OpenMetrics, but does not end with # EOF");
        }
        Set<Labels> present = new HashSet<>();
        for (Reading reading : page.readings) {
            sink.add(reading.labels(), reading.timeMillis(), reading.value());
            present.add(reading.labels());
        }
        for (Map.Entry<String, Map<String, String>> metric : page.comments.entrySet()) {
            Map<String, String> texts = metric.getValue();
            sink.describe(
                    metric.getKey(),
                    texts.getOrDefault("TYPE", "unknown").replace("untyped", "unknown"),
                    texts.getOrDefault("UNIT", ""),
                    texts.getOrDefault("HELP", ""));
        }
        markStale(present, millis, sink);
        live.removeAll(page.timed);
        known = page.series;
        report(millis, sink, 1, seconds, page.scraped, page.readings.size(), page.added);
    }

    /** Ends those series of an earlier scraper that the last scrape did not have. */
    void endInherited(Set<Labels> inherited, long millis, SampleSink sink) throws StorageException {
        for (Labels labels : inherited) {
            if (!live.contains(labels) && !REPORTS.contains(labels.metricName())) {
                sink.add(labels, millis, Samples.STALE);
            }
        }
    }

    int remembered() {
        return known.size();
    }

    /** Frees memory. Series that vanish with the next scrape then end only after the lookback. */
    void forget() {
        known = Map.of();
        live = Set.of();
    }

    void recordFailure(long millis, double seconds, SampleSink sink) throws StorageException {
        markStale(new HashSet<>(), millis, sink);
        report(millis, sink, 0, seconds, 0, 0, 0);
    }

    /** For a target that nobody scrapes any more. */
    void end(long millis, SampleSink sink) throws StorageException {
        markStale(new HashSet<>(), millis, sink);
        report(millis, sink, Samples.STALE, Samples.STALE, Samples.STALE, Samples.STALE, Samples.STALE);
    }

    private void markStale(Set<Labels> present, long millis, SampleSink sink) throws StorageException {
        for (Labels labels : live) {
            if (!present.contains(labels)) {
                sink.add(labels, millis, Samples.STALE);
            }
        }
        live = present;
    }

    private void report(long millis, SampleSink sink, double... values) throws StorageException {
        for (int i = 0; i < values.length; i++) {
            sink.add(target.labels().with(Labels.NAME, REPORTS.get(i)), millis, values[i]);
        }
    }

    private Labels relabel(Map<String, String> labels, String type) {
        String bound = type.equals("histogram") ? "le" : type.equals("summary") ? "quantile" : "";
        labels.computeIfPresent(
                bound,
                (name, text) -> Formats.parse(text).stream()
                        .mapToObj(Formats::bound)
                        .findAny()
                        .orElse(text));
        // An honoured label that is empty keeps the target's away, as the Pushgateway needs.
        labels.values().removeIf(value -> value.isEmpty() && !target.job().honorLabels());
        target.labels().toMap().forEach((name, value) -> {
            String own = target.job().honorLabels() ? labels.putIfAbsent(name, value) : labels.put(name, value);
            if (own != null && !target.job().honorLabels()) {
                String exported = "exported_" + name;
                while (labels.containsKey(exported)
                        || !target.labels().get(exported).isEmpty()) {
                    exported = "exported_" + exported;
                }
                labels.put(exported, own);
            }
        });
        labels.values().removeIf(String::isEmpty);
        if (!RelabelRule.applyAll(target.job().metricRules(), labels)) {
            return Labels.EMPTY;
        }
        String[] plain = Labels.of(labels).toArray();
        String[] masked = masker.map(each -> each.mask(plain)).orElse(plain);
        String[] sorted =
                masked.length == plain.length ? plain : Labels.of(masked).toArray();
        return Labels.wrap(Stream.of(sorted).map(String::intern).toArray(String[]::new));
    }
}
