package io.gossamer.logs.follow;

import io.gossamer.logs.format.ReadTime;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/** Reads the end of a file as the daemon would, without storing or redacting anything. */
public final class FilePreview {
    /** The resource attributes that say how a record was read. */
    public static final String FORMAT = "log.format";

    public static final String ENCODING = "log.encoding";

    private static final int BYTES_MAX = 1 << 20;

    private FilePreview() {}

    /** The records in the file's order. Of a pipe or a gzip file, the beginning is read. */
    public static List<LogEntry> read(Path file, FileSource source, ZoneId hostZone, Instant now) throws IOException {
        byte[] head;
        byte[] bytes;
        boolean packed = file.toString().endsWith(".gz");
        // An even number, to stay on a character of UTF-16.
        long skipped = packed ? 0 : Math.max(0, Files.size(file) - BYTES_MAX + 1) & ~1;
        try (InputStream raw = new FileInputStream(file.toFile());
                InputStream in = new BufferedInputStream(packed ? new GZIPInputStream(raw) : raw)) {
            in.mark(LogEncoding.HEAD_BYTES);
            head = Arrays.copyOf(in.readNBytes(LogEncoding.HEAD_BYTES), LogEncoding.HEAD_BYTES);
            in.reset();
            in.skipNBytes(skipped);
            bytes = in.readNBytes(BYTES_MAX);
        }
        LogEncoding encoding = LogEncoding.of(source.encoding(), head, LogEncoding.UTF_8);
        EntrySplitter.Split split = source.splitter(hostZone)
                .split(bytes, bytes.length, encoding, new ReadTime(now.toEpochMilli() * 1_000_000, false), true, true);
        // The first entry after a skipped part is incomplete.
        return IntStream.range(
                        skipped > 0 && split.entries().size() > 1 ? 1 : 0,
                        split.entries().size())
                .mapToObj(i -> new LogEntry(
                        Origins.of(
                                FileRecords.serviceOf(FileNames.text(file.toAbsolutePath())),
                                "localhost",
                                "",
                                Attributes.of(FORMAT, split.formats().get(i)),
                                Attributes.of(ENCODING, encoding.charset.name())),
                        split.entries().get(i).build()))
                .toList();
    }
}
