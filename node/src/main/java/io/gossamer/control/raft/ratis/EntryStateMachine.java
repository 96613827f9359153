package io.gossamer.control.raft.ratis;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands a group's committed entries to an {@link EntrySink} and keeps its snapshots as files.
 *
 * <p>The life cycle is a contract that Ratis checks late and painfully: {@link #initialize} must reach RUNNING, {@link
 * #pause} must reach PAUSED and {@link #reinitialize} RUNNING again; otherwise a snapshot install closes the division or
 * keeps the leader in staging for ever.
 */
final class EntryStateMachine extends BaseStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(EntryStateMachine.class);

    private final EntrySink sink;
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final AtomicLong bytesSinceSnapshot = new AtomicLong();
    private volatile Throwable logFailure;

    /** Null: there is none yet. */
    private volatile SnapshotInfo latest;

    EntryStateMachine(EntrySink sink) {
        this.sink = sink;
    }

    EntrySink sink() {
        return sink;
    }

    long bytesSinceSnapshot() {
        return bytesSinceSnapshot.get();
    }

    Optional<Throwable> logFailure() {
        return Optional.ofNullable(logFailure);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            super.initialize(server, group, raftStorage);
                            storage.init(raftStorage);
                            removeIncompleteSnapshots(raftStorage);
                            load();
                        },
                        IOException.class);
    }

    @Override
    public void pause() {
        if (getLifeCycleState() != LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }
    }

    @Override
    public void reinitialize() throws IOException {
        getLifeCycle().startAndTransition(this::load, IOException.class);
    }

    private void load() throws IOException {
        SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
        latest = snapshot;
        if (snapshot == null) {
            if (hasSnapshot()) {
                // Ratis has logged why. The log may begin after it: to go on from nothing would wait for ever.
                throw new IOException("no snapshot in " + directory() + " can be read");
            }
            sink.begin();
            return;
        }
        File file = snapshot.getFile().getPath().toFile();
        MD5Hash expected = snapshot.getFile().getFileDigest();
        // Ratis's own check compares the saved checksum with itself.
        if (expected != null && !expected.equals(MD5FileUtil.computeMd5ForFile(file))) {
            throw new CorruptedFileException(file, "the snapshot does not match its checksum");
        }
        sink.restore(snapshot.getIndex(), Files.readAllBytes(file.toPath()));
        setLastAppliedTermIndex(snapshot.getTermIndex());
        bytesSinceSnapshot.set(0);
    }

    private Path directory() {
        return storage.getSnapshotFile(0, 0).toPath().getParent();
    }

    /** Negative while there is no snapshot. */
    long snapshotIndex() {
        SnapshotInfo snapshot = latest;
        return snapshot == null ? RaftLog.INVALID_LOG_INDEX : snapshot.getIndex();
    }

    void deleteSnapshotsBefore(long index) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory())) {
            for (Path file : files) {
                Matcher name = SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(
                        file.getFileName().toString());
                if (name.lookingAt() && Long.parseLong(name.group(2)) < index) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private boolean hasSnapshot() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(name -> SimpleStateMachineStorage.SNAPSHOT_REGEX
                            .matcher(name)
                            .matches());
        }
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    /** Ratis asks at every heartbeat, and its storage lists the directory each time until there is a snapshot. */
    @Override
    public SnapshotInfo getLatestSnapshot() {
        return latest;
    }

    /** Never fails: a failed future would only be logged, and this replica would have diverged. An Error closes it. */
    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = Objects.requireNonNull(transaction.getLogEntry());
        byte[] bytes = entry.getStateMachineLogEntry().getLogData().toByteArray();
        sink.apply(entry.getTerm(), entry.getIndex(), bytes);
        bytesSinceSnapshot.addAndGet(bytes.length);
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex applied = getLastAppliedTermIndex();
        Optional<byte[]> bytes = sink.snapshot(applied.getIndex());
        if (bytes.isEmpty() || applied.getIndex() < 0) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        File file = storage.getSnapshotFile(applied.getTerm(), applied.getIndex());
        writeAtomically(file, bytes.get());
        MD5Hash digest = saveChecksum(file);
        SingleFileSnapshotInfo taken =
                new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), applied.getTerm(), applied.getIndex());
        storage.updateLatestSnapshot(taken);
        latest = taken;
        bytesSinceSnapshot.set(0);
        return applied.getIndex();
    }

    private static void writeAtomically(File file, byte[] bytes) throws IOException {
        File partial = new File(file.getPath() + ".part");
        try (FileOutputStream out = new FileOutputStream(partial)) {
            out.write(bytes);
            out.getFD().sync();
            Files.move(partial.toPath(), file.toPath(), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial.toPath());
        }
    }

    /** Deletes snapshots that were being written or received when the process last ended. */
    private void removeIncompleteSnapshots(RaftStorage raftStorage) {
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(directory(), "*.part")) {
            for (Path part : parts) {
                Files.delete(part);
            }
            FileUtils.deleteFully(raftStorage.getStorageDir().getTmpDir());
        } catch (IOException e) {
            LOG.warn("Failed to remove incomplete Raft snapshots: {}", e.toString());
        }
    }

    /** Ratis's own method for both throws what would close the division, and leaves an empty checksum on a full disk. */
    private static MD5Hash saveChecksum(File snapshot) throws IOException {
        try {
            MD5Hash digest = MD5FileUtil.computeMd5ForFile(snapshot);
            MD5FileUtil.saveMD5File(snapshot, digest);
            return digest;
        } catch (IOException disk) {
            Files.deleteIfExists(MD5FileUtil.getDigestFileForFile(snapshot).toPath());
            Files.deleteIfExists(snapshot.toPath());
            throw disk;
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        sink.changed();
    }

    @Override
    public void notifyNotLeader(java.util.Collection<TransactionContext> pending) {
        sink.changed();
    }

    @Override
    public void notifyLeaderReady() {
        sink.changed();
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        sink.changed();
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        LOG.error("the Raft log cannot be written", cause);
        logFailure = cause;
        sink.changed();
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean wholeServer) {
        sink.changed();
    }
}
