package io.gossamer.logs.logql;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.EntryRow;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.storage.trace.internal.LogRow;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets the fields of a followed line stand in for a plain {@code json} or {@code logfmt}, which spares reading its text. The formats that
 * find those fields are more lenient than the parsers, and masking changes them. So each line is parsed once before it is stored, and only
 * if the results agree does its origin say that they {@link FollowedLines#areConfirmed}.
 */
public final class StoredFields {
    /** Labels that have a value without a field, and which a parser would replace. */
    private static final Set<String> REPLACEABLE = Set.of(
            LogLine.ERROR,
            LogLine.ERROR_DETAILS,
            "detected_level",
            "severity_number",
            LogStream.NODE,
            "filename",
            "host_name");

    /** Labels that prefer the record's own value to a field. */
    private static final Set<String> IDS = Set.of("trace_id", "span_id");

    private final Stage json = new JsonStage(Map.of(), false);
    private final Stage logfmt = new LogfmtStage(Map.of(), false);

    private StoredFields() {}

    /** Marks the entries whose fields agree with their lines. Neither may change afterwards. */
    public static List<LogEntry> confirm(List<LogEntry> entries) {
        StoredFields fields = new StoredFields();
        IdentityHashMap<Origin, Origin> confirmed = new IdentityHashMap<>();
        List<LogEntry> result = new ArrayList<>(entries.size());
        for (LogEntry entry : entries) {
            result.add(
                    FollowedLines.areFrom(entry.origin()) && fields.agree(entry)
                            ? new LogEntry(
                                    confirmed.computeIfAbsent(entry.origin(), FollowedLines::confirmed), entry.log())
                            : entry);
        }
        return result;
    }

    private boolean agree(LogEntry entry) {
        LogRow row = new EntryRow(entry);
        LogLine line = new LogLine(new LogStream(entry.origin(), Labels.EMPTY, false, Set.of()), row, WantedLabels.ALL);
        try {
            (row.isParsedJson() ? json : logfmt).apply(line);
        } catch (QueryException tooLarge) {
            return false;
        }
        for (int field = 0; field < row.fieldCount(); field++) {
            String name = row.fieldLabel(field);
            String parsed = line.changed(name);
            if (parsed.isEmpty()
                    ? REPLACEABLE.contains(name) || IDS.contains(name)
                    : !parsed.equals(row.fieldText(field))) {
                return false;
            }
        }
        for (String name : REPLACEABLE) {
            if (!line.changed(name).isEmpty() && row.field(name).isEmpty()) {
                return false;
            }
        }
        return !line.hasFailed();
    }

    /** Does a parser's work from the fields. Returns false, and does nothing, unless those settle every label that the query reads. */
    static boolean extract(LogLine line) {
        Set<String> names = line.wanted.names();
        if (names == null
                || line.wanted.hasSeveralParsers()
                || line.isRewritten()
                || !FollowedLines.areConfirmed(line.stream().origin())) {
            return false;
        }
        for (String name : names) {
            if (name.endsWith(LogLine.EXTRACTED)
                    || line.isChanged(name)
                    || (line.row().field(name).isEmpty()
                            && !REPLACEABLE.contains(name)
                            && line.stream().labels().get(name).isEmpty())) {
                return false;
            }
        }
        names.forEach(name -> line.extract(name, line.row().field(name)));
        return true;
    }
}
