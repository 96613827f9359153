package io.gossamer.daemon;

import static io.gossamer.waiting.Eventually.await;

import io.gossamer.config.ConfigLoader;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.waiting.Eventually;
import io.gossamer.waiting.FreePort;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A whole daemon inside the test's JVM, on loopback. API tests use it to reach the real handlers over real sockets. */
public final class EmbeddedNode implements AutoCloseable {
    private final Daemon daemon;
    private final Map<String, String> flags;
    private final ManagedChannel channel;

    private EmbeddedNode(Daemon daemon, Map<String, String> flags) {
        this.flags = flags;
        this.daemon = daemon;
        this.channel = NettyChannelBuilder.forAddress("127.0.0.1", ports().grpc())
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    /** Starts a node and waits until it knows a leader. Settings are configuration keys, as for {@code --set}. */
    public static EmbeddedNode start(Path directory, String name, Map<String, String> settings) throws Exception {
        Map<String, String> flags = new TreeMap<>();
        flags.put("node.name", name);
        flags.put("node.data_dir", directory.resolve(name).toString());
        flags.put("network.bind", "127.0.0.1");
        flags.put("host.watch", "false"); // the machine is shared with other tests
        flags.put("api.fanout_timeout", "20s");
        for (String port : List.of("gossip", "stamp", "raft", "grpc", "http")) {
            flags.put("network.ports." + port, String.valueOf(FreePort.next()));
        }
        flags.putAll(settings);
        EmbeddedNode node = new EmbeddedNode(Daemon.start(ConfigLoader.load(Optional.empty(), Map.of(), flags)), flags);
        await().until(() ->
                node.module(ReplicationModule.class).raft().getSummary().hasLeader());
        return node;
    }

    /** Starts a node from a configuration file, without waiting for a leader. */
    public static EmbeddedNode start(Path config) throws Exception {
        return new EmbeddedNode(
                Daemon.start(ConfigLoader.load(Optional.of(config), Map.of(), Map.of())), new TreeMap<>());
    }

    /** Starts another node that joins this one. */
    public EmbeddedNode add(Path directory, String name) throws Exception {
        EmbeddedNode other = start(directory, name, Map.of("network.join", "127.0.0.1:" + ports().gossip()));
        await().until(() -> module(MembershipModule.class).node().isMember(other.id()));
        return other;
    }

    /** Reloads the configuration with one setting changed, and returns the reply. */
    public String reload(String key, String value) throws Exception {
        flags.put(key, value);
        return daemon.modules().reload(ConfigLoader.load(Optional.empty(), Map.of(), flags));
    }

    /** Reloads the configuration with one setting removed. */
    public void reloadWithout(String key) throws Exception {
        flags.remove(key);
        daemon.modules().reload(ConfigLoader.load(Optional.empty(), Map.of(), flags));
    }

    public <T extends NodeModule> T module(Class<T> type) {
        return daemon.modules().get(type);
    }

    public NodeContext context() {
        return daemon.modules().context();
    }

    public Registry registry() {
        return daemon.modules().registry();
    }

    public NodeId id() {
        return context().self();
    }

    public NodePorts ports() {
        return module(MembershipModule.class).profile().ports();
    }

    public ManagedChannel channel() {
        return channel;
    }

    public MeshGrpc.MeshBlockingStub mesh() {
        return MeshGrpc.newBlockingStub(channel).withDeadlineAfter(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    public void awaitStopped() throws InterruptedException {
        daemon.awaitStopped();
    }

    /** Closes everything without telling the other members, as a crash would. */
    @Override
    public void close() {
        channel.shutdownNow();
        daemon.modules().close();
    }
}
