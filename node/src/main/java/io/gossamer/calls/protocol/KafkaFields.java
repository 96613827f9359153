package io.gossamer.calls.protocol;

/** Reads the fields of a Kafka message one after another. Once one is not captured, all that follow are 0. */
final class KafkaFields {
    private static final int TOPIC_ID_BYTES = 16;

    private Segment data = new Segment();
    private int at;
    private boolean flexible;
    private boolean cut;

    /** @param flexibleVersion whether the message has compact lengths and tagged fields */
    KafkaFields start(Segment segment, int offset, boolean flexibleVersion) {
        data = segment;
        at = offset;
        flexible = flexibleVersion;
        cut = false;
        return this;
    }

    boolean isCut() {
        return cut;
    }

    int offset() {
        return at;
    }

    /** What is skipped need not be captured. */
    KafkaFields skip(long bytes) {
        cut |= bytes < 0 || bytes > data.length();
        at += cut ? 0 : (int) bytes;
        return this;
    }

    private long take(long value, int bytes) {
        cut |= value < 0;
        at += cut ? 0 : bytes;
        return cut ? 0 : value;
    }

    int int16() {
        return (short) take(data.u16(at), 2);
    }

    int int32() {
        return (int) take(data.u32(at), 4);
    }

    long int64() {
        return (long) int32() << 32 | Integer.toUnsignedLong(int32());
    }

    private int varint() {
        int number = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            int part = (int) take(data.u8(at), 1);
            number |= (part & 0x7f) << shift;
            if (part < 0x80) {
                break;
            }
        }
        return number;
    }

    /** Of an array or of bytes. A null has none. */
    int length() {
        return Math.max(0, flexible ? varint() - 1 : int32());
    }

    KafkaFields skipString() {
        return skip(flexible ? length() : Math.max(0, int16()));
    }

    KafkaFields skipTopic(boolean byId) {
        return byId ? skip(TOPIC_ID_BYTES) : skipString();
    }

    KafkaFields skipTags() {
        for (int left = flexible ? varint() : 0; left > 0 && !cut; left--) {
            varint();
            skip(varint());
        }
        return this;
    }
}
