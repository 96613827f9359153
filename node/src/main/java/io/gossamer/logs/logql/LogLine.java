package io.gossamer.logs.logql;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.storage.trace.internal.Needle;
import io.gossamer.text.Escape;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A record on its way through a pipeline. Its labels are, by precedence, what stages have set, the stream's, and the record's metadata. */
public final class LogLine {
    /** OTLP numbers four severities under each name, from 1. */
    public static final List<String> LEVELS = List.of("trace", "debug", "info", "warn", "error", "fatal");

    static final String ERROR = "__error__";
    static final String ERROR_DETAILS = "__error_details__";
    static final String EXTRACTED = "_extracted";

    /** Labels that can be read but are not listed. */
    static final List<String> IMPLIED = List.of("level", "severity_number");

    private static final List<String> BUILT_IN = List.of("detected_level", "trace_id", "span_id");

    private final LogStream stream;
    private final LogRow row;
    final WantedLabels wanted;

    /** An empty value hides the label. */
    private Map<String, String> changes = Map.of();

    private @Nullable String text;
    private boolean rewritten;
    private int changedChars;

    public LogLine(LogStream stream, LogRow row, WantedLabels wanted) {
        this.stream = stream;
        this.row = row;
        this.wanted = wanted;
    }

    public LogStream stream() {
        return stream;
    }

    public LogRow row() {
        return row;
    }

    public String text() {
        if (text == null) {
            text = row.line();
        }
        return text;
    }

    LineValues project(LineProjection projection) {
        return rewritten ? LineValues.of(text(), projection) : row.project(projection);
    }

    /** False only if the text lacks all needles of one of the lists. */
    boolean mayContain(List<List<Needle>> required) {
        for (int i = 0; i < required.size() && !rewritten; i++) {
            boolean possible = false;
            for (Needle needle : required.get(i)) {
                possible = possible || row.mayContain(needle);
            }
            if (!possible) {
                return false;
            }
        }
        return true;
    }

    public boolean isRewritten() {
        return rewritten;
    }

    void rewrite(String replacement) {
        text = replacement;
        rewritten = true;
    }

    /** Empty if there is no such label. */
    String get(String name) {
        String changed = changes.isEmpty() ? null : changes.get(name);
        if (changed != null) {
            return changed;
        }
        if (name.endsWith(EXTRACTED) && stream.ownLabels().contains(withoutSuffix(name))) {
            return changes.getOrDefault(withoutSuffix(name), "");
        }
        String ofStream = stream.labels().get(name);
        return ofStream.isEmpty() ? metadata(name) : ofStream;
    }

    static String withoutSuffix(String name) {
        return name.endsWith(EXTRACTED) ? name.substring(0, name.length() - EXTRACTED.length()) : name;
    }

    private String metadata(String name) {
        return switch (name) {
            case ERROR, ERROR_DETAILS -> "";
            case "detected_level" -> level("unknown");
            case "level" -> row.field(name).isEmpty() ? level("") : row.field(name);
            case "severity_number" -> Integer.toString(row.severity());
            case "trace_id" ->
                row.traceId().isZero() ? row.field(name) : row.traceId().toString();
            case "span_id" ->
                row.spanId() == 0 ? row.field(name) : HexFormat.of().toHexDigits(row.spanId());
            default -> row.field(name);
        };
    }

    private String level(String otherwise) {
        int number = row.severity();
        return number >= 1 && number <= 24 ? LEVELS.get((number - 1) / 4) : otherwise;
    }

    void set(String name, String value) {
        changedChars += name.length() + value.length();
        if (changedChars > LogLimits.EXTRACTED_CHARS_MAX) {
            throw new QueryException(
                    QueryException.Kind.LIMIT, "a line has more than 1 MiB of labels; name the fields to extract");
        }
        if (changes.isEmpty()) {
            changes = new HashMap<>(4);
        }
        changes.put(name, value);
    }

    /** Adds a parser's label. The first value of a name stays, and a label that the sender gave the stream is not replaced. */
    void extract(String name, String value) {
        String free =
                stream.labels().get(name).isEmpty() || stream.ownLabels().contains(name) ? name : name + EXTRACTED;
        if (!value.isEmpty() && changes.getOrDefault(free, "").isEmpty()) {
            set(free, value);
        }
    }

    /** Whether a stage has set or hidden a label. */
    boolean isChanged(String name) {
        return changes.containsKey(name);
    }

    /** The value that a stage has set, or empty. */
    String changed(String name) {
        return changes.getOrDefault(name, "");
    }

    /** Marks the line with its first error. */
    void fail(String error, String details) {
        if (!hasFailed()) {
            set(ERROR, error);
            set(ERROR_DETAILS, Escape.truncate(details, 200));
        }
    }

    boolean hasFailed() {
        return !changes.isEmpty() && !changes.getOrDefault(ERROR, "").isEmpty();
    }

    /** The stream's labels that no stage has changed. */
    public Labels streamLabels() {
        return changes.isEmpty() ? stream.labels() : stream.labels().filter(name -> !changes.containsKey(name));
    }

    public Labels extractedLabels() {
        return changes.isEmpty() ? Labels.EMPTY : Labels.of(changes);
    }

    /** The attributes, level and ids that no other label hides. */
    public Labels metadataLabels() {
        Map<String, String> all = new HashMap<>();
        BUILT_IN.forEach(name -> all.put(name, metadata(name)));
        for (int field = 0; field < row.fieldCount(); field++) {
            all.putIfAbsent(row.fieldLabel(field), row.fieldText(field));
        }
        // No filter sees a field with one of these names.
        all.remove(ERROR);
        all.remove(ERROR_DETAILS);
        all.computeIfPresent("severity_number", (name, field) -> metadata(name));
        all.keySet()
                .removeIf(name ->
                        changes.containsKey(name) || !stream.labels().get(name).isEmpty());
        return Labels.of(all);
    }

    /** The stream's and the extracted labels. */
    Labels seriesLabels() {
        if (changes.isEmpty()) {
            return stream.seriesLabels();
        }
        Map<String, String> all = stream.seriesLabels().toMap();
        all.putAll(changes);
        return Labels.of(all);
    }

    Map<String, String> allLabels() {
        Map<String, String> all = metadataLabels().toMap();
        all.putAll(streamLabels().toMap());
        all.putAll(extractedLabels().toMap());
        IMPLIED.forEach(name -> all.put(name, get(name)));
        return all;
    }
}
