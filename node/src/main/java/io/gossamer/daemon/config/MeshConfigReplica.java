package io.gossamer.daemon.config;

import io.gossamer.config.ConfigException;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.SharedConfig;
import io.gossamer.control.security.PrivateFiles;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.proto.MeshConfigCopy;
import io.gossamer.proto.MeshConfigRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's newest copy of the mesh-wide configuration. It is kept on disk and never moves backwards while the log is replayed, so a
 * node that restarts without a quorum still pages. Thread-safe.
 */
public final class MeshConfigReplica {

    private static final Logger LOG = LoggerFactory.getLogger(MeshConfigReplica.class);

    private final Path file;
    private volatile MeshConfigCopy copy = MeshConfigCopy.getDefaultInstance();
    private volatile MeshConfigCopy saved;
    private volatile boolean deleted;

    /** A damaged file does not stop the node, because Raft has the same content. */
    public MeshConfigReplica(Path dataDirectory) {
        file = dataDirectory.resolve("mesh-config");
        try {
            if (Files.exists(file)) {
                copy = MeshConfigCopy.parseFrom(
                        new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file))));
            }
        } catch (IOException damaged) {
            LOG.warn(
                    "Failed to read {}; using the local configuration until a leader is reached: {}",
                    file,
                    damaged.getMessage());
        }
        saved = copy;
    }

    MeshConfigRecord current() {
        return copy.getCurrent();
    }

    /** Takes a version that is newer, or comes from another Raft group that this node has caught up with. Returns whether it did. */
    synchronized boolean offer(MeshConfigRecord offered, long index, RaftView raft) {
        if (offered.equals(current()) && offered.getVersion() == 0) {
            return false;
        }
        String group = raft.groupId().map(NodeId::toString).orElse(copy.getGroupId());
        boolean caughtUp = raft.quorum() && index > 0 && raft.appliedIndex() >= raft.commitIndex();
        boolean newer = KeptSections.supersedes(offered, current()) || (caughtUp && !group.equals(copy.getGroupId()));
        if (newer) {
            copy = MeshConfigCopy.newBuilder()
                    .setGroupId(group)
                    .setCurrent(offered)
                    .build();
        }
        return newer;
    }

    /** Blocks on the disk if anything has changed. The gzip format supplies the checksum. */
    void save() throws IOException {
        MeshConfigCopy next = copy;
        if (!deleted && !next.equals(saved)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (OutputStream out = new GZIPOutputStream(bytes)) {
                next.writeTo(out);
            }
            PrivateFiles.write(file, bytes.toByteArray());
            saved = next;
        }
    }

    /** Deletes the file, and saves nothing afterwards. Must not overlap with {@link #save}. */
    void delete() throws IOException {
        deleted = true;
        Files.deleteIfExists(file);
    }

    /** The host's configuration with this copy in force. May read the files that the copy names. */
    public GossamerConfig over(GossamerConfig local) {
        return view(current(), local).config();
    }

    static HostView view(MeshConfigRecord record, GossamerConfig local) {
        try {
            return record.getVersion() == 0
                    ? new HostView(local, List.of(), List.of())
                    : HostView.of(SharedConfig.stored(record.getDocument()), local);
        } catch (ConfigException unreadable) {
            return new HostView(
                    local,
                    List.of(),
                    List.of("The mesh-wide configuration cannot be read: "
                            + unreadable.problems().get(0)));
        }
    }
}
