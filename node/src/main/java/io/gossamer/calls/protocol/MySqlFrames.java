package io.gossamer.calls.protocol;

import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/** Unpacks what one side of a compressed connection of MySQL sends. Each frame is compressed by itself, or not at all if it is short. */
final class MySqlFrames {
    /** A frame begins with its length in three bytes, its number, and its unpacked length or 0. */
    static final int HEADER = 7;

    /** A server sends frames of this size in the middle of a long result. They are not worth unpacking. */
    static final int FULL = 16_384;

    private static final class Buffer {
        final Inflater inflater = new Inflater();
        final byte[] bytes = new byte[Position.HELD_MAX + FULL];
        final Segment content = new Segment();
    }

    private static final ThreadLocal<Buffer> BUFFER = ThreadLocal.withInitial(Buffer::new);

    private final Position position = new Position();
    private final int wantedBytes;
    private int at;

    /** @param wantedBytes how much of each frame is unpacked, up to {@link #FULL} */
    MySqlFrames(int wantedBytes) {
        this.wantedBytes = wantedBytes;
    }

    /** The content of the first frame that begins in the segment. It is valid until the next call. */
    @Nullable
    Segment first(Segment data) {
        at = position.start(data);
        return next(data);
    }

    @Nullable
    Segment next(Segment data) {
        if (at < 0 || at + HEADER > data.captured()) {
            position.hold(at, data);
            return null;
        }
        int frame = at;
        at += HEADER + data.littleEndian(frame, 3);
        return unpack(data, frame, wantedBytes);
    }

    static Segment unpack(Segment data, int frame, int wantedBytes) {
        Buffer buffer = BUFFER.get();
        int start = frame + HEADER;
        int length = data.littleEndian(frame, 3);
        int unpacked = data.littleEndian(frame + 4, 3);
        int given = Math.max(0, Math.min(length, data.captured() - start));
        boolean first = frame == 0 && data.isFirst();
        if (unpacked == 0) {
            return buffer.content.setToPartOf(data, start, given, length, first);
        }
        buffer.inflater.reset();
        data.feed(buffer.inflater, start, given);
        int read;
        try {
            int wanted = Math.min(unpacked, unpacked < FULL ? wantedBytes : Position.HELD_MAX);
            read = buffer.inflater.inflate(buffer.bytes, Position.HELD_MAX, wanted);
        } catch (DataFormatException notZlib) {
            read = 0;
        }
        return buffer.content.set(buffer.bytes, Position.HELD_MAX, read, unpacked, first);
    }

    boolean isKnown() {
        return position.isKnown();
    }

    void lose() {
        position.lose();
    }
}
