package io.gossamer.telemetry.codec;

import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;

/** Limits how many objects one request may decode into. Two bytes of input can become a hundred bytes of heap, so a byte limit is not enough. */
public final class DecodeBudget {
    /** Messages nested deeper than this are refused. */
    public static final int DEPTH_MAX = 64;

    static final int ELEMENTS_MAX = 1_500_000;

    /** A protobuf body of this size cannot exhaust the heap, however it is made. */
    static final int SMALL_BODY_BYTES = 512 << 10;

    private static final int RECORDS_MAX = 200_000;

    private final boolean limited;
    private int remaining;
    private long remainingResourceBytes = 32 << 20;

    public DecodeBudget() {
        this(ELEMENTS_MAX);
    }

    DecodeBudget(int elements) {
        remaining = elements;
        limited = elements != Integer.MAX_VALUE;
    }

    /** Allows any number of elements, for a body that is small or has been counted. */
    static DecodeBudget unlimited() {
        return new DecodeBudget(Integer.MAX_VALUE);
    }

    boolean isLimited() {
        return limited;
    }

    /** A resource is processed once for each of its scopes, so their product needs a limit of its own. */
    public void spendScopes(Resource resource, String schemaUrl, int scopes) throws TooLargeException {
        remainingResourceBytes -= (256L + resource.getSerializedSize() + schemaUrl.length()) * scopes;
        if (remainingResourceBytes < 0) {
            throw new TooLargeException("The request has too many instrumentation scopes; send smaller batches");
        }
    }

    public static void checkRecords(int count) throws TooLargeException {
        if (count > RECORDS_MAX) {
            throw new TooLargeException("The request has more than " + RECORDS_MAX + " records; send smaller batches");
        }
    }

    public void spend(int elements) throws TooLargeException {
        remaining -= elements;
        if (remaining < 0) {
            throw new TooLargeException(
                    "The request has more than " + ELEMENTS_MAX + " elements; send smaller batches");
        }
    }

    static void checkDepth(int depth) throws IOException {
        if (depth > DEPTH_MAX) {
            throw new IOException("values are nested more than " + DEPTH_MAX + " levels deep");
        }
    }
}
