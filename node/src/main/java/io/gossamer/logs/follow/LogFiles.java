package io.gossamer.logs.follow;

import com.google.common.collect.Sets;
import io.gossamer.proto.BlindSpot;
import io.gossamer.proto.LogFilePosition;
import io.gossamer.proto.LogPositions;
import io.gossamer.telemetry.ingest.HostLogBatch;
import io.gossamer.telemetry.ingest.LogBacklog;
import io.gossamer.text.Escape;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The files that match a set of patterns, followed through renaming, copying and truncation. For one thread. */
final class LogFiles implements Closeable {
    /** Of open files. Beyond it, those that were quiet the longest are closed until they change. */
    private static final int OPEN_MAX = 512;

    private static final int READ_BYTES = 256 << 10;
    /**
     * No further file is read once a batch has this many. With that file's lines and the journal's, it stays within the two segments that
     * the store still recognises as duplicates after a crash.
     */
    private static final int BATCH_ENTRIES = 1_000;

    private static final int BATCH_BYTES = 1 << 20;
    /** A smaller backlog is read within seconds. */
    private static final long BACKLOG_BYTES_MIN = 8 << 20;

    /** A smaller backlog is read in a few batches. */
    private static final long LOOK_AHEAD_BYTES_MIN = 1 << 20;

    private static final Pattern COMPRESSED = Pattern.compile(".*\\.(gz|xz|zst|bz2|zip|lz4)");
    private static final Pattern ROTATION_SUFFIX = Pattern.compile("[._-](?:\\d|old|bak)");

    /** A file or directory that cannot be read. */
    record Failure(FileSource source, BlindSpot description) {}

    private final String node;
    private final ZoneId zone;
    private final ProgramLogs programs;
    private final LogOpener opener;
    private final RotatedFiles rotatedFiles;
    /** By pattern. The first that matches a file decides how it is read. */
    private final Map<String, FileSource> sources = new LinkedHashMap<>();
    /** By file key, as is {@link #closed}. */
    private final Map<String, FollowedFile> files = new LinkedHashMap<>();
    /** Where to go on in the matching files that are not open. */
    private final Map<String, LogFilePosition> closed = new TreeMap<>();

    private final Set<String> searched = new TreeSet<>();
    private final Set<Failure> failures = new LinkedHashSet<>();
    private final byte[] buffer = new byte[READ_BYTES];
    private final List<FollowedFile> pending = new ArrayList<>();
    private OptionalLong lastSearchNanos = OptionalLong.empty();
    private FileSearch search;
    private final ReadOrder order = new ReadOrder();
    private boolean batchFull;

    /** Empty until the first storm. */
    private byte[] aheadBuffer = {};

    LogFiles(String node, ZoneId zone, Path dataDirectory, ProgramLogs programs) {
        this.node = node;
        this.zone = zone;
        this.programs = programs;
        opener = new LogOpener(dataDirectory, programs.closed);
        rotatedFiles = new RotatedFiles(opener, programs.closed, dataDirectory);
        search = new FileSearch(programs.closed);
    }

    /** Takes up the positions of the daemon's last run. */
    void resume(LogPositions saved, List<FileSource> wanted, long nowNanos) {
        searched.addAll(saved.getPatternsList());
        setSources(wanted);
        saved.getClosedFilesList().forEach(position -> closed.put(position.getFileKey(), position));
        Map<String, FileInfo> newestByLog = new HashMap<>();
        for (LogFilePosition position : saved.getFilesList()) {
            FileSource source = sources.get(position.getPattern());
            Optional<RotatedFiles.Found> found =
                    source == null ? Optional.empty() : rotatedFiles.find(position, files.keySet());
            if (source == null || found.isEmpty()) {
                closed.put(position.getFileKey(), position); // it may only be unreadable for now
                continue;
            }
            follow(found.get().file(), found.get().content(), position.toBuilder(), source, nowNanos);
            newestByLog.merge(
                    position.getPath(),
                    found.get().file(),
                    BinaryOperator.maxBy(Comparator.comparing(FileInfo::modified)));
        }
        List.copyOf(files.values())
                .forEach(file -> Optional.ofNullable(newestByLog.remove(file.position.getPath()))
                        .ifPresent(newest -> followMissedRotations(file, newest, nowNanos)));
    }

    /** Follows the files that were both begun and rotated away while the daemon was stopped. */
    private void followMissedRotations(FollowedFile known, FileInfo newest, long nowNanos) {
        String log = known.position.getPath();
        if (FileNames.text(newest.path()).equals(log)) {
            return;
        }
        for (RotatedFiles.Found missed : rotatedFiles.later(log, newest, Sets.union(files.keySet(), closed.keySet()))) {
            LogFilePosition.Builder start =
                    LogFilePosition.newBuilder().setPath(log).setPattern(known.position.getPattern());
            follow(missed.file(), missed.content(), start, known.records.source, nowNanos);
        }
    }

    private void setSources(List<FileSource> wanted) {
        sources.clear();
        wanted.forEach(source -> sources.putIfAbsent(source.pattern(), source));
        programs.pods
                .logPattern()
                .filter(pattern -> programs.pods.hasOnlyNewLogs())
                .ifPresent(searched::add);
        searched.retainAll(sources.keySet());
    }

    private Optional<FollowedFile> reopen(LogFilePosition position, long nowNanos) {
        FileSource source = sources.get(position.getPattern());
        return source == null
                ? Optional.empty()
                : rotatedFiles
                        .find(position, files.keySet())
                        .map(found -> follow(found.file(), found.content(), position.toBuilder(), source, nowNanos));
    }

    private FollowedFile follow(
            FileInfo info, FileChannel content, LogFilePosition.Builder position, FileSource source, long nowNanos) {
        FollowedFile file = new FollowedFile(
                content,
                position.setFileKey(info.key()),
                new FileRecords(source, position.getPath(), node, zone, programs),
                nowNanos);
        file.modified = info.modified();
        files.put(info.key(), file);
        closed.remove(info.key());
        return file;
    }

    /** Opens new files, applies changed settings, and notes which files were rotated away. */
    void search(List<FileSource> wanted, long nowNanos) {
        failures.clear();
        setSources(wanted);
        List.copyOf(files.values()).forEach(file -> refresh(file, nowNanos));
        search = search.next();
        Set<String> matched = new HashSet<>();
        for (FileSource source : sources.values()) {
            int failuresBefore = failures.size();
            List<FileInfo> found =
                    search.expand(source.pattern(), (directory, e) -> fail(source, directory, e)).stream()
                            .filter(path -> !COMPRESSED.matcher(path.toString()).matches()
                                    && (!source.isDiscovered() || StandardLogs.mayFollow(path)))
                            .flatMap(path -> programs.closed.info(path).stream())
                            .sorted(Comparator.comparing(FileInfo::modified))
                            .toList();
            for (FileInfo file : found) {
                try {
                    if (matched.add(file.key())) {
                        visit(file, source, nowNanos);
                    }
                } catch (NoSuchFileException rotatedJustNow) {
                    // The next search finds it under its new name.
                } catch (IOException | RuntimeException e) {
                    fail(source, file.path(), e);
                }
            }
            if (!found.isEmpty() || failures.size() == failuresBefore) {
                searched.add(source.pattern());
            }
        }
        closed.keySet().retainAll(matched);
        for (FollowedFile file : List.copyOf(files.values())) {
            file.markRotated(!matched.contains(file.position.getFileKey()), nowNanos);
            if (file.rotated && !sources.containsKey(file.position.getPattern())) {
                drop(file);
            }
        }
        lastSearchNanos = OptionalLong.of(nowNanos);
    }

    private void visit(FileInfo info, FileSource source, long nowNanos) throws IOException {
        FollowedFile open = files.get(info.key());
        if (open != null) {
            open.modified = info.modified();
            open.renamed = !FileNames.text(info.path()).equals(open.position.getPath());
            // A pending batch must come out the same if it is offered again.
            if (open.position.getPendingLength() == 0 && !open.ahead.isPending() && !open.records.isCurrent(source)) {
                open.records = new FileRecords(source, open.position.getPath(), node, zone, programs);
                open.position.setPattern(source.pattern());
            }
            return;
        }
        LogFilePosition known = closed.get(info.key());
        boolean readable = Files.isReadable(info.path()) || programs.closed.offers(info.path());
        // A file's past is not imported, nor is what it gathers until access is granted. But logrotate creates a file
        // before it grants access.
        if (known == null ? !searched.contains(source.pattern()) : !readable && known.getHeadLength() == 0) {
            known = LogFilePosition.newBuilder()
                    .setFileKey(info.key())
                    .setOffset(info.size())
                    .build();
            closed.put(info.key(), known);
        } else if (known != null && readable && known.getOffset() == info.size() && files.size() >= OPEN_MAX) {
            return;
        }
        if (known == null && isCopyInProgress(info)) {
            return;
        }
        if (readable && files.size() >= OPEN_MAX) {
            closeQuietest();
        }
        LogFilePosition.Builder position = known == null ? LogFilePosition.newBuilder() : known.toBuilder();
        FollowedFile file = follow(
                info,
                opener.open(info),
                position.setPattern(source.pattern()).setPath(FileNames.text(info.path())),
                source,
                nowNanos);
        file.unreadSinceNanos = lastSearchNanos;
        refresh(file, nowNanos);
    }

    private void closeQuietest() throws IOException {
        FollowedFile quietest = files.values().stream()
                .filter(FollowedFile::isRead)
                .min(Comparator.comparing(file -> file.modified))
                .orElseThrow(() -> new IOException("it waits while " + OPEN_MAX + " other files are being read"));
        drop(quietest);
        closed.put(
                quietest.position.getFileKey(),
                quietest.position.clearPath().clearPattern().build());
    }

    /** Whether logrotate is copying a followed file to this one. The copy is taken over when the original is truncated. */
    private boolean isCopyInProgress(FileInfo info) throws IOException {
        String name = FileNames.name(info.path());
        for (FollowedFile original : files.values()) {
            String path = original.position.getPath();
            String stem = RotatedFiles.stem(path);
            if (name.startsWith(stem)
                    && !path.endsWith("/" + name)
                    && ROTATION_SUFFIX.matcher(name).find(stem.length())) {
                try (FileChannel copy = opener.open(info)) {
                    if (original.mayBeOriginalOf(copy)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private void refresh(FollowedFile file, long nowNanos) {
        try {
            if (!file.refresh(nowNanos)) {
                LogFilePosition before = file.position.build();
                file.restart();
                file.refresh(nowNanos);
                reopen(before, nowNanos).ifPresent(copy -> {
                    copy.unreadSinceNanos = file.unreadSinceNanos;
                    copy.markRotated(true, nowNanos);
                    refresh(copy, nowNanos);
                });
            } else if (file.isFinished(nowNanos)) {
                drop(file);
            }
        } catch (IOException | RuntimeException e) {
            fail(file, e);
        }
    }

    /** Notes what has been written since the last call. */
    void refreshAll(long nowNanos) {
        files.values().stream().filter(file -> !file.isQuiet()).toList().forEach(file -> refresh(file, nowNanos));
    }

    /** The files in which to look ahead now. A batch that was not confirmed, of either kind, is repeated before any other. */
    List<FollowedFile> toReadAhead(boolean overBudget, long nowNanos) {
        List<FollowedFile> unconfirmed =
                files.values().stream().filter(file -> file.ahead.isPending()).toList();
        if (!unconfirmed.isEmpty() || files.values().stream().anyMatch(file -> file.position.getPendingLength() > 0)) {
            return unconfirmed;
        }
        return files.values().stream()
                .filter(file -> overBudget || file.lags(nowNanos))
                .filter(file -> file.unreadBytes() >= LOOK_AHEAD_BYTES_MIN && file.unskimmedBytes() > 0)
                .toList();
    }

    /** See {@link FollowedFile#readAhead}. Empty if that fails. */
    Optional<HostLogBatch> readAhead(FollowedFile file, long wallNanos, long nowNanos) {
        aheadBuffer = aheadBuffer.length == 0 ? new byte[LookAhead.READ_BYTES] : aheadBuffer;
        try {
            return Optional.of(file.readAhead(aheadBuffer, wallNanos, nowNanos));
        } catch (IOException | RuntimeException e) {
            file.ahead.abandon();
            fail(file, e);
            return Optional.empty();
        }
    }

    /** The next batch, from files in turn. Follow it with {@link #commit} once it is stored. */
    HostLogBatch read(long wallNanos, long nowNanos) {
        pending.clear();
        HostLogBatch batch = new HostLogBatch();
        int bytes = 0;
        for (FollowedFile file : order.sort(files.values())) {
            try {
                if (batch.size() < BATCH_ENTRIES && bytes < BATCH_BYTES) {
                    HostLogBatch ofFile = file.read(buffer, wallNanos + batch.size(), nowNanos);
                    order.charge(file, ofFile);
                    batch.entries().addAll(ofFile.entries());
                    batch.counted().addAll(ofFile.counted());
                    bytes += file.position.getPendingLength();
                    pending.add(file);
                }
            } catch (IOException | RuntimeException e) {
                fail(file, e);
            }
        }
        batchFull = batch.size() >= BATCH_ENTRIES || pending.stream().anyMatch(file -> file.limited);
        return batch;
    }

    /** Whether the latest batch left much behind. */
    boolean isBehind() {
        return batchFull
                || pending.stream()
                                .mapToInt(file -> file.position.getPendingLength())
                                .sum()
                        > READ_BYTES / 2;
    }

    /** Of the files that are far behind, the largest first. */
    List<LogBacklog> backlogs() {
        return files.values().stream()
                .filter(file -> file.unreadBytes() >= BACKLOG_BYTES_MIN)
                .sorted(Comparator.comparingLong(file -> -file.unreadBytes()))
                .map(file -> new LogBacklog(
                        Optional.of(file.records.origin),
                        file.position.getPreviousNanos(),
                        (file.isSuperseded() ? "the rotated " : "") + Escape.line(file.position.getPath()) + " has "
                                + (file.unreadBytes() >> 20) + " MiB unread"))
                .toList();
    }

    void commit() {
        pending.forEach(FollowedFile::commit);
    }

    private void drop(FollowedFile file) {
        files.remove(file.position.getFileKey());
        try {
            file.close();
        } catch (IOException e) {
            fail(file, e);
        }
    }

    private void fail(FollowedFile file, Exception cause) {
        fail(file.records.source, FileNames.path(file.position.getPath()), cause);
    }

    private void fail(FileSource source, Path path, Exception cause) {
        // Access to a system log would not help, because discovery does not follow it.
        if (!source.isDiscovered() || !StandardLogs.isSystemLog(path)) {
            failures.add(new Failure(
                    source,
                    LogCoverage.cannotRead(path, source.pattern(), cause, programs.closed.lacksHelperFor(path))));
        }
    }

    LogPositions.Builder positions() {
        return LogPositions.newBuilder()
                .addAllPatterns(searched)
                .addAllClosedFiles(closed.values())
                .addAllFiles(files.values().stream()
                        .map(file -> file.position.build())
                        .toList());
    }

    /** Since the latest search began. */
    List<Failure> failures() {
        return List.copyOf(failures);
    }

    Map<String, List<String>> pathsByProgram() {
        return files.values().stream()
                .collect(Collectors.groupingBy(
                        file -> file.records.program,
                        Collectors.mapping(file -> file.position.getPath(), Collectors.toList())));
    }

    @Override
    public void close() {
        List.copyOf(files.values()).forEach(this::drop);
    }
}
