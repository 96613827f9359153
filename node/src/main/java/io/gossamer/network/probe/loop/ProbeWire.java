package io.gossamer.network.probe.loop;

import io.gossamer.network.probe.packet.ProbePackets;
import io.gossamer.network.probe.trial.Search;
import java.net.InetSocketAddress;

/** Where a prober's requests go out. */
public interface ProbeWire {
    /** So many source ports see most of the paths that matter, and cost as many sockets a node, not a link. */
    int PORTS = Search.FLOWS;

    /**
     * May be held back until {@link #flush}.
     *
     * @return T1, monotonic: taken as late as the sender can
     */
    long send(InetSocketAddress to, int sessionId, int sequence, ProbePackets.Question question);

    void flush();
}
