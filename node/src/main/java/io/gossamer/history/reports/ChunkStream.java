package io.gossamer.history.reports;

import com.google.protobuf.ByteString;
import io.gossamer.history.reports.export.FileSink;
import io.gossamer.proto.FileChunk;
import io.gossamer.proto.Unreached;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Sends a file as a gRPC stream, and makes the writer wait while the client is behind. */
final class ChunkStream extends OutputStream implements FileSink {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int PROGRESS_ROWS = 10_000;
    private static final int STALL_SECONDS = 60;

    private final ServerCallStreamObserver<FileChunk> observer;
    private final Semaphore wakeUp = new Semaphore(0);
    private final OutputStream buffered = new BufferedOutputStream(this, CHUNK_BYTES);
    private long rows;

    /** Must be called before the RPC's handler returns. */
    ChunkStream(ServerCallStreamObserver<FileChunk> observer) {
        this.observer = observer;
        observer.setOnReadyHandler(wakeUp::release);
        observer.setOnCancelHandler(wakeUp::release);
    }

    @Override
    public OutputStream open(String fileName, String contentType, List<Unreached> unreached) throws IOException {
        send(FileChunk.newBuilder().addAllUnreached(unreached));
        return buffered;
    }

    @Override
    public void progress(long written) throws IOException {
        rows = written;
        if (rows % PROGRESS_ROWS == 0) {
            send(FileChunk.newBuilder());
        }
    }

    @Override
    public void warn(List<String> warnings) throws IOException {
        send(FileChunk.newBuilder().addAllWarnings(warnings));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int sent = 0; sent < length; sent += CHUNK_BYTES) {
            send(FileChunk.newBuilder()
                    .setData(ByteString.copyFrom(bytes, offset + sent, Math.min(CHUNK_BYTES, length - sent))));
        }
    }

    void finish() throws IOException {
        buffered.flush();
        send(FileChunk.newBuilder());
        observer.onCompleted();
    }

    private void send(FileChunk.Builder chunk) throws IOException {
        try {
            while (observer.isCancelled() || !observer.isReady()) {
                if (observer.isCancelled() || !wakeUp.tryAcquire(STALL_SECONDS, TimeUnit.SECONDS)) {
                    throw new IOException("the client stopped reading");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node is shutting down");
        }
        observer.onNext(chunk.setRows(rows).build());
    }
}
