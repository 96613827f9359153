package io.gossamer.logs.follow;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.proto.LogPositions;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.ingest.HostLogBatch;
import io.gossamer.telemetry.ingest.LogBacklog;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the journal and log files into the store. A batch's extent and time are saved before it is stored. After a crash the same records
 * are made again, and the store drops those that it has. For one thread.
 */
final class LogFollower implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LogFollower.class);
    private static final long SEARCH_NANOS = Duration.ofSeconds(2).toNanos();

    private static final long JOURNAL_LAG_SECONDS_MIN = 30;

    /** For each batch in order. They get most of the budget if they need it, but never all. */
    private static final int READS_AHEAD = 8;

    /** What to follow. */
    record Settings(List<FileSource> files, boolean discover, boolean journal) {}

    private final String node;
    private final ProgramLogs programs;
    private final LogCoverage coverage;
    private final Clock clock;
    private final LogSink sink;
    private final AtomicFile file;
    private final LogFiles files;
    private Optional<Journal> journal = Optional.empty();
    private Settings settings;
    private LogPositions saved;
    private long searchedNanos;
    private String saveProblem = "";
    private long journalLagNanos;
    private String journalWriter = "";
    private volatile List<String> problems = List.of();
    private volatile Optional<String> journalProblem = Optional.empty();
    private volatile List<LogBacklog> backlogs = List.of();

    LogFollower(
            String node,
            Clock clock,
            Path dataDirectory,
            Settings settings,
            ProgramLogs programs,
            LogCoverage coverage,
            LogSink sink) {
        this.node = node;
        this.settings = settings;
        this.programs = programs;
        this.coverage = coverage;
        this.clock = clock;
        this.sink = sink;
        file = new AtomicFile(dataDirectory.resolve("log-positions"));
        saved = load();
        long now = clock.monotonicNanos();
        searchedNanos = now - SEARCH_NANOS;
        programs.restore(saved.getProgramsList());
        files = new LogFiles(node, ZoneId.systemDefault(), dataDirectory, programs);
        files.resume(saved, sources(), now);
    }

    /** A file that is still wanted keeps its position. */
    void configure(Settings wanted) {
        if (!wanted.equals(settings)) {
            settings = wanted;
            searchedNanos = clock.monotonicNanos() - SEARCH_NANOS;
        }
    }

    private List<FileSource> sources() {
        return settings.discover()
                ? Stream.concat(settings.files().stream(), programs.sources().stream())
                        .toList()
                : settings.files();
    }

    private void search(long now) {
        if (settings.journal() != journal.isPresent()) {
            journal.ifPresent(Journal::close);
            journal = settings.journal()
                    ? Optional.of(new Journal(
                            new JournalEntries(node, ZoneId.systemDefault(), programs, saved.getJournalCursor()), now))
                    : Optional.empty();
        }
        files.search(sources(), now);
        coverage.setSources(
                files.pathsByProgram(),
                files.failures(),
                journal.filter(open -> open.problem().isEmpty()).isPresent());
    }

    private LogPositions load() {
        try {
            return LogPositions.parseFrom(file.read().orElse(new byte[0]));
        } catch (DataDirectoryException | InvalidProtocolBufferException e) {
            LOG.warn("Failed to read the positions in log files; continuing at their ends: {}", e.getMessage());
            return LogPositions.getDefaultInstance();
        }
    }

    /**
     * Stores the next lines, and returns whether more are waiting. What the store refuses is offered again by the next call.
     *
     * @param overBudget whether reading is being held back, so that errors and requests must pass other lines
     */
    boolean step(boolean overBudget) throws InterruptedException {
        long now = clock.monotonicNanos();
        if (now - searchedNanos >= SEARCH_NANOS) {
            searchedNanos = now;
            search(now);
        }
        files.refreshAll(now);
        String refusal = "";
        try {
            readAhead(overBudget, now);
            readInOrder(now);
        } catch (IOException e) {
            refusal = "Host logs are waiting to be stored: " + e.getMessage();
        }
        backlogs = Stream.concat(journalBacklog().stream(), files.backlogs().stream())
                .toList();
        journalProblem = journal.flatMap(Journal::problem);
        problems = Stream.of(
                        // Nobody asked for a discovered file, so only the list of programs reports it.
                        files.failures().stream()
                                .filter(failure -> !failure.source().isDiscovered())
                                .map(failure -> failure.description().getProblem() + " "
                                        + failure.description().getFix())
                                .distinct()
                                .limit(5),
                        journalProblem.stream(),
                        Stream.of(refusal, saveProblem, backlogProblem()))
                .flatMap(each -> each)
                .filter(text -> !text.isEmpty())
                .toList();
        return refusal.isEmpty()
                && (files.isBehind() || journal.filter(Journal::isBehind).isPresent());
    }

    private void readAhead(boolean overBudget, long now) throws IOException, InterruptedException {
        Deque<FollowedFile> waiting = new ArrayDeque<>(files.toReadAhead(overBudget, now));
        for (int left = Math.max(READS_AHEAD, waiting.size()); left > 0 && !waiting.isEmpty(); left--) {
            FollowedFile next = waiting.remove();
            Optional<HostLogBatch> batch = files.readAhead(next, clock.wallNanos(), now);
            if (batch.isPresent() && next.ahead.isPending()) {
                if (!batch.get().entries().isEmpty()) {
                    save();
                }
                store(batch.get());
                next.ahead.commit();
                if ((overBudget || next.lags(now)) && next.unskimmedBytes() > 0) {
                    waiting.add(next);
                }
            }
        }
    }

    private void readInOrder(long now) throws IOException, InterruptedException {
        List<LogEntry> fromJournal =
                journal.map(open -> open.read(settings.discover(), now)).orElse(List.of());
        noteJournalLag(fromJournal);
        HostLogBatch batch = files.read(clock.wallNanos(), now);
        batch.entries().addAll(fromJournal);
        save();
        store(batch);
        files.commit();
        journal.ifPresent(Journal::commit);
    }

    private void store(HostLogBatch batch) throws IOException, InterruptedException {
        if (batch.size() > 0) {
            coverage.observe(batch.entries(), "journal");
            coverage.observe(batch.counted(), "journal");
            sink.store(batch);
        }
    }

    private Optional<LogBacklog> journalBacklog() {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(journalLagNanos);
        return journal.filter(open -> open.isBehind() && seconds >= JOURNAL_LAG_SECONDS_MIN)
                .map(open -> new LogBacklog(
                        Optional.empty(),
                        clock.wallNanos() - journalLagNanos,
                        "the journal has " + seconds + " s unread, mostly from " + Escape.line(journalWriter)));
    }

    private String backlogProblem() {
        return backlogs.isEmpty()
                ? ""
                : "Logs are written faster than they are read: " + LogBacklog.describe(backlogs)
                        + ". Log less, drop lines with host.logs.drop, or raise host.logs.cpu_percent.";
    }

    /** Any thread. */
    List<LogBacklog> backlogs() {
        return backlogs;
    }

    private void noteJournalLag(List<LogEntry> entries) {
        if (!entries.isEmpty()) {
            journalLagNanos =
                    clock.wallNanos() - entries.get(entries.size() - 1).timeNanos();
            journalWriter = Collections.max(
                            entries.stream()
                                    .collect(Collectors.groupingBy(LogEntry::service, Collectors.counting()))
                                    .entrySet(),
                            Map.Entry.comparingByValue())
                    .getKey();
        }
    }

    private void save() {
        LogPositions positions = files.positions()
                .addAllPrograms(programs.toSave())
                .setJournalCursor(journal.map(Journal::cursor).orElse(""))
                .build();
        try {
            if (!positions.equals(saved)) {
                file.write(positions.toByteArray());
                saved = positions;
            }
            saveProblem = "";
        } catch (DataDirectoryException e) {
            saveProblem = "A restart may repeat log lines: " + e.getMessage();
        }
    }

    /** Any thread. */
    List<String> problems() {
        return problems;
    }

    /** Any thread. */
    Optional<String> journalProblem() {
        return journalProblem;
    }

    @Override
    public void close() throws IOException {
        save();
        journal.ifPresent(Journal::close);
        files.close();
    }
}
