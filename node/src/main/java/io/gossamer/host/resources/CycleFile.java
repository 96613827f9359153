package io.gossamer.host.resources;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link Cycles} of file systems across restarts, one trough a line. For one thread. */
@NullMarked
final class CycleFile {
    private static final Logger LOG = LoggerFactory.getLogger(CycleFile.class);
    private static final String HEADER = "disk cycles 1: Unix milliseconds, least free, most free, supply and mount\n";
    private static final Pattern LINE = Pattern.compile("(\\d{1,13}) (\\d{1,18}) (\\d{1,18}) (.+)");
    private static final long SAVE_NANOS = Duration.ofMinutes(1).toNanos();
    /** With the longest paths, they still fit the file. */
    private static final int LINES_MAX = 3_000;

    private final AtomicFile file;
    /** The wall clock at 0 on the monotonic one. */
    private final long originMillis;
    /** The troughs of mounts that have not been seen yet. */
    private final Map<String, List<Cycles.Trough>> unclaimed = new HashMap<>();

    private String saved = HEADER;
    private long savedNanos;

    CycleFile(Path dataDirectory, long nowNanos, long nowMillis) {
        file = new AtomicFile(dataDirectory.resolve("disk-cycles"));
        originMillis = nowMillis - nowNanos / 1_000_000;
        savedNanos = nowNanos;
        try {
            saved = file.read()
                    .map(bytes -> new String(bytes, UTF_8))
                    .filter(text -> text.startsWith(HEADER))
                    .orElse(HEADER);
        } catch (DataDirectoryException e) {
            LOG.warn("The cycles of file systems are learned again: {}", e.getMessage());
        }
        saved.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .forEach(line -> unclaimed
                        .computeIfAbsent(line.group(4), first -> new ArrayList<>())
                        .add(new Cycles.Trough(
                                (Math.min(nowMillis, Long.parseLong(line.group(1))) - originMillis) * 1_000_000,
                                Long.parseLong(line.group(2)),
                                Long.parseLong(line.group(3)))));
    }

    /** Gives mounts their stored cycles when they first appear, and stores what has changed. */
    void update(Collection<Mounts.State> mounts, long nowNanos) {
        Map<String, Cycles> all = new TreeMap<>();
        for (Mounts.State state : mounts) {
            all.put("space " + DiskRules.id(state.mount), state.space.cycles);
            all.put("inodes " + DiskRules.id(state.mount), state.inodes.cycles);
        }
        all.forEach((name, cycles) -> cycles.addEarlier(unclaimed.getOrDefault(name, List.of())));
        unclaimed.keySet().removeAll(all.keySet());
        if (nowNanos - savedNanos >= SAVE_NANOS) {
            savedNanos = nowNanos;
            save(all);
        }
    }

    private void save(Map<String, Cycles> all) {
        long cycling = all.values().stream()
                .filter(cycles -> !cycles.troughs().isEmpty())
                .count();
        String text = all.entrySet().stream()
                .flatMap(each -> each.getValue().troughs().stream()
                        .limit(LINES_MAX / Math.max(1, cycling))
                        .map(trough -> (originMillis + trough.nanos() / 1_000_000) + " " + trough.low() + " "
                                + trough.high() + " " + each.getKey() + "\n"))
                .collect(Collectors.joining("", HEADER, ""));
        try {
            if (!text.equals(saved)) {
                file.write(text.getBytes(UTF_8));
                saved = text;
            }
        } catch (DataDirectoryException e) {
            LOG.debug("Failed to save the cycles of file systems; retrying in a minute: {}", e.getMessage());
        }
    }
}
