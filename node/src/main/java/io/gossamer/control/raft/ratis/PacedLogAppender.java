package io.gossamer.control.raft.ratis;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Replicates the log to one follower, and bounds the memory that sending snapshots takes.
 *
 * <p>Ratis 3.3 retries a failed snapshot transfer at once, and a timeout task keeps every chunk that it sent on the heap for 24 s.
 * This appender sends only heartbeats until the follower answers, and spaces transfers by their size. The leader then holds about one
 * snapshot plus 12 MB per follower at most. Confined to the appender's thread.
 */
final class PacedLogAppender extends GrpcLogAppender {
    private static final long CHUNK_RETENTION_NANOS = TimeUnit.SECONDS.toNanos(24);

    /** An average of 500 kB/s over repeated transfers. */
    private static final long PAUSE_NANOS_PER_BYTE = 2_000;

    private static final long COMMIT_NEWS_MILLIS = 50;

    private long nextTransferNanos = System.nanoTime();
    private boolean snapshotDeferred;

    PacedLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        super(server, leader, follower);
    }

    @Override
    public SnapshotInfo shouldInstallSnapshot() {
        SnapshotInfo snapshot = super.shouldInstallSnapshot();
        long nowNanos = System.nanoTime();
        snapshotDeferred = snapshot != null && (nowNanos - nextTransferNanos < 0 || !followerAnswers());
        if (snapshot == null || snapshotDeferred) {
            return null;
        }
        long bytes =
                snapshot.getFiles().stream().mapToLong(FileInfo::getFileSize).sum();
        nextTransferNanos = nowNanos + Math.min(CHUNK_RETENTION_NANOS, bytes * PAUSE_NANOS_PER_BYTE);
        return snapshot;
    }

    private boolean followerAnswers() {
        return getFollower().getLastRpcResponseTime().elapsedTimeMs()
                < getServer().properties().minRpcTimeoutMs();
    }

    /** While a snapshot is deferred the entries that the follower needs are gone, so only heartbeats can be sent. */
    @Override
    public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat) throws RaftLogIOException {
        if (snapshotDeferred && getHeartbeatWaitTimeMs() > 0) {
            return null;
        }
        return super.newAppendEntriesRequest(callId, heartbeat || snapshotDeferred);
    }

    @Override
    public long getWaitTimeMs() {
        return snapshotDeferred ? getHeartbeatWaitTimeMs() : super.getWaitTimeMs();
    }

    /**
     * A follower that stored an entry after the majority did has missed the news of its commit. A write through that follower would wait
     * for the next regular heartbeat.
     */
    @Override
    public long getHeartbeatWaitTimeMs() {
        long regular = super.getHeartbeatWaitTimeMs();
        FollowerInfo follower = getFollower();
        boolean lags = follower.getCommitIndex()
                < Math.min(follower.getMatchIndex(), getRaftLog().getLastCommittedIndex());
        return lags && followerAnswers()
                ? Math.min(
                        regular,
                        COMMIT_NEWS_MILLIS - follower.getLastRpcSendTime().elapsedTimeMs())
                : regular;
    }
}
