package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A 128-bit trace id. A 64-bit id has a zero high half. */
public record TraceId(long high, long low) implements Comparable<TraceId> {
    /** Parses up to 32 hex digits, padding on the left. */
    public static TraceId parse(String hex) {
        if (hex.isEmpty() || hex.length() > 32 || !hex.chars().allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException("A trace id has 1 to 32 hexadecimal digits");
        }
        int split = Math.max(0, hex.length() - 16);
        return new TraceId(
                HexFormat.fromHexDigitsToLong(hex, 0, split), HexFormat.fromHexDigitsToLong(hex, split, hex.length()));
    }

    public static TraceId of(ByteString bytes) {
        return new TraceId(Ids.endingAt(bytes, bytes.size() - Long.BYTES), Ids.toLong(bytes));
    }

    public ByteString bytes() {
        return UnsafeByteOperations.unsafeWrap(
                ByteBuffer.allocate(16).putLong(high).putLong(low).array());
    }

    public boolean isZero() {
        return high == 0 && low == 0;
    }

    @Override
    public int compareTo(TraceId other) {
        return high == other.high ? Long.compareUnsigned(low, other.low) : Long.compareUnsigned(high, other.high);
    }

    /** Written out, because a record's own methods are slow until they are fully compiled. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TraceId that && low == that.low && high == that.high;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(high) + Long.hashCode(low);
    }

    @Override
    public String toString() {
        return (high == 0 ? "" : HexFormat.of().toHexDigits(high))
                + HexFormat.of().toHexDigits(low);
    }
}
