package io.gossamer.cli.read;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.proto.PathEnd;
import io.gossamer.proto.PathHop;
import io.gossamer.proto.PathReply;
import io.gossamer.proto.PathRequest;
import io.gossamer.proto.TracedPath;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code path}: which routers the packets of one link pass, and behind which of them they are lost. */
@TopLevel(TopLevel.Group.NETWORK)
@Command(
        name = "path",
        description = {
            "Trace the route between two nodes. Uses the same source port as FROM's probes.",
            "A silent hop is not a fault if a later hop responds.",
            "Example: gossamer path n1 n2"
        })
public final class PathVerb extends ReadVerb<PathReply> {
    private static final long LOOK_MILLIS = 200;
    private static final long TRACE_MILLIS_MAX = 70_000;

    /** The node traces by itself now and then, which takes a second where all answer. */
    private static final long BUSY_MILLIS_MAX = 15_000;

    @Parameters(index = "0", paramLabel = "FROM", description = "Source node: name or id prefix.")
    String from;

    @Parameters(index = "1", paramLabel = "TO", description = "Destination node.")
    String to;

    @Option(names = "--last", description = "Show the last trace instead of running a new one.")
    boolean last;

    @Option(
            names = "--flow",
            paramLabel = "N",
            defaultValue = "0",
            description =
                    "Which of the eight probe source ports to use, 0 to 7; ECMP may route them differently (default: 0).")
    int flow;

    @Option(
            names = "--probes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Packets per hop, 1 to 30; more detect lower loss rates (default: 3).")
    int probes;

    @Override
    protected PathReply fetch(MeshClient mesh) {
        if (flow < 0 || flow > 7 || probes < 1 || probes > 30) {
            throw new CommandException(ExitCode.USAGE, "--flow must be 0 to 7 and --probes 1 to 30");
        }
        PathReply reply = ask(mesh, !last);
        for (long tries = BUSY_MILLIS_MAX / LOOK_MILLIS; !last && reply.getBusy() && tries > 0; tries--) {
            pause();
            reply = ask(mesh, true);
        }
        long left = TRACE_MILLIS_MAX / LOOK_MILLIS;
        while (!last && reply.getTracing() && left-- > 0) {
            pause();
            reply = ask(mesh, false);
        }
        return reply;
    }

    private PathReply ask(MeshClient mesh, boolean trace) {
        PathRequest request = PathRequest.newBuilder()
                .setFrom(from)
                .setTo(to)
                .setTrace(trace)
                .setFlow(flow)
                .setProbes(probes)
                .build();
        return mesh.ask(stub -> stub.path(request));
    }

    private static void pause() {
        try {
            Thread.sleep(LOOK_MILLIS);
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    protected Csv csv(PathReply reply) {
        return Csv.of(PathHop.getDescriptor(), reply.getLatest().getHopsList());
    }

    @Override
    protected ExitCode verdict(PathReply reply) {
        boolean isReached = !reply.hasLatest() || reply.getLatest().getEnd() == PathEnd.PATH_REACHED;
        return reply.getUnreachedCount() > 0 || !isReached ? ExitCode.TIMED_OUT : ExitCode.OK;
    }

    @Override
    protected void page(PathReply reply, Page page) {
        String link = Words.name(reply.getFrom()) + " → " + Words.name(reply.getTo());
        if (reply.getUnreachedCount() > 0) {
            page.line("the path " + link + " is unknown: only " + Words.name(reply.getFrom())
                    + " can trace it, and it is unreachable");
            Words.unreached(reply.getUnreachedList(), page);
            return;
        }
        if (!reply.getRefused().isEmpty()) {
            page.line(Tone.WARN, "not traced now: " + reply.getRefused());
        }
        if (!reply.hasLatest()) {
            page.line("no path " + link + " is known yet");
            return;
        }
        TracedPath latest = reply.getLatest();
        page.line(link + " from port " + latest.getSourcePort() + ", " + age(latest));
        page.table(hops(latest));
        page.line(outcome(reply).tone(), outcome(reply).text());
        if (reply.hasChange()) {
            page.line(
                    Tone.WARN,
                    "hop " + reply.getChange().getTtl() + " was "
                            + reply.getChange().getBefore() + " on the last good path (" + age(reply.getGood()) + ")");
        }
    }

    private static String age(TracedPath path) {
        return path.getAgeSeconds() < 2 ? "just now" : Units.age(path.getAgeSeconds()) + " ago";
    }

    private static Table hops(TracedPath path) {
        Table table = new Table()
                .right("HOP")
                .left("ADDRESS")
                .right("ANSWERED", "RTT")
                .left("");
        for (PathHop hop : path.getHopsList()) {
            table.row(
                    Cell.of(String.valueOf(hop.getTtl())),
                    hop.getFromCount() == 0 ? Cell.faint("silent") : Cell.of(String.join(", ", hop.getFromList())),
                    Cell.of(hop.getAnswered() + "/" + hop.getSent()),
                    hop.hasRttSeconds() ? Cell.of(Units.delay(hop.getRttSeconds())) : Cell.faint("–"),
                    Cell.of(hop.getTarget() ? "target" : ""));
        }
        return table;
    }

    private record Outcome(Tone tone, String text) {}

    private static Outcome outcome(PathReply reply) {
        TracedPath path = reply.getLatest();
        if (!reply.getSuspect().isEmpty()) {
            return new Outcome(Tone.BAD, "loss begins " + reply.getSuspect());
        }
        if (path.getEnd() == PathEnd.PATH_REACHED) {
            return new Outcome(Tone.FAINT, "no loss along the path");
        }
        return new Outcome(Tone.BAD, path.getEnd() == PathEnd.PATH_REFUSED ? refusal(reply) : "no answer");
    }

    /** A target whose daemon is gone refuses with the same right as a router without a route. */
    private static String refusal(PathReply reply) {
        TracedPath path = reply.getLatest();
        PathHop last = path.getHopsCount() == 0 ? PathHop.getDefaultInstance() : path.getHops(path.getHopsCount() - 1);
        if (last.getTarget()) {
            return Words.name(reply.getTo()) + "'s host answers, but no daemon listens there";
        }
        return (last.getFromCount() == 0 ? "the last hop" : String.join(", ", last.getFromList()))
                + " rejects the packets: no route, or a firewall";
    }
}
