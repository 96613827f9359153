package io.gossamer.cli.targets;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.proto.AddTargetReply;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.TargetStatus;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code target add}. */
@Command(
        name = "add",
        abbreviateSynopsis = true,
        sortOptions = false,
        description = {
            "Probe a service from several nodes and alert when it fails.",
            "  https://HOST/PATH  http://…    HTTP request",
            "  tcp://HOST:PORT                TCP connection",
            "  tls://HOST:PORT                TLS handshake and certificate expiry",
            "  dns://SERVER/NAME?type=AAAA    DNS query",
            "  icmp://HOST                    ping",
            "  grpc://HOST:PORT/SERVICE       gRPC health check; grpcs:// uses TLS",
            "Example: gossamer target add https://example.org --from zone=edge --every 10s"
        })
public final class TargetAddVerb extends ChangeVerb<AddTargetReply> {
    @Parameters(paramLabel = "URL", description = "What to probe.")
    String url;

    @Option(names = "--name", paramLabel = "NAME", defaultValue = "", description = "Target name (default: the URL).")
    String name;

    @Option(
            names = "--from",
            paramLabel = "NODES",
            defaultValue = "",
            description = "all, zone=PATH, tag=KEY=VALUE, node=NAME[,NAME…], or 'N any' (default: '3 any').")
    String from;

    @Option(
            names = "--every",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Interval between probes from each node, 1s to 1h (default: 10s).")
    Duration every;

    @Option(
            names = "--label",
            paramLabel = "KEY=VALUE",
            description = "Label for its alerts, used in routes and silences; repeatable.")
    Map<String, String> labels = new TreeMap<>();

    @Option(names = "--by", paramLabel = "NAME", description = "Author of the change (default: $USER).")
    String by;

    @Mixin
    ProbeFlags probe;

    @Override
    protected AddTargetReply change(MeshClient mesh) {
        OptionRange.check("--every", every, "1s", "1h");
        AddTargetRequest request = probe.request()
                .setUrl(url)
                .setName(name)
                .setFrom(from)
                .setEverySeconds(ProbeFlags.seconds(every))
                .putAllLabels(labels)
                .setBy(author(by))
                .build();

        return mesh.ask(stub -> stub.addTarget(request));
    }

    @Override
    protected String sentence(AddTargetReply reply) {
        TargetStatus target = reply.getTarget();
        String who = target.getVantagesList().stream()
                .map(vantage -> vantage.getNode().getName())
                .limit(8)
                .collect(Collectors.joining(", "));
        String more = target.getVantagesCount() > 8 ? " and " + (target.getVantagesCount() - 8) + " more" : "";
        return "Added target " + target.getName()
                + (who.isEmpty()
                        ? ", but no live node matches " + target.getFrom() + " yet"
                        : ", probed from " + who + more + "; see `gossamer target show "
                                + Escape.shell(target.getName()) + "`");
    }
}
