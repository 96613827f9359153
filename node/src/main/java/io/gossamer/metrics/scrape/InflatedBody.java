package io.gossamer.metrics.scrape;

import io.gossamer.core.outbound.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** Decompresses a response while it is read, so that its text is never in memory as a whole. */
final class InflatedBody extends GZIPInputStream {
    private static final int BUFFER_BYTES = 8_192;

    private long inflated;

    private InflatedBody(InputStream compressed) throws IOException {
        super(compressed, BUFFER_BYTES);
    }

    static InputStream of(InputStream compressed) throws IOException {
        try {
            return new InflatedBody(compressed);
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    /** The limit is the same before and after decompression. */
    static void checkSize(long bytes) throws IOException {
        if (bytes >= Response.LARGE_BODY_BYTES_MAX) {
            throw new IOException("the response has " + (Response.LARGE_BODY_BYTES_MAX >> 20) + " MiB or more");
        }
    }

    private static IOException damaged(IOException cause) {
        return new IOException("the response is cut off, or not valid gzip", cause);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        // Between two members of a stream, the superclass calls this method again.
        long before = inflated;
        int count;
        try {
            count = super.read(into, offset, length);
        } catch (IOException e) {
            throw damaged(e);
        }
        inflated = before + Math.max(0, count);
        checkSize(inflated);
        return count;
    }
}
