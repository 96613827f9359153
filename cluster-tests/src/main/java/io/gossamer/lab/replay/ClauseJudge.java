package io.gossamer.lab.replay;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.Timestamps;
import io.gossamer.lab.stock.Notification;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.Change;
import io.gossamer.proto.EvidenceFrame;
import io.gossamer.proto.SocketSample;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the clauses of an incident's message against what was recorded, without any code of the analysis. It knows quotations, changes,
 * stops, listeners and the form of a sentence. {@link FigureJudge} checks the figures, and {@link LineJudge} the lines of the delivered text.
 */
public final class ClauseJudge {
    /** A scenario's time is that at which its command returned, and a rollout may have begun well before. */
    private static final long LEAD_MS = 30_000;

    /** A change that is given without its age must be this close before the fault. */
    private static final long TRIGGER_MS = 90_000;

    private static final Pattern QUOTATION = Pattern.compile("\"(.+?)\"(?=$|[;,.]| since | \\()");
    private static final Pattern PLAIN_WORDS = Pattern.compile("[A-Za-z][A-Za-z ]{6,}[A-Za-z]");
    private static final Pattern HEADER =
            Pattern.compile("\\[?(?:\\d+]|\\d+:[MC] |\\d{2,4}-\\w{2,3}-\\d{2,4}|[0-9a-f-]{16})");
    private static final Pattern CUT_WORD = Pattern.compile("(?<!\\S)[A-Za-z]{1,20}…");
    private static final Pattern AGE = Pattern.compile(", (?:(\\d+)h)?(?:(\\d+)m)? before the trouble");
    private static final Pattern CHANGE = Pattern.compile(
            "(?:^|; )([^;\"]+? (?:changed on [\\w.-]*\\w|began rolling out revision \\d+|was recreated(?:[\\w :./-]*\\w)?))");
    private static final Pattern STOP =
            Pattern.compile("^(.+?) on ([\\w.-]+)(?:(?:,| and) [\\w.-]+)* (?:has stopped|keeps restarting)");
    private static final Pattern LISTENS = Pattern.compile("^the path to port (\\d+) of .+? on ([\\w.-]+) is blocked");

    private record Evidence(Recording.Frame frame, EvidenceFrame content) {}

    private final RecordedRun run;
    private final List<Evidence> evidence = new ArrayList<>();
    private final FigureJudge figures;

    public ClauseJudge(RecordedRun run) {
        this.run = run;
        try {
            figures = new FigureJudge(run);
            for (Recording.Frame frame : run.frames()) {
                if (frame.type() == Recording.Type.EVIDENCE) {
                    evidence.add(new Evidence(frame, EvidenceFrame.parseFrom(frame.body())));
                }
            }
        } catch (InvalidProtocolBufferException damaged) {
            throw new IllegalArgumentException("the recording has a damaged frame", damaged);
        }
    }

    /** What is wrong with a message of this scenario. */
    public List<String> faults(Truth.Scenario scenario, Notification message) {
        if (!message.isFiring() || !message.alert().getRule().equals("root_cause")) {
            return message.isFiring() ? lines().faults(message).toList() : List.of();
        }
        String summary = message.alert().getSummary();
        long fromMs = scenario.onMs() - LEAD_MS;
        long toMs = message.atMs();
        return Stream.of(
                        lines().faults(message),
                        figures.faults(summary, scenario, toMs),
                        QUOTATION
                                .matcher(summary)
                                .results()
                                .flatMap(each -> ofQuotation(each.group(1), fromMs, toMs).stream()),
                        Stream.of(summary, message.alert().getCause().getHeadline())
                                .flatMap(text -> CUT_WORD.matcher(text).results())
                                .map(MatchResult::group)
                                .filter(word -> !wasRecorded(word, fromMs, toMs))
                                .map(word -> "the word " + word + " is cut"),
                        CHANGE.matcher(summary)
                                .results()
                                .flatMap(each ->
                                        ofChange(each.group(1), summary.substring(each.end()), scenario, toMs)
                                                .stream()),
                        STOP.matcher(summary)
                                .results()
                                .filter(stop -> !hasStopped(stop.group(1), stop.group(2), fromMs, toMs))
                                .map(stop -> stop.group(1) + " did not stop on " + stop.group(2)),
                        LISTENS.matcher(summary)
                                .results()
                                .filter(path -> !listens(Integer.parseInt(path.group(1)), path.group(2), fromMs, toMs))
                                .map(path -> "nothing listened on port " + path.group(1) + " of " + path.group(2)))
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    private LineJudge lines() {
        return new LineJudge(this, evidence.stream().map(Evidence::content).toList());
    }

    /** Marks, paths and spaces may have been rewritten, so it is looked up by its longest runs of plain words. */
    Optional<String> ofQuotation(String quotation, long fromMs, long toMs) {
        List<String> words = PLAIN_WORDS
                .matcher(quotation)
                .results()
                .map(MatchResult::group)
                .sorted(Comparator.comparingInt(text -> -text.length()))
                .limit(2)
                .toList();
        if (!words.isEmpty() && words.stream().noneMatch(text -> wasRecorded(text, fromMs, toMs))) {
            return Optional.of("nothing said \"" + words.get(0) + "\" during this outage");
        }
        // The recorded daemon has written the quotations of containers.
        return HEADER.matcher(quotation).lookingAt() && !wasRecorded('"' + quotation.substring(0, 3), fromMs, toMs)
                ? Optional.of("a quotation begins with a time or an id")
                : Optional.empty();
    }

    /** The recorded daemon's alerts and messages prove nothing. */
    private boolean wasRecorded(String text, long fromMs, long toMs) {
        String bytes = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        Stream<ByteString> observed = evidence.stream()
                .filter(each -> each.frame().atMs() >= fromMs && each.frame().atMs() <= toMs)
                .flatMap(each -> each.content().hasLeader()
                        ? each.content().getLeader().getProbesList().stream()
                                .map(EvidenceFrame.Leader.Probe::toByteString)
                        : Stream.of(each.frame().body()));
        Stream<ByteString> sent = run.frames().stream()
                .filter(frame -> frame.atMs() >= fromMs && frame.atMs() <= toMs)
                .filter(frame -> frame.type() == Recording.Type.TRACES || frame.type() == Recording.Type.LOGS)
                .map(Recording.Frame::body);
        return Stream.concat(observed, sent)
                .anyMatch(body -> body.toString(StandardCharsets.ISO_8859_1).contains(bytes));
    }

    private Optional<String> ofChange(String clause, String rest, Truth.Scenario scenario, long toMs) {
        Matcher age = AGE.matcher(rest);
        long agoMs = age.lookingAt() ? 60_000 * (60 * number(age.group(1)) + number(age.group(2))) : 0;
        boolean happened = evidence.stream()
                .map(each -> each.content().getChange())
                .filter(change -> change.getSummary().equals(clause))
                .map(Change::getAt)
                .mapToLong(Timestamps::toMillis)
                .anyMatch(atMs -> atMs + agoMs >= scenario.onMs() - TRIGGER_MS && atMs + agoMs <= toMs);
        return happened ? Optional.empty() : Optional.of("\"" + clause + "\" did not happen then");
    }

    private static long number(@Nullable String digits) {
        return digits == null ? 0 : Long.parseLong(digits);
    }

    /** It has stopped if a sample lacks it or its listeners. One that is named after its service may bear any name in the samples. */
    boolean hasStopped(String program, String node, long fromMs, long toMs) {
        return samples(node, fromMs, toMs).findAny().isEmpty()
                || anySample(
                        node,
                        fromMs,
                        toMs,
                        sample -> sample.getInstancesList().stream()
                                .noneMatch(each -> each.getName().equals(program)
                                        && each.getStartedMillis() > 0
                                        && each.getListenersCount() > 0));
    }

    private boolean listens(int port, String node, long fromMs, long toMs) {
        return anySample(
                        node,
                        fromMs,
                        toMs,
                        sample -> sample.getInstancesList().stream()
                                .flatMap(instance -> instance.getListenersList().stream())
                                .anyMatch(listener -> listener.getPort() == port))
                || evidence.stream()
                        .filter(each ->
                                each.frame().node().equals(node) && each.frame().atMs() <= toMs)
                        .flatMap(each -> each.content().getWorkloads().getFacts().getEdgesList().stream())
                        .anyMatch(edge -> edge.getKind().equals("LISTENS_ON")
                                && edge.getTo().getPort() == port);
    }

    private boolean anySample(String node, long fromMs, long toMs, Predicate<SocketSample> test) {
        return samples(node, fromMs, toMs).anyMatch(test);
    }

    private Stream<SocketSample> samples(String node, long fromMs, long toMs) {
        return evidence.stream()
                .filter(each ->
                        each.content().hasSockets() && each.frame().node().equals(node))
                .filter(each -> each.frame().atMs() >= fromMs && each.frame().atMs() <= toMs)
                .map(each -> each.content().getSockets());
    }
}
