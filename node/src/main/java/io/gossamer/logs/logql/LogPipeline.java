package io.gossamer.logs.logql;

import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.internal.EntryRow;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.storage.trace.internal.Needle;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stream selector and its stages. The parser fills it in. Not thread-safe. */
public final class LogPipeline {
    final List<Matcher> matchers = new ArrayList<>();
    final List<Stage> stages = new ArrayList<>();
    final StringBuilder stagesText = new StringBuilder();
    final List<List<Needle>> required = new ArrayList<>();
    final Set<String> labelsRead = new HashSet<>();
    boolean readsAllLabels;
    boolean rewritesLine;
    boolean leftToRight;

    @Nullable
    TraceId trace;

    LogPipeline() {}

    /** Parses a log query. Throws {@link QueryException}. */
    public static LogPipeline parse(String text) {
        return parse(text, false);
    }

    /** Parses what {@link #toString} of any release has written. Up to 0.6, {@code and} and {@code or} applied from left to right. */
    public static LogPipeline parseStored(String text) {
        return parse(text, true);
    }

    private static LogPipeline parse(String text, boolean leftToRight) {
        QueryText in = new QueryText(text);
        PipelineParser parser = new PipelineParser(in);
        parser.pipeline.leftToRight = leftToRight;
        LogPipeline pipeline = parser.logQuery();
        in.expectEnd();
        return pipeline;
    }

    public List<Matcher> matchers() {
        return List.copyOf(matchers);
    }

    /** Tells a scan what it can skip. */
    public void narrow(LogScan<?> scan) {
        scan.required = required;
        scan.trace = trace;
    }

    /** People expect to select by level, although it belongs to a record and not to its stream. */
    void addMatcher(Matcher matcher) {
        matchers.add(matcher);
        if (isOfLevel(matcher)) {
            stages.add(line -> matcher.matches(line.get(matcher.name())));
        }
    }

    private static boolean isOfLevel(Matcher matcher) {
        return matcher.name().equals("level") || matcher.name().equals("detected_level");
    }

    public boolean selects(LogStream stream) {
        return matchers.stream()
                .allMatch(matcher -> (isOfLevel(matcher)
                                && stream.labels().get(matcher.name()).isEmpty())
                        || matcher.matches(stream.labels().get(matcher.name())));
    }

    /** Runs the stages, and returns whether the line is kept. */
    public boolean apply(LogLine line) {
        for (int i = 0; i < stages.size(); i++) {
            if (!stages.get(i).apply(line)) {
                return false;
            }
        }
        return true;
    }

    /** As {@link #apply}, but false for a line that is kept only because a stage has failed on it. */
    public boolean surelyKeeps(LogLine line) {
        try {
            return apply(line) && !line.hasFailed();
        } catch (QueryException tooLarge) {
            return false;
        }
    }

    /** Whether the query asks for some text, and its stages keep this one as a line without labels. */
    public boolean findsText(String text) {
        LogEntry entry = new LogEntry(
                Origin.of(""),
                LogRecord.newBuilder()
                        .setBody(AnyValue.newBuilder().setStringValue(text))
                        .build());
        return !required.isEmpty()
                && surelyKeeps(new LogLine(LogStream.of(entry.origin(), ""), new EntryRow(entry), WantedLabels.ALL));
    }

    /** For a caller that reads only these labels of the result. */
    public WantedLabels wanted(Collection<String> more) {
        Set<String> names = new HashSet<>(labelsRead);
        names.addAll(more);
        long parsers = stages.stream()
                .filter(stage -> stage instanceof ParserStage || stage instanceof RegexpStage)
                .count();
        return readsAllLabels ? WantedLabels.ALL : WantedLabels.of(names, parsers > 1);
    }

    /** The query's text, with more matchers, and with stages before its own. */
    String textWith(List<Matcher> more, String firstStages) {
        return Stream.concat(matchers.stream(), more.stream())
                        .map(Matcher::toString)
                        .collect(Collectors.joining(", ", "{", "}"))
                + firstStages
                + stagesText;
    }

    @Override
    public String toString() {
        return textWith(List.of(), "");
    }
}
