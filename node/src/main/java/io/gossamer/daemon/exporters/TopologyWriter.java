package io.gossamer.daemon.exporters;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonWriter;
import io.gossamer.proto.LinkMeasures;
import io.gossamer.proto.MatrixCell;
import io.gossamer.proto.MatrixNode;
import io.gossamer.proto.MatrixReply;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.net.URLEncoder;
import java.util.Locale;

/** Writes the measured links as RFC 8345 data in the JSON encoding of RFC 7951, augmented by {@code gossamer-topology.yang}. */
final class TopologyWriter {
    private static final String MODULE = "gossamer-topology:";

    private TopologyWriter() {}

    static void write(String network, MatrixReply matrix, OutputStream out) throws IOException {
        JsonWriter json = new JsonWriter(new BufferedWriter(new OutputStreamWriter(out, UTF_8)));
        json.beginObject()
                .name("ietf-network:networks")
                .beginObject()
                .name("network")
                .beginArray()
                .beginObject();
        json.name("network-id").value("gossamer:" + URLEncoder.encode(network, UTF_8));
        json.name("network-types")
                .beginObject()
                .name(MODULE + "measured-mesh")
                .beginObject()
                .endObject()
                .endObject();
        json.name("node").beginArray();
        for (MatrixNode node : matrix.getNodesList()) {
            json.beginObject()
                    .name("node-id")
                    .value(uri(node))
                    .name(MODULE + "name")
                    .value(node.getName());
            if (!node.getZone().isEmpty()) {
                json.name(MODULE + "zone").value(node.getZone());
            }
            json.name(MODULE + "state")
                    .value(
                            node.getStateValue() == 0
                                    ? "unknown"
                                    : node.getState().name().toLowerCase(Locale.ROOT))
                    .endObject();
        }
        json.endArray();
        if (matrix.getCellsCount() > 0) {
            json.name("ietf-network-topology:link").beginArray();
            for (MatrixCell cell : matrix.getCellsList()) {
                link(json, matrix.getNodes(cell.getFrom()), matrix.getNodes(cell.getTo()), cell);
            }
            json.endArray();
        }
        json.endObject().endArray().endObject().endObject().flush();
    }

    private static String uri(MatrixNode node) {
        return "gossamer:" + node.getId();
    }

    private static void link(JsonWriter json, MatrixNode from, MatrixNode to, MatrixCell cell) throws IOException {
        json.beginObject().name("link-id").value(uri(from) + ":" + to.getId());
        json.name("source").beginObject().name("source-node").value(uri(from)).endObject();
        json.name("destination").beginObject().name("dest-node").value(uri(to)).endObject();
        json.name(MODULE + "measurement")
                .beginObject()
                .name("state")
                .value(
                        switch (cell.getState()) {
                            case LINK_UP -> "up";
                            case LINK_DEGRADED -> "degraded";
                            case LINK_DOWN -> "down";
                            default -> "unknown";
                        });
        LinkMeasures measures = cell.getMeasures();
        if (measures.hasRttP50Seconds()) {
            json.name("round-trip-delay").value(Math.round(measures.getRttP50Seconds() * 1e6));
        }
        if (measures.hasIpdvP50Seconds()) {
            json.name("delay-variation").value(Math.round(measures.getIpdvP50Seconds() * 1e6));
        }
        if (measures.hasLossRatio() || measures.getSent() > 0) {
            double ratio = measures.hasLossRatio()
                    ? measures.getLossRatio()
                    : (double) measures.getLost() / measures.getSent();
            json.name("loss").value(String.format(Locale.ROOT, "%.3f", 100 * ratio)); // decimal64 is a JSON string
        }
        if (measures.getSent() > 0) {
            json.name("probes").value(measures.getSent());
        }
        if (cell.hasAgeSeconds()) {
            json.name("age").value(Math.max(0, Math.round(cell.getAgeSeconds())));
        }
        json.name("approximate").value(measures.getBanded()).endObject().endObject();
    }
}
