package io.gossamer.core.environment;

import com.google.protobuf.ByteString;
import io.gossamer.config.GossamerConfig;
import io.gossamer.core.identity.BootEpoch;
import io.gossamer.core.identity.DataDirectory;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.identity.LocalAlertsFile;
import io.gossamer.core.identity.MembersFile;
import io.gossamer.core.identity.MeshFile;
import io.gossamer.core.identity.NodeKeys;
import io.gossamer.core.identity.PeersFile;
import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import io.gossamer.time.Clock;
import io.gossamer.wire.Signer;
import io.gossamer.wire.Verifier;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a daemon stands on: its data directory, held by it alone, and in it who it is, which boot this is, and whom it knew.
 */
public record NodeEnvironment(
        DataDirectory directory,
        NodeKeys keys,
        long epoch,
        MeshFile meshFile,
        PeersFile peersFile,
        MembersFile membersFile,
        LocalAlertsFile localAlertsFile)
        implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeEnvironment.class);

    /** Takes the directory and puts this boot's epoch on disk, before anything is sent. */
    public static NodeEnvironment take(GossamerConfig config, Clock clock) throws StartupException {
        try {
            DataDirectory directory = DataDirectory.open(config.node().dataDir());
            try {
                return new NodeEnvironment(
                        directory,
                        NodeKeys.loadOrCreate(directory),
                        BootEpoch.next(directory, clock.wallNanos()),
                        new MeshFile(directory),
                        new PeersFile(directory),
                        new MembersFile(directory),
                        new LocalAlertsFile(directory));
            } catch (DataDirectoryException damaged) {
                directory.close();
                throw damaged;
            }
        } catch (DataDirectoryException unusable) {
            throw new StartupException(unusable);
        }
    }

    /** Who this node is: the id of its key. */
    public NodeId self() {
        return keys.id();
    }

    /** Blocking (disk). A disk that refuses is said: what is lost is a restart that the others hear at once. */
    public void keepEpoch(long risen) {
        try {
            BootEpoch.raise(directory, risen);
        } catch (DataDirectoryException refused) {
            LOG.warn(
                    "Failed to store the boot epoch; peers may ignore this node for a while after a restart: {}",
                    refused.getMessage());
        }
    }

    /** This node's voice in gossip. */
    public Signer signer() {
        return new Signer() {
            @Override
            public ByteString publicKey() {
                return ByteString.copyFrom(keys.publicKey());
            }

            @Override
            public ByteString sign(ByteString content) {
                return ByteString.copyFrom(keys.sign(content.toByteArray()));
            }
        };
    }

    /** Checks what others signed. Any thread. */
    public static Verifier verifier() {
        return (publicKey, content, signature) ->
                NodeKeys.verify(publicKey.toByteArray(), content.toByteArray(), signature.toByteArray());
    }

    /** Members of the last run; a hint, so an unreadable file is no reason not to start. */
    public List<Endpoint> rememberedPeers() {
        try {
            return new ArrayList<>(peersFile.read());
        } catch (DataDirectoryException unreadable) {
            return List.of();
        }
    }

    @Override
    public void close() {
        directory.close();
    }
}
