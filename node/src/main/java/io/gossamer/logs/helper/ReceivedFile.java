package io.gossamer.logs.helper;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** Reads a file through a descriptor from the helper. Java makes channels only of files that it opens itself. For one thread. */
public final class ReceivedFile extends FileChannel {
    private static final int CHUNK_BYTES = 64 << 10;

    private final Descriptor descriptor;
    private long position;

    ReceivedFile(Descriptor descriptor) {
        this.descriptor = descriptor;
    }

    /** Gives the file's attributes, but cannot be opened. */
    public Path pinned() {
        return descriptor.path();
    }

    /** After the close, its number may be that of another file. */
    private Descriptor descriptor() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        return descriptor;
    }

    @Override
    public int read(ByteBuffer target, long offset) throws IOException {
        int total = 0;
        while (target.hasRemaining()) {
            byte[] chunk = new byte[Math.min(CHUNK_BYTES, target.remaining())];
            int length = descriptor().read(chunk, offset + total);
            if (length == 0) {
                return total == 0 ? -1 : total;
            }
            target.put(chunk, 0, length);
            total += length;
        }
        return total;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int length = read(target, position);
        position += Math.max(0, length);
        return length;
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public FileChannel position(long next) {
        position = next;
        return this;
    }

    @Override
    public long size() throws IOException {
        return descriptor().size();
    }

    @Override
    protected void implCloseChannel() {
        descriptor.close();
    }

    @Override
    public int write(ByteBuffer source) {
        throw new NonWritableChannelException();
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        throw new NonWritableChannelException();
    }

    @Override
    public int write(ByteBuffer source, long offset) {
        throw new NonWritableChannelException();
    }

    @Override
    public FileChannel truncate(long size) {
        throw new NonWritableChannelException();
    }

    @Override
    public void force(boolean metadata) {
        throw new NonWritableChannelException();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long offset, long count) {
        throw new NonWritableChannelException();
    }

    @Override
    public long transferTo(long offset, long count, WritableByteChannel target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long offset, long size) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(long offset, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock tryLock(long offset, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }
}
