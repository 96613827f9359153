package io.gossamer.cli.read;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Words;
import io.gossamer.proto.LinkMeasures;
import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.LinksReply;
import io.gossamer.proto.LinksRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code links}: every directed link, its state and its last window. */
@TopLevel(TopLevel.Group.NETWORK)
@Command(
        name = "links",
        description = {
            "Show the state and latest values of every link.",
            "SOURCE is a direct measurement, a summary, or an approximate range from gossip (~).",
            "≈ is an estimate from network coordinates, where there is no measurement yet.",
            "Example: gossamer links --bad"
        })
public final class LinksVerb extends ReadVerb<LinksReply> {
    @Parameters(
            arity = "0..1",
            paramLabel = "NODE",
            defaultValue = "",
            description = "Only links from or to this node.")
    String node;

    @Option(names = "--bad", description = "Only links that are degraded, down or unknown.")
    boolean bad;

    @Option(names = "--from", paramLabel = "NODE", defaultValue = "", description = "Only links from this node.")
    String from;

    @Option(names = "--to", paramLabel = "NODE", defaultValue = "", description = "Only links to this node.")
    String to;

    @Option(
            names = "--detail",
            description = {
                "Per-direction details of links measured by this node or --from: longest loss burst, delay",
                "variation (PDV), jitter J (RFC 3550), one-way delay with its bound, the peer's clock, TTL, marks."
            })
    boolean detail;

    @Option(names = "--local", description = "Use only the connected node's data.")
    boolean local;

    @Override
    protected LinksReply fetch(MeshClient mesh) {
        LinksRequest request = LinksRequest.newBuilder()
                .setBadOnly(bad)
                .setFrom(from)
                .setTo(to)
                .setNode(node)
                .setLocalOnly(local)
                .setDetail(detail)
                .build();
        return mesh.ask(stub -> stub.links(request));
    }

    @Override
    protected Csv csv(LinksReply reply) {
        return Csv.of(LinkStatus.getDescriptor(), reply.getLinksList());
    }

    @Override
    protected void page(LinksReply reply, Page page) {
        if (detail) {
            LinkDetailTable.print(reply, page);
            return;
        }
        List<LinkStatus> links = new ArrayList<>(reply.getLinksList());
        links.sort(Comparator.comparing((LinkStatus link) -> Words.name(link.getFrom()))
                .thenComparing(link -> Words.name(link.getTo())));
        if (links.isEmpty()) {
            page.line(bad ? "no unhealthy links" : "no links: the mesh has one node, or no link matches the filter");
        } else {
            page.table(table(links, true), () -> table(links, false));
        }
        Words.unreached(reply.getUnreachedList(), page);
    }

    /** @param whole else without the smallest round trip and the variation, which leaves room for the reasons */
    private static Table table(List<LinkStatus> links, boolean whole) {
        Table table = new Table()
                .left("FROM", "TO", "STATE")
                .right("FOR", "LOSS", whole ? "RTT MIN" : "", whole ? "P50" : "RTT P50", "MAX", "IPDV", "AGE")
                .left("SOURCE", "WHY");
        for (LinkStatus link : links) {
            LinkMeasures m = link.getMeasures();
            table.row(
                    Cell.of(Words.name(link.getFrom())),
                    Cell.of(Words.name(link.getTo())),
                    Words.state(link.getState()),
                    Words.age(link.hasStateAgeSeconds(), link.getStateAgeSeconds()),
                    Words.loss(m),
                    whole ? Words.delay(m.hasRttMinSeconds(), m.getRttMinSeconds(), m) : Cell.of(""),
                    link.hasEstimated()
                            ? Words.estimate(link.getEstimated())
                            : Words.delay(m.hasRttP50Seconds(), m.getRttP50Seconds(), m),
                    Words.delay(m.hasRttMaxSeconds(), m.getRttMaxSeconds(), m),
                    whole ? Words.delay(m.hasIpdvP50Seconds(), m.getIpdvP50Seconds(), m) : Cell.of(""),
                    Words.age(link.hasAgeSeconds(), link.getAgeSeconds()),
                    Words.tier(link.getTier()),
                    Cell.of(why(link), Tone.WARN));
        }
        return table;
    }

    private static String why(LinkStatus link) {
        List<String> reasons = new ArrayList<>();
        reasons.add(link.getReason());
        reasons.add(link.getMeasures().getSelfImpaired() ? "the measuring node was overloaded" : "");
        reasons.add(LinkDetailTable.remarks(link.getMeasures()));
        return reasons.stream().filter(reason -> !reason.isEmpty()).collect(Collectors.joining("; "));
    }
}
