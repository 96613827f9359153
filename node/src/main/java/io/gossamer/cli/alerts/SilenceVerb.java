package io.gossamer.cli.alerts;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.AddSilenceReply;
import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code alerts silence}: nobody is told of the alerts that match, for a time. */
@Command(
        name = "silence",
        description = {
            "Mute notifications for matching alerts for a time. The alerts stay visible.",
            "Example: gossamer alerts silence rule=link_loss 'from=db*' --for 2h -m \"line is being replaced\""
        })
public final class SilenceVerb extends ChangeVerb<AddSilenceReply> {
    private static final Duration MAP_LOOKBACK = Duration.ofMinutes(15);
    private static final Duration MAP_TIMEOUT = Duration.ofSeconds(3);

    @Parameters(
            arity = "1..*",
            paramLabel = "MATCHER",
            description = "LABEL=VALUE, LABEL=PREFIX*, LABEL!=VALUE, LABEL=~REGEX or LABEL!~REGEX. All must match.")
    List<String> labels = new ArrayList<>();

    @Option(
            names = "--for",
            paramLabel = "TIME",
            required = true,
            converter = DurationConverter.class,
            description = "How long, such as 30m or 2h.")
    Duration time;

    @Option(
            names = {"-m", "--comment"},
            paramLabel = "TEXT",
            defaultValue = "",
            description = "The reason for the silence.")
    String comment;

    @Option(names = "--by", paramLabel = "NAME", description = "Author (default: $USER).")
    String by;

    @Override
    protected AddSilenceReply change(MeshClient mesh) {
        OptionRange.check("--for", time, "1s", "366d");
        AddSilenceRequest request = withMatchers()
                .setForSeconds(time.toMillis() / 1e3)
                .setBy(author(by))
                .setComment(comment)
                .build();
        AddSilenceReply.Builder reply = mesh.ask(stub -> stub.addSilence(request)).toBuilder();
        dependants(mesh, Matchers.parse(labels)).ifPresent(reply::addWarnings);
        return reply.build();
    }

    /** The silence is in force by now, so a map that does not come is no error. */
    private static Optional<String> dependants(MeshClient mesh, Matchers matchers) {
        try {
            return Dependants.applyTo(matchers)
                    ? Dependants.warning(
                            matchers,
                            mesh.call(
                                    TraceQueryGrpc.getServiceDependenciesMethod(),
                                    ServiceStatsRequest.newBuilder()
                                            .setLookbackSeconds(MAP_LOOKBACK.toSeconds())
                                            .build(),
                                    MAP_TIMEOUT))
                    : Optional.empty();
        } catch (CommandException unanswered) {
            return Optional.empty();
        }
    }

    private AddSilenceRequest.Builder withMatchers() {
        try {
            Matchers matchers = Matchers.parse(labels).requireSatisfiable();
            return AddSilenceRequest.newBuilder().addAllExpressions(matchers.texts());
        } catch (IllegalArgumentException wrong) {
            throw new CommandException(ExitCode.USAGE, wrong.getMessage(), wrong);
        }
    }

    @Override
    protected String sentence(AddSilenceReply reply) {
        String matching = reply.getAlerts() == 0
                ? "no open alert matches now"
                : reply.getAlerts() == 1 ? "1 open alert matches" : reply.getAlerts() + " open alerts match";
        return "silenced for " + Units.age(time.toMillis() / 1e3) + ", " + matching + "; `gossamer alerts unsilence "
                + reply.getSilence().getId() + "` ends it" + details(reply);
    }

    /** Keeps the older columns in their positions. */
    @Override
    protected Csv csv(AddSilenceReply reply) {
        return Csv.of(reply).moveToEnd("silence.expressions");
    }

    private static String details(AddSilenceReply reply) {
        StringBuilder text = new StringBuilder();
        reply.getMatchesList().forEach(alert -> text.append("\n  alert: ").append(Escape.line(alert)));
        if (reply.getNodesCount() > 0) {
            text.append("\n  nodes: ")
                    .append(Escape.truncate(Escape.line(String.join(", ", reply.getNodesList())), 400));
        }
        reply.getWarningsList().forEach(warning -> text.append("\nwarning: ").append(Escape.line(warning)));
        return text.toString();
    }
}
