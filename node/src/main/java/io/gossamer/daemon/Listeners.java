package io.gossamer.daemon;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.environment.StartupException;
import io.gossamer.core.membership.MembershipNode;
import io.gossamer.model.NodePorts;
import io.gossamer.network.probe.LinkMeter;
import java.io.IOException;

/** Opens a node's five ports; each that is taken is named with the key that changes it. */
final class Listeners {
    private final GossamerConfig.Network network;

    Listeners(GossamerConfig config) {
        this.network = config.network();
    }

    /** EADDRNOTAVAIL, in the system's words: another port would not help. */
    private static boolean isForeign(IOException refused) {
        return String.valueOf(refused.getMessage()).contains("Cannot assign requested address");
    }

    NodePorts open(MembershipNode membership, LinkMeter meter, ApiServers servers, int raftPort)
            throws StartupException {
        int gossip;
        try {
            gossip = membership.bind(network.bind(), network.ports().gossip());
        } catch (IOException taken) {
            throw new StartupException(
                    "cannot listen on gossip port " + network.ports().gossip() + ": " + taken.getMessage()
                            + (isForeign(taken)
                                    ? "; network.bind is not an address of this host"
                                    : "; another daemon may be using it. Choose another port with network.ports.gossip"),
                    taken);
        }
        try {
            meter.start();
        } catch (IOException taken) {
            throw new StartupException(taken);
        }
        servers.start();
        return new NodePorts(gossip, meter.stampPort(), raftPort, servers.grpcPort(), servers.httpPort());
    }
}
