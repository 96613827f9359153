package io.gossamer.logs.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.logs.logql.LogLine;
import io.gossamer.logs.logql.LogPatterns;
import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.logs.logql.LogStream;
import io.gossamer.logs.logql.SearchTranslator;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.LogVolume;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.SummarizeLogsReply;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.storage.trace.internal.SpareThreads;
import io.gossamer.telemetry.ingest.LogBacklog;
import io.gossamer.telemetry.query.PageTokens;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.query.Templates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Counts log records by time and by pattern. Each node counts its own, and only the counts travel. */
final class LogSummary {
    /** A node reads no more for patterns, so that its reply arrives within the timeout of a query. The volume counts all. */
    static final int RECORDS_MAX = 500_000;

    /** Bounds the memory of one count. Records of further patterns are counted, but not listed. */
    private static final int PATTERNS_MAX = 5_000;

    private static final int NODES_MAX = 8;
    private static final int STEPS_MAX = 120;
    private static final long[] STEP_SECONDS = {5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 21_600, 86_400};

    private record Key(String service, String id) {}

    private static final class Tally {
        long records;
        long firstNanos = Long.MAX_VALUE;
        long lastNanos = -1;
        String severity = "";
        String pattern = "";
        String exception = "";
        final List<String> nodes = new ArrayList<>(0);

        void add(long count, long first, long last, String itsSeverity, String text) {
            records += count;
            firstNanos = Math.min(firstNanos, first);
            if (last > lastNanos) {
                lastNanos = last;
                severity = itsSeverity;
                pattern = text;
            }
        }
    }

    private final long stepNanos;
    private final Map<Long, LogVolume.Builder> volume = new TreeMap<>();
    private final Map<Key, Tally> patterns = new HashMap<>();
    private long records;

    private LogSummary(long stepNanos) {
        this.stepNanos = stepNanos;
    }

    /** Asks every node, and adds up the replies. */
    static SummarizeLogsReply.Builder gather(QueryRun run, SearchLogsRequest request, TimeRange range) {
        int limit = PageTokens.limit(request.getLimit(), 50);
        double earlierSeconds = request.getNewAgainstSeconds();
        if (!(earlierSeconds >= 0)) {
            throw CallFailure.invalid("new_against_seconds must not be negative", "");
        }
        LogSummary sum = ask(run, request, range, earlierSeconds == 0 ? 4 * limit : PATTERNS_MAX);
        if (earlierSeconds > 0 && sum.records > 0) {
            TimeRange before =
                    new TimeRange(Math.max(0, range.fromNanos() - (long) (earlierSeconds * 1e9)), range.fromNanos());
            sum.removePatternsOf(ask(run, request, before, PATTERNS_MAX), run);
        }
        for (long time = range.fromNanos(); time < range.toNanos(); time += sum.stepNanos) {
            sum.stepAt(time);
        }
        return sum.reply(limit);
    }

    private void removePatternsOf(LogSummary earlier, QueryRun run) {
        if (earlier.records == 0) {
            run.warn("The earlier range has no matching records, so every pattern is new.");
        }
        if (hasUnlisted() || earlier.hasUnlisted()) {
            run.warn("There are too many patterns to compare them all. Choose a service or a severity.");
        }
        patterns.keySet().removeAll(earlier.patterns.keySet());
    }

    private boolean hasUnlisted() {
        return patterns.values().stream().mapToLong(tally -> tally.records).sum() < records;
    }

    private static LogSummary ask(QueryRun run, SearchLogsRequest request, TimeRange range, int patternsPerNode) {
        LogSummary sum = new LogSummary(stepNanos(range));
        ShardRequest.Builder read = range.request().setLimit(Math.min(patternsPerNode, run.share(20_000, 10)));
        read.getLogSummaryBuilder().setFilter(request).setStepNanos(sum.stepNanos);
        LogRound.ask(run, run.stores(), read).forEach((node, reply) -> {
            sum.add(reply.getLogSummary());
            reply.getLogSummary().getPatternsList().stream()
                    .map(pattern -> sum.tallyOf(pattern).nodes)
                    .filter(nodes -> nodes.size() < NODES_MAX)
                    .forEach(nodes -> nodes.add(node));
            if (reply.getTruncated()) {

                run.warn(
                        "Only the newest %,d records of %s are grouped by pattern. Choose a shorter range or add a filter."
                                .formatted(RECORDS_MAX, node));
            }
        });
        return sum;
    }

    private static long stepNanos(TimeRange range) {
        long least = (range.toNanos() - range.fromNanos()) / STEPS_MAX;
        long day = TimeUnit.DAYS.toNanos(1);
        return LongStream.of(STEP_SECONDS)
                .map(TimeUnit.SECONDS::toNanos)
                .filter(step -> step >= least)
                .findFirst()
                .orElse((least / day + 1) * day);
    }

    /** Counts this node's records. Copies of other nodes' records do not count. */
    static void read(
            TraceStore store,
            List<LogBacklog> backlogs,
            ShardRequest request,
            String node,
            BooleanSupplier expired,
            @Nullable SpareThreads threads,
            ShardReply.Builder reply)
            throws StorageException {
        long least = (request.getToNanos() - request.getFromNanos()) / STEPS_MAX;
        LogSummary sum = new LogSummary(
                Math.max(Math.max(1, least), request.getLogSummary().getStepNanos()));
        SearchLogsRequest filter = request.getLogSummary().getFilter();
        Scan scan = sum.new Scan(filter, filter.getVolumeOnly() ? 0 : RECORDS_MAX, node, expired);
        scan.spareThreads = threads;
        scan.run(store, request.getFromNanos(), request.getToNanos(), scan::add);
        reply.setLogSummary(sum.reply(request.getLimit()))
                .setTruncated(!filter.getVolumeOnly() && sum.records > RECORDS_MAX)
                .addAllWarnings(scan.uncounted(store, backlogs, request.getFromNanos(), request.getToNanos()));
    }

    /** Reads the newest lines for their patterns, and counts the others in groups. */
    private final class Scan extends PipelineScan {
        private final SearchLogsRequest filter;
        private final int readMax;
        private int testedSeverity;
        private long testedNanos;

        Scan(SearchLogsRequest filter, int readMax, String node, BooleanSupplier expired) {
            this(filter, SearchTranslator.translate(filter), readMax, node, expired);
        }

        private Scan(
                SearchLogsRequest filter, LogPipeline pipeline, int readMax, String node, BooleanSupplier expired) {
            super(pipeline, pipeline.wanted(List.of()), node, expired);
            this.filter = filter;
            this.readMax = readMax;
        }

        /** A fork only counts, so its result is no larger than the steps. */
        @Override
        public @Nullable Fork fork() {
            if (records < readMax) {
                return null;
            }
            LogSummary part = new LogSummary(stepNanos);
            Scan other = part.new Scan(filter, 0, node, expired);
            return forkTo(
                    other,
                    other::add,
                    () -> 0,
                    () -> LogSummary.this.add(part.reply(0).build()));
        }

        boolean add(LogLine line) {
            if (matches(line)) {
                if (records < readMax) {
                    addPattern(line.stream().origin().service(), line.row());
                }
                countLines(line.row().timeNanos(), line.row().severity(), 1);
            }
            return true;
        }

        @Override
        public boolean test(LogStream stream, LogRow row, long nanos) {
            testedSeverity = row.severity();
            testedNanos = nanos;
            return super.test(stream, row, nanos);
        }

        @Override
        public boolean count(LogScan.Group rows) {
            if (records < readMax) {
                return false;
            }
            countLines(testedNanos, testedSeverity, rows.lines());
            return true;
        }

        @Override
        public long period(long nanos) {
            return Math.floorDiv(nanos, stepNanos);
        }
    }

    private void countLines(long nanos, int severity, int lines) {
        count(
                nanos,
                lines,
                severity >= Templates.WARNING && severity < Templates.ERROR ? lines : 0,
                severity >= Templates.ERROR ? lines : 0);
    }

    private void addPattern(String service, LogRow row) {
        int severity = row.severity();
        long nanos = row.timeNanos();
        String pattern = LogPatterns.of(row);
        Key key = new Key(service, LogPatterns.idOf(severity, pattern));
        if (patterns.size() < PATTERNS_MAX || patterns.containsKey(key)) {
            Tally tally = patterns.computeIfAbsent(key, first -> new Tally());
            if (tally.records == 0) {
                tally.exception = LogPatterns.ofException(row);
            }
            tally.add(
                    1,
                    nanos,
                    nanos,
                    nanos > tally.lastNanos ? LogMapper.severity(row.entry().log()) : "",
                    pattern);
        }
    }

    private void add(SummarizeLogsReply part) {
        for (LogVolume step : part.getVolumeList()) {
            count(Timestamps.toNanos(step.getStart()), step.getRecords(), step.getWarnings(), step.getErrors());
        }
        for (LogPattern pattern : part.getPatternsList()) {
            tallyOf(pattern).exception = pattern.getException();
            tallyOf(pattern)
                    .add(
                            pattern.getRecords(),
                            Timestamps.toNanos(pattern.getFirst()),
                            Timestamps.toNanos(pattern.getLast()),
                            pattern.getSeverity(),
                            pattern.getText());
        }
    }

    private Tally tallyOf(LogPattern pattern) {
        return patterns.computeIfAbsent(new Key(pattern.getService(), pattern.getId()), first -> new Tally());
    }

    private void count(long nanos, long all, long warnings, long errors) {
        LogVolume.Builder step = stepAt(nanos);
        step.setRecords(step.getRecords() + all)
                .setWarnings(step.getWarnings() + warnings)
                .setErrors(step.getErrors() + errors);
        records += all;
    }

    private LogVolume.Builder stepAt(long nanos) {
        return volume.computeIfAbsent(
                nanos - Math.floorMod(nanos, stepNanos),
                start -> LogVolume.newBuilder().setStart(Timestamps.fromNanos(start)));
    }

    private SummarizeLogsReply.Builder reply(int limit) {
        List<LogPattern> common = patterns.entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<Key, Tally> each) -> -each.getValue().records)
                        .thenComparing(each -> each.getKey().service())
                        .thenComparing(each -> each.getKey().id()))
                .limit(limit)
                .map(each -> describe(each.getKey(), each.getValue()))
                .toList();
        SummarizeLogsReply.Builder reply = SummarizeLogsReply.newBuilder()
                .setStepSeconds(stepNanos / 1e9)
                .setRecords(records)
                .setOtherRecords(records
                        - common.stream().mapToLong(LogPattern::getRecords).sum())
                .addAllPatterns(common);
        volume.values().forEach(reply::addVolume);
        return reply;
    }

    private static LogPattern describe(Key key, Tally tally) {
        return LogPattern.newBuilder()
                .setId(key.id())
                .setService(key.service())
                .setSeverity(tally.severity)
                .setText(tally.pattern)
                .setRecords(tally.records)
                .setException(tally.exception)
                .addAllNodes(tally.nodes.stream().sorted().toList())
                .setFirst(Timestamps.fromNanos(tally.firstNanos))
                .setLast(Timestamps.fromNanos(tally.lastNanos))
                .build();
    }
}
