package io.gossamer.core.environment;

import io.gossamer.config.GossamerConfig;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tries whether a daemon could listen on its ports, and lets go of them again: somebody else may take one a moment later. */
public final class FreePorts {
    private final Optional<String> bind;
    private final List<Refused> refused = new ArrayList<>();

    /**
     * One that cannot be had.
     *
     * @param port with its protocol, {@code 7401/udp}
     * @param key of the configuration
     */
    public record Refused(String port, String key, IOException cause) {
        /** And not because the address is wrong. */
        public boolean isTaken() {
            return cause instanceof BindException && !isForeign();
        }

        /** EADDRNOTAVAIL, in the system's words: another port would not help. */
        boolean isForeign() {
            return String.valueOf(cause.getMessage()).contains("assign requested address");
        }
    }

    private FreePorts(Optional<String> bind) {
        this.bind = bind;
    }

    /** In the order of the ports; empty when all can be had. */
    public static List<Refused> refused(GossamerConfig.Network network) {
        FreePorts trial = new FreePorts(network.bind());
        GossamerConfig.Ports ports = network.ports();
        trial.tcp("gossip", ports.gossip());
        trial.udp("gossip", ports.gossip());
        trial.udp("stamp", ports.stamp());
        trial.tcp("raft", ports.raft());
        trial.tcp("grpc", ports.grpc());
        trial.tcp("http", ports.http());
        return trial.refused;
    }

    /** Before a node's first start writes anything: a slip of a flag shall not leave a new identity behind. */
    public static void requireForFirstStart(GossamerConfig config) throws StartupException {
        if (Files.exists(config.node().dataDir())) {
            return;
        }
        for (Refused first : refused(config.network())) {
            String where = config.network().bind().map(host -> " of " + host).orElse("");
            String hint = first.isForeign()
                    ? "network.bind is not an address of this host"
                    : first.isTaken()
                            ? "find the process with `ss -lntup`, or change this port with " + first.key()
                                    + ", or all with --port-base"
                            : "network.bind or " + first.key() + " is wrong";
            throw new StartupException(
                    "cannot listen on port " + first.port() + where + ": "
                            + first.cause().getMessage() + "; " + hint,
                    first.cause());
        }
    }

    private void tcp(String name, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(local(port));
        } catch (IOException cause) {
            refused.add(new Refused(port + "/tcp", "network.ports." + name, cause));
        }
    }

    private void udp(String name, int port) {
        try (DatagramSocket socket = new DatagramSocket(null)) {
            socket.bind(local(port));
        } catch (IOException cause) {
            refused.add(new Refused(port + "/udp", "network.ports." + name, cause));
        }
    }

    @SuppressWarnings("AddressSelection") // the one address that is configured
    private InetSocketAddress local(int port) {
        return bind.map(host -> new InetSocketAddress(host, port)).orElseGet(() -> new InetSocketAddress(port));
    }
}
