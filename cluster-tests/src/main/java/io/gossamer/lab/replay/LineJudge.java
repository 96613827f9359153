package io.gossamer.lab.replay;

import com.google.protobuf.util.Timestamps;
import io.gossamer.lab.stock.Notification;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallWindow;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Change;
import io.gossamer.proto.EvidenceFrame;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the measured lines of a delivered message against what was recorded, without any code of the analysis. It counts failed calls
 * again, and looks up quotations, changes and stops.
 */
final class LineJudge {
    private static final String BULLET = "• ";

    /** A line is read a moment after it was written, and a log's own time may be coarse. */
    private static final long SLACK_MS = 10_000;

    private static final Pattern CALLS = Pattern.compile(
            "(.+?)(?: on (\\S+))? → (.+?)(?: on (\\S+))?: (?:about )?(\\d+) of (\\d+) calls? (failed|were rejected|were given up)\\b.*");
    private static final Pattern LOGGED = Pattern.compile(".+? logged .*?(\\d\\d:\\d\\d:\\d\\d) UTC[^\"]*\"(.+)\"");
    private static final Pattern CHANGED = Pattern.compile("(\\d\\d:\\d\\d:\\d\\d) UTC: (.+)");
    private static final Pattern ENDED =
            Pattern.compile("(.+?) on (\\S+) has not been seen (?:running|listening)\\b.*");

    private static final Map<String, Set<CallFailures.Kind>> OUTCOMES = Map.of(
            "were rejected",
            Set.of(CallFailures.Kind.REJECTED),
            "were given up",
            Set.of(CallFailures.Kind.ABANDONED),
            "failed",
            Set.of(
                    CallFailures.Kind.REFUSED,
                    CallFailures.Kind.UNREACHABLE,
                    CallFailures.Kind.HANDSHAKE,
                    CallFailures.Kind.DROPPED,
                    CallFailures.Kind.ERROR));

    private final ClauseJudge recording;
    private final List<EvidenceFrame> frames;

    LineJudge(ClauseJudge recording, List<EvidenceFrame> frames) {
        this.recording = recording;
        this.frames = frames;
    }

    /** What is false in a message. */
    Stream<String> faults(Notification message) {
        CauseSuspect.Page page = message.alert().getCause().getPage();
        long startMs = Timestamps.toMillis(page.getStart());
        long endMs = Timestamps.toMillis(page.getEnd());
        return message.text()
                .lines()
                .filter(line -> line.startsWith(BULLET) && page.getLinesCount() > 0)
                .map(line -> line.substring(BULLET.length()))
                .flatMap(line -> fault(line, startMs, endMs).map(fault -> fault + " in: " + line).stream());
    }

    private Optional<String> fault(String line, long startMs, long endMs) {
        Matcher calls = CALLS.matcher(line);
        Matcher logged = LOGGED.matcher(line);
        Matcher changed = CHANGED.matcher(line);
        Matcher ended = ENDED.matcher(line);
        if (logged.matches()) {
            return recording.ofQuotation(logged.group(2), timeOf(logged.group(1), endMs) - SLACK_MS, endMs);
        }
        if (calls.matches()) {
            return ofCalls(calls, startMs, endMs);
        }
        if (changed.matches()) {
            return ofChange(changed.group(2), timeOf(changed.group(1), endMs));
        }
        return ended.matches() && !recording.hasStopped(ended.group(1), ended.group(2), startMs - SLACK_MS, endMs)
                ? Optional.of("it ran")
                : Optional.empty();
    }

    /** The latest moment with this time of day. */
    private static long timeOf(String clock, long endMs) {
        long sameDay = Instant.ofEpochMilli(endMs)
                .atOffset(ZoneOffset.UTC)
                .with(LocalTime.parse(clock))
                .toInstant()
                .toEpochMilli();
        return sameDay > endMs + SLACK_MS ? sameDay - 86_400_000 : sameDay;
    }

    /** Calls to a server that has no name at that moment may or may not be this one's. */
    private Optional<String> ofCalls(Matcher line, long startMs, long endMs) {
        Set<CallFailures.Kind> kinds = OUTCOMES.getOrDefault(line.group(7), Set.of());
        Predicate<CallWindow.Pair> named = row -> row.getCallee().getProgram().equals(line.group(3))
                && row.getCallee().getNode().equals(line.group(4));
        Predicate<CallWindow.Pair> possible = named.or(row -> row.getCallee().getKind() != CallParty.Kind.PROGRAM);
        ToLongFunction<CallCounts> bad = counts -> failures(counts, kinds::contains);
        ToLongFunction<CallCounts> all =
                counts -> counts.getSucceeded() + counts.getUnknown() + failures(counts, any -> true);
        for (Map.Entry<Integer, ToLongFunction<CallCounts>> figure : List.of(Map.entry(5, bad), Map.entry(6, all))) {
            long said = Long.parseLong(line.group(figure.getKey()));
            long least = count(line, named, figure.getValue(), startMs + SLACK_MS / 2, endMs - SLACK_MS / 2);
            long most = count(line, possible, figure.getValue(), startMs - SLACK_MS / 2, endMs);
            if (said < least || said > most) {
                return Optional.of(said + " is not from " + least + " to " + most);
            }
        }
        return Optional.empty();
    }

    private static long failures(CallCounts counts, Predicate<CallFailures.Kind> kinds) {
        return counts.getFailuresList().stream()
                .filter(each -> kinds.test(each.getKind()))
                .mapToLong(CallFailures::getCount)
                .sum();
    }

    private long count(
            Matcher line,
            Predicate<CallWindow.Pair> callee,
            ToLongFunction<CallCounts> figure,
            long fromMs,
            long toMs) {
        return frames.stream()
                .map(EvidenceFrame::getCalls)
                .filter(window -> window.getAtMillis() >= fromMs && window.getAtMillis() <= toMs)
                .flatMap(window -> window.getPairsList().stream())
                .filter(row -> !row.getCountedElsewhere() && isCaller(row.getCaller(), line) && callee.test(row))
                .map(CallWindow.Pair::getCounts)
                .mapToLong(figure)
                .sum();
    }

    private static boolean isCaller(CallParty party, Matcher line) {
        return switch (party.getKind()) {
            case PROGRAM ->
                party.getProgram().equals(line.group(1)) && party.getNode().equals(line.group(2));
            case HOST -> party.getNode().equals(line.group(1));
            default -> line.group(1).contains("outside");
        };
    }

    /** Starts, reloads and the changes that spans show are found again by the replay, and have no frame. */
    private Optional<String> ofChange(String summary, long atMs) {
        List<Change> recorded = frames.stream()
                .map(EvidenceFrame::getChange)
                .filter(change -> change.getSummary().equals(summary)
                        && !change.getSource().equals("telemetry"))
                .toList();
        return recorded.isEmpty()
                        || recorded.stream()
                                .anyMatch(change -> Math.abs(Timestamps.toMillis(change.getAt()) - atMs) <= SLACK_MS)
                ? Optional.empty()
                : Optional.of("it did not happen then");
    }
}
