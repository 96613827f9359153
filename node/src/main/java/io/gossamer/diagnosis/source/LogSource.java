package io.gossamer.diagnosis.source;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.FairCache;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.gossamer.telemetry.query.LoggedExceptions;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.time.Clock;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Source;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Observes the log patterns that are new, or far more frequent, since the onset. It counts lines as they arrive. Thread-safe. */
public final class LogSource implements Source {
    private static final int PATTERNS_MAX = 1_000;
    private static final int TOPICS_MAX = 300;

    /** Per program and second, for warnings and for errors each. More lines would cost CPU during an outage and add nothing. */
    private static final int LINES_MAX = 20;

    /** Per second. Where many programs complain at once, they share this many lines. */
    private static final int PROGRAMS_MAX = 200;

    private static final int REPORTED_PER_PROGRAM_MAX = 12;

    /** An older line is a backlog. */
    private static final long AGE_MILLIS_MAX = Duration.ofMinutes(2).toMillis();

    /** A pattern that had begun this long before is not part of the trouble. */
    private static final long CHRONIC_MILLIS = 60_000;

    private static final double RISE_FACTOR = 4;

    private record Key(Entity author, Observation.Kind kind, String template, Optional<Entity> blamed) {}

    /** A program's messages of one meaning. Where they contain names, each line can be a pattern of its own. */
    private record Topic(Entity author, Observation.Kind kind, Optional<ErrorMeaning> meaning) {}

    private record Budget(String program, boolean errors) {}

    private static final class Occurrences {
        final Timeline timeline = new Timeline();
        final Topic topic;
        String quotation = "";
        /** Of the quoted line. */
        Origin origin;

        long timeNanos;
        int severity;
        boolean followed;
        boolean ofCall;
        Optional<String> nameOfBlamed = Optional.empty();
        /** The lines of the whole topic. */
        Timeline related = timeline;

        Occurrences(Topic topic, Origin origin) {
            this.origin = origin;
            this.topic = topic;
        }
    }

    /**
     * One kind of message in a followed log. Its timelines may be read only during {@link #forEachPattern}.
     *
     * @param related all the program's messages of the same meaning, except a store's conflicts
     */
    record LogPattern(
            String program,
            Observation.Kind kind,
            Optional<ErrorMeaning> meaning,
            int severity,
            String quotation,
            Timeline timeline,
            Timeline related) {}

    private final String node;
    private final Clock clock;
    private final UnaryOperator<String> withoutHeader;
    private final FairCache<Key, Occurrences> patterns = new FairCache<>(PATTERNS_MAX);
    private final FairCache<Topic, Timeline> topics = new FairCache<>(TOPICS_MAX);
    private final Map<Budget, Integer> linesInSecond = new HashMap<>();
    private final LogNotices notices;
    private long second;

    /** @param withoutHeader gives the message of a line in any known format */
    public LogSource(String node, Clock clock, UnaryOperator<String> withoutHeader) {
        this.withoutHeader = withoutHeader;
        this.node = node;
        notices = new LogNotices(node, withoutHeader);
        this.clock = clock;
    }

    /** Adds lines of the host's own logs. */
    public void add(List<LogEntry> entries) {
        addAll(entries, true);
    }

    /** Adds lines that an SDK or a shipper has sent, perhaps from another host. */
    public void addSent(List<LogEntry> entries) {
        addAll(entries, false);
    }

    /** Erases the quotations of lines that may have been deleted, by their origin and time. A pattern keeps its counts. */
    public synchronized void forget(BiPredicate<Origin, Long> deleted) {
        patterns.forEach((key, seen) -> {
            if (deleted.test(seen.origin, seen.timeNanos)) {
                seen.quotation = "[deleted]";
            }
        });
    }

    synchronized void forEachPattern(long sinceMillis, Consumer<LogPattern> visitor) {
        patterns.forEach((key, seen) -> {
            if (seen.followed
                    && seen.timeline.lastMillis() >= sinceMillis
                    && key.author().is(Entity.Kind.INSTANCE)) {
                visitor.accept(new LogPattern(
                        key.author().name(),
                        key.kind(),
                        seen.topic.meaning(),
                        seen.severity,
                        seen.quotation,
                        seen.timeline,
                        seen.related));
            }
        });
    }

    private synchronized void addAll(List<LogEntry> entries, boolean followed) {
        long now = clock.wallMillis();
        if (now / 1000 != second) {
            second = now / 1000;
            linesInSecond.clear();
        }
        Origin origin = null;
        String program = "";
        for (LogEntry entry : entries) {
            if (!entry.origin().equals(origin)) {
                origin = entry.origin();
                program = Attributes.text(origin.resource().getAttributesList(), AccessLogs.PROGRAM);
            }
            String owner = program.isEmpty() ? writerOf(entry) : program;
            notices.addProgram(owner);

            if (!AccessLogs.isRequest(entry)
                    && !isDaemon(owner)
                    && now - SkewedLogs.countedNanos(entry) / 1_000_000 < AGE_MILLIS_MAX) {
                notices.addLine(owner, entry.log().getBody().getStringValue(), now);
                int severity = severityOf(entry);
                if ((severity == 0 || severity >= Templates.WARNING || reportsCrash(entry))
                        && linesInSecond.size() < PROGRAMS_MAX
                        && linesInSecond.merge(new Budget(owner, severity >= Templates.ERROR), 1, Integer::sum)
                                <= Math.min(LINES_MAX, PROGRAMS_MAX / linesInSecond.size())) {
                    count(entry, owner, followed, now);
                }
            }
        }
    }

    /** Its log quotes its alerts. */
    private static boolean isDaemon(String program) {
        return program.endsWith("gossamer") || program.endsWith("gossamer-voter");
    }

    /** Several programs write to one file of syslog. A tag such as postfix/smtpd names the program and then its part. */
    private static String writerOf(LogEntry entry) {
        List<KeyValue> attributes = entry.log().getAttributesList();
        String tag = Attributes.text(attributes, "syslog.identifier").split("/", 2)[0];
        boolean ofLocalFile = !tag.isEmpty()
                && Attributes.find(attributes, "syslog.hostname") == null
                && Attributes.find(entry.origin().resource().getAttributesList(), "log.file.path") != null;
        return ofLocalFile ? tag : entry.service();
    }

    /** The traceback of an uncaught exception has no level, and joins whichever routine line came before it. */
    private static int severityOf(LogEntry entry) {
        return entry.severity() > 0
                        && entry.severity() < Templates.WARNING
                        && entry.log().getBody().getStringValue().contains("\nTraceback (most recent call last):")
                ? Templates.ERROR
                : entry.severity();
    }

    /** Apache and PostgreSQL log the crash of a worker at the level of routine messages. */
    private static boolean reportsCrash(LogEntry entry) {
        String body = entry.log().getBody().getStringValue();
        return body.contains(" exit signal ") || body.contains(" terminated by signal ");
    }

    /** The message, with the reason that a structured log keeps in a field. */
    private static String textOf(LogEntry entry) {
        List<KeyValue> attributes = entry.log().getAttributesList();
        String body = Attributes.text(entry.log().getBody());
        String detail = Stream.of("exception.message", "error", "err", "error.message", "err.message", "exception.type")
                .map(key -> Attributes.text(attributes, key))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        if (detail.isEmpty()) {
            return (body + "\n" + LoggedExceptions.stackTrace(attributes)).stripTrailing();
        }
        return body.contains(detail) ? body : body + ": " + detail;
    }

    private void count(LogEntry entry, String owner, boolean followed, long nowMillis) {
        ErrorMessage message = new ErrorMessage(textOf(entry), withoutHeader);
        message.kind(severityOf(entry)).ifPresent(kind -> {
            Key key = new Key(
                    message.author(Entity.instance(node, owner)),
                    kind,
                    Templates.ofLog(0, message.quotation),
                    message.blamed(kind, node));
            Occurrences occurrences = patterns.computeIfAbsent(
                    owner, key, () -> new Occurrences(new Topic(key.author(), kind, message.meaning), entry.origin()));
            occurrences.timeline.add(nowMillis);
            occurrences.related = topics.computeIfAbsent(owner, occurrences.topic, Timeline::new);
            if (!ErrorFloods.isConflict(key.author().role(), message.quotation)) {
                occurrences.related.add(nowMillis);
            }
            occurrences.ofCall = message.isOfCall();
            occurrences.severity = entry.severity();
            occurrences.followed = followed;
            occurrences.nameOfBlamed = key.blamed().flatMap(blamed -> message.nameOfBlamed());
            occurrences.quotation = message.quotation;
            occurrences.origin = entry.origin();
            occurrences.timeNanos = entry.timeNanos();
        });
    }

    @Override
    public synchronized void observe(Inquiry inquiry, Facts facts) {
        List<Observation> found = new ArrayList<>();
        Map<List<?>, Observation> scattered = new LinkedHashMap<>();
        Set<String> ofCalls = new HashSet<>();
        patterns.forEach((key, occurrences) -> risen(key, occurrences.timeline, inquiry)
                .map(seen ->
                        seen.quoting(ErrorMeaning.shorten(occurrences.quotation, Observation.QUOTATION_LENGTH_MAX)))
                .ifPresent(seen -> {
                    occurrences.nameOfBlamed.ifPresent(name -> facts.add(
                            Observation.of(key.blamed().orElseThrow(), Observation.Kind.NAMED, 0, inquiry.nowMillis())
                                    .quoting(name)));
                    if (occurrences.ofCall) {
                        ofCalls.add(seen.quotation());
                    }
                    if (seen.value() < CauseThresholds.CHARGES_MIN
                            && risen(key, occurrences.related, inquiry).isPresent()) {
                        scattered.merge(List.of(occurrences.topic, key.blamed()), seen, LogSource::sum);
                    } else {
                        found.add(seen);
                    }
                }));
        found.addAll(scattered.values());
        found.sort(
                Comparator.comparing((Observation each) -> each.is(Observation.Kind.WARNING, Observation.Kind.DOUBTFUL))
                        .thenComparing(each -> -each.value())
                        .thenComparing(Observation::quotation));
        Map<Entity, Integer> reported = new HashMap<>();
        found.stream()
                .filter(each -> reported.merge(each.entity(), 1, Integer::sum) <= REPORTED_PER_PROGRAM_MAX)
                .forEach(each -> {
                    facts.add(each);
                    if (ofCalls.contains(each.quotation())) {
                        facts.add(Observation.of(
                                        each.entity(),
                                        Observation.Kind.CALL_FAILS,
                                        each.onsetMillis(),
                                        each.lastMillis())
                                .quoting(each.quotation()));
                    }
                });
        notices.observe(inquiry, facts);
    }

    /** The lines since the onset, if they are far more than usual. */
    private static Optional<Observation> risen(Key key, Timeline timeline, Inquiry inquiry) {
        long since = inquiry.sinceMillis();
        long count = timeline.countSince(since);
        long first = timeline.firstSince(since);
        double lately = timeline.count(since - CHRONIC_MILLIS, since - CHRONIC_MILLIS / 2) * 2e3 / CHRONIC_MILLIS;
        boolean continuous = timeline.count(since - CHRONIC_MILLIS / 2, since) > 0;
        double usual = Math.max(timeline.usualRate(0, since), continuous ? lately : 0)
                * Math.max(10, (inquiry.nowMillis() - first) / 1e3);
        return count > RISE_FACTOR * usual
                ? Optional.of(new Observation(
                        key.author(), key.kind(), first, timeline.lastMillis(), count, usual, "", key.blamed()))
                : Optional.empty();
    }

    /** Keeps the words of the earlier one. */
    private static Observation sum(Observation one, Observation other) {
        return new Observation(
                one.entity(),
                one.kind(),
                Math.min(one.onsetMillis(), other.onsetMillis()),
                Math.max(one.lastMillis(), other.lastMillis()),
                one.value() + other.value(),
                one.usual() + other.usual(),
                (one.onsetMillis() <= other.onsetMillis() ? one : other).quotation(),
                one.pointsAt());
    }
}
