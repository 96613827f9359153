package io.gossamer.calls.protocol;

/**
 * Counts the records in a Produce request or a Fetch response, which may span many packets. It takes one partition's header or one batch
 * at a time. The records of batches whose header is not captured are estimated.
 */
final class KafkaRecords {
    private static final int BATCH_HEADER_BYTES = 61;

    /** A batch's length leaves out its offset and itself. */
    private static final int BATCH_PREFIX_BYTES = 12;

    private static final int MAGIC = 2;
    private static final int CONTROL_BATCH = 0x20;

    /** Roughly. */
    private static final int PARTITION_HEADER_BYTES = 40;

    /** A fetch has reached the end of its partition if the offsets up to there would need no more than this many times its bytes. */
    private static final int DENSITY_FACTOR_MAX = 4;

    private final KafkaFields fields = new KafkaFields();
    private final boolean fetched;
    private double recordsPerByte;

    // The present message.
    private int offeredId;
    private int version;
    private boolean flexible;
    private int bytesLeft;
    private int topicsLeft;
    private int partitionsLeft;
    private boolean inTopic;
    private int error;
    private boolean hasRecords;
    private boolean incomplete;

    // The present partition.
    private int recordBytesLeft;
    private long highWatermark;
    private long nextOffset;

    /** @param fetched whether it reads responses to Fetch */
    KafkaRecords(boolean fetched) {
        this.fetched = fetched;
    }

    /**
     * @param acknowledgedId of a Produce whose reply will say whether its records count, or else -1
     * @param bytes of the message, after the number of its topics
     */
    void begin(int acknowledgedId, int apiVersion, boolean flexibleVersion, int topics, int bytes) {
        offeredId = acknowledgedId;
        version = apiVersion;
        flexible = flexibleVersion;
        topicsLeft = topics;
        bytesLeft = bytes;
        partitionsLeft = 0;
        recordBytesLeft = 0;
        inTopic = false;
        error = 0;
        hasRecords = false;
        incomplete = false;
    }

    boolean isInMessage() {
        return bytesLeft > 0;
    }

    void lose() {
        bytesLeft = 0;
    }

    /** Whether no further partition's status will be read. */
    boolean hasAllStatuses() {
        return bytesLeft == 0 || (topicsLeft == 0 && partitionsLeft == 0);
    }

    /** The first, or 0. */
    int error() {
        return error;
    }

    boolean hasRecords() {
        return hasRecords;
    }

    /** Whether the status of some partition was not captured. */
    boolean isIncomplete() {
        return incomplete;
    }

    /** Returns the length of the part that begins here. */
    int read(Segment data, int at, Requests requests) {
        int size = recordBytesLeft > 0
                ? readBatch(data, at, requests)
                : hasAllStatuses() ? bytesLeft : readPartition(data, at, requests);
        size = Math.min(bytesLeft, size);
        bytesLeft -= size;
        return size;
    }

    private int readPartition(Segment data, int at, Requests requests) {
        fields.start(data, at, flexible);
        if (inTopic) {
            fields.skipTags();
        }
        int topics = topicsLeft;
        int partitions = partitionsLeft;
        if (partitions == 0) {
            if (inTopic) {
                fields.skipTags();
            }
            topics--;
            partitions = fields.skipTopic(version >= 13).length();
        }
        int status = fetched ? fields.skip(4).int16() : 0;
        if (fetched) {
            highWatermark = fields.int64();
            // The last stable offset, the log's start, aborted transactions and the preferred replica.
            long aborted = fields.skip(version >= 5 ? 16 : 8).length();
            fields.skip(aborted * (flexible ? 17 : 16) + (version >= 11 ? 4 : 0));
        } else {
            fields.skip(4);
        }
        int recordBytes = fields.length();
        if (fields.isCut() || partitions == 0) {
            incomplete = true;
            long bytes = bytesLeft - (long) PARTITION_HEADER_BYTES * (fetched ? Math.max(1, partitionsLeft) : 0);
            add(Math.round(Math.max(0, bytes) * recordsPerByte), true, requests);
            return bytesLeft;
        }
        inTopic = true;
        topicsLeft = topics;
        partitionsLeft = partitions - 1;
        recordBytesLeft = Math.min(bytesLeft, recordBytes);
        nextOffset = -1;
        error = error == 0 ? status : error;
        hasRecords |= recordBytes > 0;
        return fields.offset() - at;
    }

    private int readBatch(Segment data, int at, Requests requests) {
        long size = data.u32(at + 8) + BATCH_PREFIX_BYTES;
        long records = data.u32(at + BATCH_HEADER_BYTES - 4);
        int rest = recordBytesLeft;
        recordBytesLeft = 0;
        if (rest < BATCH_HEADER_BYTES || (data.u8(at + 16) == MAGIC && size > rest)) {
            return rest; // a fetch may end with a part of a batch, which the client fetches again
        }
        if (data.u8(at + 16) != MAGIC || size < BATCH_HEADER_BYTES || records < 0) {
            long bySize = Math.round(rest * recordsPerByte);
            long toEnd = fetched && nextOffset >= 0 ? highWatermark - nextOffset : -1;
            add(toEnd >= 0 && toEnd <= DENSITY_FACTOR_MAX * (bySize + 1) ? toEnd : bySize, true, requests);
            return rest;
        }
        nextOffset = fields.start(data, at, false).int64() + data.u32(at + 23) + 1;
        if ((data.u16(at + 21) & CONTROL_BATCH) == 0) {
            recordsPerByte = Math.min(1, (double) records / size);
            add(records, false, requests);
        }
        recordBytesLeft = rest - (int) size;
        return (int) size;
    }

    private void add(long records, boolean estimated, Requests requests) {
        // Compression may put several into a byte, but not so many.
        int count = (int) Math.min(records, Math.min(1 << 24, 64L * bytesLeft));
        if (fetched) {
            requests.addMessagesOut(count, estimated);
        } else if (offeredId >= 0) {
            requests.offerMessages(offeredId, count, estimated);
        } else {
            requests.addMessagesIn(count, estimated);
        }
    }
}
