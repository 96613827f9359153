package io.gossamer.logs.follow;

import io.gossamer.logs.format.ReadTime;
import io.gossamer.proto.LogFilePosition;
import io.gossamer.proto.LogFilePositionOrBuilder;
import io.gossamer.telemetry.ingest.HostLogBatch;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.zip.CRC32;

/** One open log file and the position in it. It stays the same file when rotation renames it. For one thread. */
final class FollowedFile implements Closeable {
    private static final int HEAD_BYTES = 512;
    private static final int TAIL_BYTES = 64;

    /** More zeros than UTF-16 has in a row. */
    private static final int PADDING_BYTES_MIN = 4;
    /** Per read. See {@code LogFiles.BATCH_ENTRIES}. */
    private static final int LINES_MAX = 3_000;
    /** An entry's lines are written within this time of each other. */
    private static final long ENTRY_WAIT_NANOS = Duration.ofSeconds(1).toNanos();
    /** A buffered writer may leave half a line for a long time. */
    private static final long LINE_WAIT_NANOS = Duration.ofSeconds(20).toNanos();
    /** A line that is read within this time of being written is fresh. */
    private static final long FRESH_NANOS = Duration.ofSeconds(25).toNanos();

    /** Redaction masks the lines that follow such a one, so it must come in its place even if that stores it twice. */
    private static final String PRIVATE_KEY = "PRIVATE KEY";

    private static final long LAG_NANOS = Duration.ofSeconds(5).toNanos();

    final LogFilePosition.Builder position;
    final LookAhead ahead;
    private final FileChannel channel;
    FileRecords records;
    /** As of the latest search. */
    FileTime modified = FileTime.fromMillis(0);
    /** The unread lines were written after this time. Empty while a backlog of unknown age is read. */
    OptionalLong unreadSinceNanos = OptionalLong.empty();

    private LogEncoding encoding = LogEncoding.UTF_8;
    private boolean wasAtEnd;
    private long size;
    private long grownNanos;

    // A size that reading has not reached yet, and when the file had it.
    private long markedSize;
    private long markedNanos;

    /** The last time that a pending entry names, or zero. */
    private long pendingLastNanos;
    /** Whether no pattern matches it any more. */
    boolean rotated;
    /** Whether a pattern matches it under another name than its first. */
    boolean renamed;
    /** Whether the latest read stopped at its limit of lines. */
    boolean limited;

    FollowedFile(FileChannel channel, LogFilePosition.Builder position, FileRecords records, long nowNanos) {
        this.channel = channel;
        this.position = position;
        this.records = records;
        ahead = new LookAhead(position);
        grownNanos = nowNanos;
    }

    /** Whether a file begins with the bytes that a position remembers, and has the same ones just before that position. */
    static boolean holds(FileChannel channel, LogFilePositionOrBuilder position) throws IOException {
        long end = position.getOffset() + position.getPendingLength();
        int tail = (int) Math.min(end, position.getTailLength());
        return channel.size() >= end
                && checksum(bytes(channel, 0, position.getHeadLength())) == position.getHeadChecksum()
                && (tail == 0 || checksum(bytes(channel, end - tail, tail)) == position.getTailChecksum());
    }

    /** Whether another file is the beginning of this one, or this one was truncated since the last refresh. */
    boolean mayBeOriginalOf(FileChannel other) throws IOException {
        long end = other.size();
        int length = (int) Math.min(HEAD_BYTES, end);
        return (bytes(other, 0, length).equals(bytes(channel, 0, length))
                        && bytes(other, end - length, length).equals(bytes(channel, end - length, length)))
                || !holds(channel, position);
    }

    private static ByteBuffer bytes(FileChannel channel, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.min(HEAD_BYTES, length));
        channel.read(bytes, offset);
        return bytes.flip();
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }

    /** Zeros identify nothing, and a writer that has reserved them will overwrite them. */
    private void rememberTail(ByteBuffer tail) {
        if (isZeros(tail)) {
            position.clearTailLength().clearTailChecksum();
        } else {
            position.setTailLength(tail.remaining()).setTailChecksum(checksum(tail));
        }
    }

    /** Looks at the file again. False if it was truncated or overwritten. */
    boolean refresh(long nowNanos) throws IOException {
        long now = channel.size();
        if (!holds(channel, position)) {
            return false;
        }
        now = withoutPadding(
                position.getHeadLength() == 0 ? 0 : position.getOffset() + position.getPendingLength(), now);
        if (position.getHeadLength() == 0) {
            position.setOffset(Math.min(now, position.getOffset()));
        }
        if (position.getOffset() >= markedSize || wasAtEnd) {
            markedSize = now;
            markedNanos = nowNanos;
        }
        if (now != size) {
            size = now;
            grownNanos = nowNanos;
        }
        if (position.getHeadLength() < Math.min(HEAD_BYTES, size)) {
            position.setHeadLength((int) Math.min(HEAD_BYTES, size))
                    .setHeadChecksum(checksum(bytes(channel, 0, position.getHeadLength())));
        }
        long end = position.getOffset() + position.getPendingLength();
        if (position.getTailLength() == 0 && end > 0) {
            int length = (int) Math.min(TAIL_BYTES, end);
            rememberTail(bytes(channel, end - length, length));
        }
        return true;
    }

    /** Where the content ends, if its writer has reserved the rest of the file by filling it with zeros. */
    private long withoutPadding(long from, long fileSize) throws IOException {
        long high = fileSize - PADDING_BYTES_MIN;
        if (high < from || !isZeros(bytes(channel, high, PADDING_BYTES_MIN))) {
            return fileSize;
        }
        for (long low = from; low < high; ) {
            long middle = (low + high) / 2;
            if (isZeros(bytes(channel, middle, HEAD_BYTES))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return high + high % encoding.width;
    }

    private static boolean isZeros(ByteBuffer bytes) {
        return bytes.equals(ByteBuffer.allocate(bytes.remaining()));
    }

    void restart() {
        position.clearOffset()
                .clearPendingLength()
                .clearHeadLength()
                .clearHeadChecksum()
                .clearTailLength()
                .clearTailChecksum();
        ahead.clear();
        size = 0;
        markedSize = 0;
    }

    /**
     * Reads the next entries and notes them as pending. Until {@link #commit}, each call returns the same ones.
     *
     * @param observedNanos the first entry's observed time
     */
    HostLogBatch read(byte[] buffer, long observedNanos, long nowNanos) throws IOException {
        ahead.check(records.source);
        boolean again = position.getPendingLength() > 0;
        int wanted = (int) Math.min(
                buffer.length,
                again ? position.getPendingLength() : Math.min(ahead.bytesToCut(), size - position.getOffset()));
        limited = false;
        if (wanted <= 0) {
            unreadSinceNanos = OptionalLong.of(nowNanos);
            return new HostLogBatch();
        }
        readEncoding();
        if (!again && position.getOffset() % encoding.width != 0) {
            // The file was first opened in the middle of a character.
            position.setOffset(position.getOffset() - 1).clearTailLength().clearTailChecksum();
            return new HostLogBatch();
        }
        int length = Math.max(0, channel.read(ByteBuffer.wrap(buffer, 0, wanted), position.getOffset()));
        if (!holds(channel, position)) {
            return new HostLogBatch(); // truncated just now, which the next refresh finds
        }
        if (!again) {
            int end = endOfLines(buffer, length);
            limited = end < length || end == ahead.bytesToCut();
            length = end;
        }
        boolean atEnd = position.getOffset() + length >= size;
        long quiet = atEnd ? nowNanos - grownNanos : 0;
        ReadTime read = again
                ? new ReadTime(position.getPendingNanos(), position.getPendingFresh())
                : new ReadTime(
                        observedNanos,
                        unreadSinceNanos.isPresent() && nowNanos - unreadSinceNanos.getAsLong() <= FRESH_NANOS);
        read = read.after(position.getPreviousNanos());
        // The first read that reaches the end holds the last entry of a backlog back.
        if (atEnd && wasAtEnd) {
            unreadSinceNanos = OptionalLong.of(nowNanos);
        }
        wasAtEnd = atEnd;
        EntrySplitter.Split split = records.splitter.split(
                buffer,
                length,
                encoding,
                read,
                again || quiet >= ENTRY_WAIT_NANOS || (isSuperseded() && atEnd) || length == ahead.bytesToCut(),
                again || quiet >= LINE_WAIT_NANOS,
                ahead.skimmedBytes());
        if (split.consumed() == 0 && (limited || length == buffer.length)) {
            split = records.splitter.split(buffer, length, encoding, read, true, true, ahead.skimmedBytes());
        }
        if (!again) {
            position.setPendingLength(split.consumed())
                    .setPendingNanos(observedNanos)
                    .setPendingFresh(read.fresh());
            int tail = Math.min(TAIL_BYTES, split.consumed());
            if (tail > 0) {
                rememberTail(ByteBuffer.wrap(buffer, split.consumed() - tail, tail));
            }
        }
        pendingLastNanos = split.entries().stream()
                .mapToLong(log -> log.getTimeUnixNano())
                .reduce(0, (last, time) -> time == 0 ? last : time);
        return batchOf(split, read);
    }

    /** Leaves out the errors that the look-ahead has stored. */
    private HostLogBatch batchOf(EntrySplitter.Split split, ReadTime read) {
        HostLogBatch batch = new HostLogBatch();
        for (int index = 0; index < split.entries().size(); index++) {
            LogRecord.Builder log = split.entries().get(index);
            boolean taken = split.urgent().get(index);
            if (taken && UrgentLines.isRequest(log)) {
                records.addTo(batch.counted(), log, read.unixNanos() + index, read.fresh());
            } else if (!taken || log.getBody().getStringValue().contains(PRIVATE_KEY)) {
                records.addTo(batch.entries(), log, read.unixNanos() + index, read.fresh());
            }
        }
        return batch;
    }

    /** Reads the next urgent entries beyond the position. Until {@link LookAhead#commit}, each call returns the same ones. */
    HostLogBatch readAhead(byte[] buffer, long observedNanos, long nowNanos) throws IOException {
        ahead.check(records.source);
        readEncoding();
        long from = ahead.offset();
        long wanted = ahead.isPending() ? position.getAheadPendingLength() : Math.max(0, size - from);
        int length = Math.max(0, channel.read(ByteBuffer.wrap(buffer, 0, (int) Math.min(buffer.length, wanted)), from));
        if (from % encoding.width != 0 || !holds(channel, position)) {
            ahead.abandon();
            return new HostLogBatch();
        }
        return ahead.take(
                buffer,
                length,
                encoding,
                records,
                observedNanos,
                from + length >= size && nowNanos - grownNanos >= ENTRY_WAIT_NANOS);
    }

    /** How many bytes the look-ahead has not seen. */
    long unskimmedBytes() {
        return Math.max(0, size - ahead.offset());
    }

    private void readEncoding() throws IOException {
        byte[] head = new byte[LogEncoding.HEAD_BYTES];
        channel.read(ByteBuffer.wrap(head), 0);
        encoding = LogEncoding.of(records.source.encoding(), head, encoding);
    }

    private int endOfLines(byte[] buffer, int length) {
        int whole = length - length % encoding.width;
        LogEncoding lines = encoding.forLinesOf(buffer, length);
        int end = 0;
        for (int line = 0; line < LINES_MAX && end < whole; line++) {
            end = lines.lineEnd(buffer, end, whole) + encoding.width;
        }
        return end < whole ? end : length;
    }

    void commit() {
        if (pendingLastNanos != 0) {
            position.setPreviousNanos(pendingLastNanos);
        }
        position.setOffset(position.getOffset() + position.getPendingLength())
                .clearPendingLength()
                .clearPendingNanos()
                .clearPendingFresh();
    }

    /** Whether another file has taken its place. */
    boolean isSuperseded() {
        return rotated || renamed;
    }

    boolean isRead() {
        return position.getOffset() == size;
    }

    /** Whether it is read and has kept its size. If it was overwritten all the same, the next search finds that. */
    boolean isQuiet() {
        try {
            return isRead() && position.getPendingLength() == 0 && channel.size() == size;
        } catch (IOException reportedByRefresh) {
            return false;
        }
    }

    /** A rotated file is given up once it has been read and its writer has had time to reopen. */
    boolean isFinished(long nowNanos) {
        return rotated && size - position.getOffset() < encoding.width && nowNanos - grownNanos > LINE_WAIT_NANOS;
    }

    void markRotated(boolean isRotated, long nowNanos) {
        grownNanos = isRotated && !rotated && position.getOffset() >= size ? nowNanos : grownNanos;
        rotated = isRotated;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    long unreadBytes() {
        return Math.max(0, size - position.getOffset());
    }

    /** Whether lines have waited for seconds. On a busy host that happens within the budget, because reading has a low priority. */
    boolean lags(long nowNanos) {
        return position.getOffset() < markedSize && nowNanos - markedNanos >= LAG_NANOS;
    }
}
