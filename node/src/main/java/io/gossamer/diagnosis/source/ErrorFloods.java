package io.gossamer.diagnosis.source;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.incident.SymptomAlerts;
import io.gossamer.inventory.HostRule;
import io.gossamer.notify.Digest;
import io.gossamer.proto.HostCondition;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.text.Escape;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Product;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the followed programs that keep logging a new error. For one thread. */
public final class ErrorFloods {
    private static final int LINES_MIN = 20;
    /** Each of this many parts of a window must have a line, so that the errors of one restart are no flood. */
    private static final int PARTS = 6;

    private static final List<Long> WINDOWS_MILLIS = List.of(60_000L, 120_000L, 300_000L);
    private static final double RISE_FACTOR = 10;
    /** Before this, an old error cannot be told from a new one. */
    private static final long WATCHED_MILLIS_MIN = 120_000;

    private static final long ADOPTION_MILLIS = Duration.ofDays(1).toMillis();
    private static final int QUOTE_LENGTH_MAX = 140;

    /** Other alerts cover these, or strangers cause their errors. */
    private static final Set<String> IGNORED = Set.of("kernel", "systemd", "ssh", "sshd", "sshd-session", "gossamer");
    /** As in a failed login or handshake. Only a TLS alert about the server's own certificate is not that client's doing. */
    private static final Pattern NAMES_A_CLIENT = Pattern.compile(
            "(\\bfrom |\\b(rip|rhost|ipAddress)=\"?|\\bunknown\\[)(\\d{1,3}\\.\\d|\\[?\\p{XDigit}{0,4}:\\p{XDigit}{0,4}:)");

    /** A store's answers that applications expect. One that does not logs an error itself, or its calls show the lost successes. */
    private static final Pattern CONFLICT = Pattern.compile(
            "duplicate (key|entry)|violates (\\w+ ){1,2}constraint|could not serialize access|could not obtain lock",
            Pattern.CASE_INSENSITIVE);

    /** A client that retries, or that has little work, logs few lines. So few count only if it cannot reach or use something. */
    private static final int RETRIES_MIN = 5;

    private static final long RETRYING_MILLIS_MIN = 60_000;

    /** A program that had more runs of such errors in the last hour, such as a feed reader, always has something that it cannot reach. */
    private static final int EARLIER_RUNS_MAX = 2;

    /** Errors that have come back this often are a habit, such as that of a nightly job. */
    private static final int HABIT_COUNT = 2;

    private static final long HABIT_MILLIS = Duration.ofDays(7).toMillis();
    private static final int HABITS_MAX = 256;

    /** A flood has ended once its lines are less than this many times as frequent as before it. */
    private static final double END_FACTOR = 3;

    /** Longer than the gaps of a slow flood, and shorter than the time for which a cause that has ended still covers a flood. */
    private static final long RESUMED_QUIET_MILLIS = 90_000;

    /** @param usualLines the number of lines that a window had before */
    private record Flood(
            Timeline timeline, long foundMillis, long windowMillis, double usualLines, HostCondition condition) {}

    /** How often the retries with one message have been found, and when last. */
    private record Habit(int count, long lastMillis) {}

    /**
     * A flood that has ended.
     *
     * @param usualRate lines per millisecond before it
     * @param count of the floods so far that each came within an hour of the last
     */
    private record Ended(long atMillis, double usualRate, int count) {}

    private final String node;
    private final LogSource logs;
    private final long startMillis;
    private final Map<String, Flood> floods = new TreeMap<>();
    private final Map<Timeline, Habit> habits = new HashMap<>();
    private final Map<Timeline, Ended> ended = new HashMap<>();

    public ErrorFloods(String node, LogSource logs, long nowMillis) {
        this.node = node;
        this.logs = logs;
        startMillis = nowMillis;
    }

    /** @param open the host's open alerts, whose floods go on after a restart of the daemon */
    public List<HostCondition> find(long nowMillis, Supplier<List<HostCondition>> open) {
        Map<String, HostCondition> resumed = resumable(nowMillis, open);
        Map<String, Long> heardMillis = new HashMap<>();
        habits.values().removeIf(habit -> nowMillis - habit.lastMillis() > HABIT_MILLIS || habits.size() > HABITS_MAX);
        Map<String, Flood> found = new TreeMap<>();
        Set<Timeline> judged = new HashSet<>();
        logs.forEachPattern(nowMillis - Collections.max(WINDOWS_MILLIS), pattern -> {
            Flood known = floods.get(pattern.program());
            if (known == null) {
                if (!found.containsKey(pattern.program()) && isOwnFailure(pattern)) {
                    Optional<HostCondition> alert = alertAbout(pattern, resumed);
                    alert.ifPresent(each ->
                            heardMillis.merge(each.getId(), pattern.timeline().lastMillis(), Math::max));
                    alert.flatMap(each -> resume(pattern, each, nowMillis))
                            .or(() -> flood(pattern, pattern.timeline(), nowMillis))
                            .or(() -> speaksForItsTopic(pattern) && judged.add(pattern.related())
                                    ? flood(pattern, pattern.related(), nowMillis)
                                    : Optional.empty())
                            .or(() -> retries(pattern, nowMillis))
                            .ifPresent(flood -> found.put(pattern.program(), flood));
                }
            } else if ((known.timeline().equals(pattern.timeline())
                            || known.timeline().equals(pattern.related()))
                    && goesOn(known.timeline(), known.windowMillis(), nowMillis)
                    && known.timeline().countSince(nowMillis - known.windowMillis()) > END_FACTOR * known.usualLines()
                    && nowMillis - known.foundMillis() < ADOPTION_MILLIS) {
                found.put(pattern.program(), known);
            }
        });
        floods.keySet().removeAll(found.keySet());
        rememberEnded(floods.values(), nowMillis);
        floods.clear();
        floods.putAll(found);
        found.values().forEach(flood -> resumed.remove(flood.condition().getId()));
        // A slow flood needs up to its whole window to show again.
        Stream<HostCondition> awaited = resumed.values().stream()
                .filter(alert -> nowMillis - startMillis < countedMillis(alert)
                        && nowMillis - heardMillis.getOrDefault(alert.getId(), startMillis) < RESUMED_QUIET_MILLIS)
                .map(ErrorFloods::asReported);
        return Stream.concat(found.values().stream().map(Flood::condition), awaited)
                .toList();
    }

    private void rememberEnded(Collection<Flood> over, long nowMillis) {
        ended.values().removeIf(each -> nowMillis - each.atMillis() > HABIT_MILLIS || ended.size() > HABITS_MAX);
        for (Flood flood : over) {
            if (nowMillis - flood.foundMillis() < ADOPTION_MILLIS) {
                int earlier = endedBefore(flood.timeline(), flood.foundMillis())
                        .map(Ended::count)
                        .orElse(0);
                ended.put(
                        flood.timeline(), new Ended(nowMillis, flood.usualLines() / flood.windowMillis(), earlier + 1));
            }
        }
    }

    /** The flood of these lines that ended in the hour before that time. */
    private Optional<Ended> endedBefore(Timeline timeline, long millis) {
        return Optional.ofNullable(ended.get(timeline))
                .filter(each -> each.atMillis() <= millis && millis - each.atMillis() < Inquiry.HISTORY_MILLIS);
    }

    /** The open floods by id, until a flood with the same window could have been found since the start. So all are from before it. */
    private Map<String, HostCondition> resumable(long nowMillis, Supplier<List<HostCondition>> open) {
        Map<String, HostCondition> alerts = new TreeMap<>();
        long windowMillis = nowMillis - startMillis - WATCHED_MILLIS_MIN;
        if (windowMillis < Collections.max(WINDOWS_MILLIS)) {
            open.get().stream()
                    .filter(alert ->
                            alert.getRule().equals(HostRule.ERROR_FLOOD.label()) && windowMillis < countedMillis(alert))
                    .forEach(alert -> alerts.put(alert.getId(), alert));
        }
        return alerts;
    }

    /** The time over which an alert's lines were counted. */
    private static long countedMillis(HostCondition alert) {
        String seconds = alert.getLabelsOrDefault(SymptomAlerts.WINDOW_LABEL, "");
        return seconds.matches("\\d{1,4}") ? 1000 * Long.parseLong(seconds) : Collections.min(WINDOWS_MILLIS);
    }

    /** A program's usual errors of another meaning must not continue its alert. */
    private Optional<HostCondition> alertAbout(LogSource.LogPattern pattern, Map<String, HostCondition> alerts) {
        return Optional.ofNullable(alerts.isEmpty() ? null : alerts.get(id(pattern)))
                .filter(alert -> ErrorMeaning.of(alert.getSummary())
                        .equals(ErrorMeaning.of(describe(pattern, 0).getSummary())));
    }

    /** Continues a flood in the window that it had. Any error may share a topic with it, so a topic needs more lines than one message. */
    private Optional<Flood> resume(LogSource.LogPattern pattern, HostCondition alert, long nowMillis) {
        long counted = countedMillis(alert);
        long window = WINDOWS_MILLIS.stream()
                .filter(each -> each >= counted)
                .findFirst()
                .orElse(Collections.max(WINDOWS_MILLIS));
        boolean ofTopic = !goesOn(pattern.timeline(), window, nowMillis)
                && speaksForItsTopic(pattern)
                && pattern.related().countSince(nowMillis - window) >= LINES_MIN / 2;
        Timeline lines = ofTopic ? pattern.related() : pattern.timeline();
        return goesOn(lines, window, nowMillis)
                ? Optional.of(new Flood(lines, nowMillis, window, 0, describe(pattern, counted)))
                : Optional.empty();
    }

    /** An open alert without what the leader has added to it. */
    private static HostCondition asReported(HostCondition alert) {
        HostCondition.Builder own =
                HostRule.ERROR_FLOOD.condition(alert.getId(), alert.getSubject(), alert.getSummary());
        Stream.of("program", SymptomAlerts.WINDOW_LABEL)
                .filter(alert::containsLabels)
                .forEach(name -> own.putLabels(name, alert.getLabelsOrThrow(name)));
        return own.build();
    }

    /** A line that has ceased while others of its meaning go on belongs to an earlier fault. */
    private static boolean speaksForItsTopic(LogSource.LogPattern pattern) {
        return pattern.related().lastMillis() - pattern.timeline().lastMillis() <= CauseThresholds.QUIET_MILLIS;
    }

    private Optional<Flood> flood(LogSource.LogPattern pattern, Timeline lines, long nowMillis) {
        return WINDOWS_MILLIS.stream()
                .filter(window -> goesOn(lines, window, nowMillis) && isNewFlood(lines, window, nowMillis))
                .findFirst()
                .map(window -> new Flood(
                        lines,
                        nowMillis,
                        window,
                        window * usualRate(lines, nowMillis - window, nowMillis),
                        describe(pattern, window)));
    }

    /** It has ended after ten of its usual gaps, or four if its lines are few, and no sooner than after 20 s. */
    private static boolean goesOn(Timeline timeline, long windowMillis, long nowMillis) {
        long lines = timeline.countSince(nowMillis - windowMillis);
        return lines >= LINES_MIN / PARTS
                && nowMillis - timeline.lastMillis()
                        < Math.max(20_000, (lines < LINES_MIN ? 4 : 10) * windowMillis / lines);
    }

    private boolean isNewFlood(Timeline timeline, long windowMillis, long nowMillis) {
        long from = nowMillis - windowMillis;
        long part = windowMillis / PARTS;
        return timeline.count(from, nowMillis) >= LINES_MIN
                && IntStream.range(0, PARTS).allMatch(i -> timeline.count(from + i * part, from + (i + 1) * part) > 0)
                && hasRisen(timeline, from, nowMillis);
    }

    /** Whether the lines since {@code fromMillis} come far more often than those before. */
    private boolean hasRisen(Timeline timeline, long fromMillis, long nowMillis) {
        return watchedMillis(fromMillis, nowMillis) >= WATCHED_MILLIS_MIN
                && (double) timeline.count(fromMillis, nowMillis) / (nowMillis - fromMillis)
                        >= RISE_FACTOR * usualRate(timeline, fromMillis, nowMillis);
    }

    /** Lines per millisecond before {@code fromMillis}. A flood must not hide its own return, unless that is a habit. */
    private double usualRate(Timeline timeline, long fromMillis, long nowMillis) {
        long watchedMillis = Math.max(1, watchedMillis(fromMillis, nowMillis));
        double mean = (double) timeline.count(fromMillis - watchedMillis, fromMillis) / watchedMillis;
        return endedBefore(timeline, fromMillis)
                .filter(flood -> flood.count() <= HABIT_COUNT)
                .map(flood -> Math.min(mean, flood.usualRate()))
                .orElse(mean);
    }

    private long watchedMillis(long fromMillis, long nowMillis) {
        return Math.min(Inquiry.HISTORY_MILLIS - (nowMillis - fromMillis), fromMillis - startMillis);
    }

    /** A program that has kept saying for a minute, however seldom, that it cannot reach or use something. */
    private Optional<Flood> retries(LogSource.LogPattern pattern, long nowMillis) {
        Timeline lines = pattern.timeline();
        if (pattern.meaning().filter(ErrorMeaning::isOfEnvironment).isEmpty()
                || nowMillis - lines.lastMillis() > CauseThresholds.QUIET_MILLIS) {
            return Optional.empty();
        }
        for (long window : WINDOWS_MILLIS.subList(1, WINDOWS_MILLIS.size())) {
            long first = lines.firstSince(nowMillis - window) - Timeline.STEP_MILLIS;
            long watched = watchedMillis(first, nowMillis);
            if (lines.lastMillis() - first >= RETRYING_MILLIS_MIN + Timeline.STEP_MILLIS
                    && lines.activeSteps(first, nowMillis) >= RETRIES_MIN
                    && lines.longestPauseMillis(first) <= (lines.lastMillis() - first) * 3 / 5
                    && hasRisen(lines, first, nowMillis)
                    && pattern.related().runs(first - watched, first) <= EARLIER_RUNS_MAX
                    && pattern.related().count(first - RETRYING_MILLIS_MIN, first) == 0) {
                return isHabit(lines, nowMillis)
                        ? Optional.empty()
                        : Optional.of(new Flood(
                                lines,
                                nowMillis,
                                window,
                                window * usualRate(lines, first, nowMillis),
                                describe(pattern, nowMillis - first)));
            }
        }
        return Optional.empty();
    }

    private boolean isHabit(Timeline lines, long nowMillis) {
        Habit earlier = habits.getOrDefault(lines, new Habit(0, nowMillis));
        habits.put(lines, new Habit(Math.min(HABIT_COUNT, earlier.count() + 1), nowMillis));
        return earlier.count() >= HABIT_COUNT;
    }

    /** A web server's failures are counted as requests. Clients often log a server that they cannot use only as a warning. */
    private boolean isOwnFailure(LogSource.LogPattern pattern) {
        Product.Role role = Entity.instance(node, pattern.program()).role();
        return role != Product.Role.PROXY
                && role != Product.Role.WEB_SERVER
                && !IGNORED.contains(pattern.program())
                && !isConflict(role, pattern.quotation())
                && (!NAMES_A_CLIENT.matcher(pattern.quotation()).find()
                        || pattern.quotation().contains("alert certificate expired"))
                && switch (pattern.kind()) {
                    case REFUSED, UNRESOLVED, CERTIFICATE, LIMIT -> true;
                    case ERROR -> pattern.severity() == 0 || pattern.severity() >= Templates.ERROR;
                    case TIMEOUT, SATURATED -> pattern.severity() >= Templates.ERROR;
                    default -> false;
                };
    }

    static boolean isConflict(Product.Role author, String message) {
        return author == Product.Role.STORE && CONFLICT.matcher(message).find();
    }

    private static String id(LogSource.LogPattern pattern) {
        return "errors:" + Digest.of(pattern.program());
    }

    private HostCondition describe(LogSource.LogPattern pattern, long windowMillis) {
        String subject = Entity.instance(node, pattern.program()).label();
        return HostRule.ERROR_FLOOD
                .condition(
                        id(pattern),
                        subject,
                        subject + " keeps logging \""
                                + ErrorMeaning.shorten(Escape.line(pattern.quotation()), QUOTE_LENGTH_MAX) + '"')
                .putLabels("program", Phrases.name(pattern.program()))
                .putLabels(SymptomAlerts.WINDOW_LABEL, String.valueOf(windowMillis / 1000))
                .build();
    }
}
