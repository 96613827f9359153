package io.gossamer.core.rpc;

import com.google.protobuf.CodedInputStream;
import io.airlift.compress.snappy.SnappyDecompressor;
import io.airlift.compress.zstd.ZstdInputStream;
import io.grpc.Decompressor;
import io.grpc.DecompressorRegistry;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The compressed request bodies that the servers accept. Streams unpack as they are read, so the reader's size limit bounds the work. */
@NullMarked
public final class Compression {
    private static final List<String> NAMES =
            List.of("gzip", "x-gzip", "zstd", "snappy", "x-snappy-framed", "deflate", "zlib");
    private static final byte[] SNAPPY_FRAMED = {(byte) 0xff, 6, 0, 0, 's', 'N', 'a', 'P', 'p', 'Y'};
    private static final int SNAPPY_CHUNK_BYTES_MAX = 65_536;

    private Compression() {}

    public static boolean isSupported(String encoding) {
        return encoding.isEmpty() || encoding.equals("identity") || NAMES.contains(encoding);
    }

    /** An unframed Snappy body is unpacked at once. If it declares more than {@code bytesMax}, the stream is endless instead. */
    public static InputStream open(String encoding, InputStream body, int bytesMax) throws IOException {
        return switch (encoding) {
            case "gzip", "x-gzip" -> new GZIPInputStream(body, 8192);
            case "zstd" -> zstd(body);
            case "snappy", "x-snappy-framed" -> snappy(new BufferedInputStream(body), bytesMax);
            case "deflate", "zlib" -> inflate(new BufferedInputStream(body));
            default -> body;
        };
    }

    public static DecompressorRegistry grpc(int bytesMax) {
        DecompressorRegistry registry = DecompressorRegistry.getDefaultInstance();
        for (String name : List.of("zstd", "snappy", "deflate")) {
            registry = registry.with(
                    new Decompressor() {
                        @Override
                        public String getMessageEncoding() {
                            return name;
                        }

                        @Override
                        public InputStream decompress(InputStream body) throws IOException {
                            return open(name, body, bytesMax);
                        }
                    },
                    true);
        }
        return registry;
    }

    private static InputStream zstd(InputStream body) {
        InputStream frames = new ZstdInputStream(body);
        byte[] chunk = new byte[16 << 10];
        return new Chunks(() -> {
            int length = frames.read(chunk);
            return length < 0 ? null : ByteBuffer.wrap(chunk, 0, length);
        });
    }

    /** HTTP's deflate has a zlib header, but some senders leave it out. */
    private static InputStream inflate(InputStream body) throws IOException {
        body.mark(2);
        int header = body.read() << 8 | body.read();
        body.reset();
        Inflater inflater = new Inflater((header & 0x0f00) != 0x0800 || header % 31 != 0);
        return new InflaterInputStream(body, inflater, 8192) {
            @Override
            public void close() throws IOException {
                inflater.end();
                super.close();
            }
        };
    }

    /** Senders use one name for both the framed and the block format. */
    private static InputStream snappy(InputStream body, int bytesMax) throws IOException {
        body.mark(SNAPPY_FRAMED.length);
        boolean framed = Arrays.equals(body.readNBytes(SNAPPY_FRAMED.length), SNAPPY_FRAMED);
        body.reset();
        if (framed) {
            return new Chunks(() -> snappyChunk(body));
        }
        long declared = Integer.toUnsignedLong(CodedInputStream.readRawVarint32(body.read(), body));
        body.reset();
        if (declared > bytesMax) {
            return new Chunks(() -> ByteBuffer.allocate(SNAPPY_CHUNK_BYTES_MAX));
        }
        return new Chunks(() -> {
            byte[] block = body.readAllBytes();
            return block.length == 0 ? null : snappyBlock(block, 0, (int) declared);
        });
    }

    private static @Nullable ByteBuffer snappyChunk(InputStream body) throws IOException {
        byte[] header = body.readNBytes(4);
        if (header.length == 0) {
            return null;
        }
        int length = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt() >>> 8;
        byte[] chunk = body.readNBytes(length);
        if (chunk.length < length || header[0] > 1) {
            throw new IOException("truncated or unknown Snappy chunk");
        }
        if (header[0] < 0) {
            return ByteBuffer.allocate(0); // padding, or the stream's identifier
        }
        ByteBuffer content =
                header[0] == 0 ? snappyBlock(chunk, 4, SNAPPY_CHUNK_BYTES_MAX) : ByteBuffer.wrap(chunk, 4, length - 4);
        CRC32C crc = new CRC32C();
        crc.update(content.duplicate());
        if (Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8
                != ByteBuffer.wrap(chunk).order(ByteOrder.LITTLE_ENDIAN).getInt()) {
            throw new IOException("wrong checksum in a Snappy chunk");
        }
        return content;
    }

    private static ByteBuffer snappyBlock(byte[] block, int offset, int bytesMax) {
        byte[] content = new byte[bytesMax];
        return ByteBuffer.wrap(
                content,
                0,
                new SnappyDecompressor().decompress(block, offset, block.length - offset, content, 0, bytesMax));
    }

    private interface Source {
        /** Null at the end. */
        @Nullable
        ByteBuffer next() throws IOException;
    }

    /** Also turns the library's unchecked exceptions about bad input into {@link IOException}. */
    private static final class Chunks extends InputStream {
        private final Source source;
        private @Nullable ByteBuffer chunk = ByteBuffer.allocate(0);

        Chunks(Source source) {
            this.source = source;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                while (chunk != null && !chunk.hasRemaining()) {
                    chunk = source.next();
                }
            } catch (RuntimeException malformed) {
                throw new IOException("invalid compressed data: " + malformed.getMessage(), malformed);
            }
            if (chunk == null) {
                return -1;
            }
            int count = Math.min(length, chunk.remaining());
            chunk.get(target, offset, count);
            return count;
        }
    }
}
