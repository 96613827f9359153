package io.gossamer.storage.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import io.gossamer.proto.BackupPage;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The backup format: one gzip stream with a header line and length-delimited {@link BackupPage}s, the last of which has no cursor. */
public final class BackupFile {
    private static final byte[] HEADER = "gossamer history backup 1\n".getBytes(UTF_8);
    private static final int PAGE_BYTES_MAX = 16 << 20;

    private BackupFile() {}

    /** Supplies the page at a cursor. */
    public interface Source<E extends Exception> {
        BackupPage page(ByteString cursor) throws E;
    }

    /** Receives pages. */
    public interface Sink<E extends Exception> {
        void accept(BackupPage page) throws E;
    }

    /** Writes all pages, leaves the stream open and returns the number of rows. */
    public static <E extends Exception> long write(OutputStream out, Source<E> source) throws IOException, E {
        long rows = 0;
        GZIPOutputStream zip = new GZIPOutputStream(out, 1 << 16);
        zip.write(HEADER);
        ByteString cursor = ByteString.EMPTY;
        do {
            BackupPage page = source.page(cursor);
            page.writeDelimitedTo(zip);
            rows += page.getRowsCount();
            cursor = page.getNextCursor();
        } while (!cursor.isEmpty());
        zip.finish();
        return rows;
    }

    /** Reads all pages and returns the number of rows. The checksum is at the end, so read once to verify before restoring. */
    public static <E extends Exception> long read(Path file, Sink<E> sink) throws IOException, E {
        long rows = 0;
        try (InputStream bytes = Files.newInputStream(file);
                InputStream in = new GZIPInputStream(bytes, 1 << 16)) {
            if (!Arrays.equals(in.readNBytes(HEADER.length), HEADER)) {
                throw new IOException("unknown file format or version");
            }
            BackupPage page;
            do {
                int size = CodedInputStream.readRawVarint32(in.read(), in);
                if (size < 0 || size > PAGE_BYTES_MAX) {
                    throw new IOException("invalid page size");
                }
                byte[] content = new byte[size];
                new DataInputStream(in).readFully(content);
                page = BackupPage.parseFrom(content);
                sink.accept(page);
                rows += page.getRowsCount();
            } while (!page.getNextCursor().isEmpty());
            if (in.read() >= 0) {
                throw new IOException("unexpected data after the last page");
            }
        } catch (EOFException e) {
            throw new IOException("the file is truncated", e);
        }
        return rows;
    }
}
