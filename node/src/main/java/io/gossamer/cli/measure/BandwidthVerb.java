package io.gossamer.cli.measure;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.BandwidthLines;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Words;
import io.gossamer.proto.BandwidthReply;
import io.gossamer.proto.BandwidthRequest;
import io.gossamer.proto.PeerBandwidth;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code bandwidth}: what a node knows of the way to each other. */
@TopLevel(TopLevel.Group.MEASURE)
@Command(
        name = "bandwidth",
        description = {
            "Show delivery rate, capacity and throughput per peer.",
            "capacity: the rate of the path's bottleneck (`gossamer capacity`)",
            "throughput: the rate of one TCP test connection (`gossamer throughput`)",
            "delivery rate: the recent rate of existing connections, read from the kernel",
            "Example: gossamer bandwidth n1"
        })
public final class BandwidthVerb extends ReadVerb<BandwidthReply> {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NODE",
            defaultValue = "",
            description = "Node name or id prefix (default: the connected node).")
    String node;

    @Override
    protected BandwidthReply fetch(MeshClient mesh) {
        BandwidthRequest request = BandwidthRequest.newBuilder().setNode(node).build();
        return mesh.measure(stub -> stub.bandwidth(request), timeout());
    }

    @Override
    protected Csv csv(BandwidthReply reply) {
        return Csv.of(PeerBandwidth.getDescriptor(), reply.getPeersList());
    }

    @Override
    protected void page(BandwidthReply reply, Page page) {
        if (reply.getPeersCount() == 0) {
            page.line("no data yet: no connections to other members were seen and no test has run");
        } else {
            BandwidthLines.ofPeers(reply.getNode(), reply.getPeersList(), page);
        }
        if (!reply.getTrafficUnavailable().isEmpty()) {
            page.line(
                    Tone.WARN,
                    "connections of " + Words.name(reply.getNode()) + " are not available: "
                            + reply.getTrafficUnavailable());
        }
    }
}
