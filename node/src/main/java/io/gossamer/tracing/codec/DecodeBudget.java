package io.gossamer.tracing.codec;

import java.io.IOException;

/** Limits how many objects one request may decode into. Two bytes of input can become a hundred bytes of heap, so a byte limit is not enough. */
public final class DecodeBudget {
    /** Messages nested deeper than this are refused. */
    public static final int DEPTH_MAX = 64;

    static final int ELEMENTS_MAX = 1_500_000;

    private int remaining;

    DecodeBudget() {
        this(ELEMENTS_MAX);
    }

    DecodeBudget(int elements) {
        remaining = elements;
    }

    void spend(int elements) throws TooLargeException {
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
