package io.gossamer.cli.analysis;

import com.google.protobuf.Timestamp;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.proto.AnalysisGrpc;
import io.gossamer.proto.BriefingReply;
import io.gossamer.proto.BriefingRequest;
import io.gossamer.proto.BriefingsGrpc;
import io.gossamer.proto.DiagnoseReply;
import io.gossamer.proto.DiagnoseRequest;
import io.gossamer.proto.DiagnosisGrpc;
import io.gossamer.proto.LevelChange;
import io.gossamer.proto.LikelyCause;
import io.gossamer.proto.RankedSuspect;
import io.gossamer.proto.RootCauseReply;
import io.gossamer.proto.RootCauseRequest;
import io.gossamer.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code diagnose}: what changed, when, and the likely cause. */
@TopLevel(TopLevel.Group.NETWORK)
@Command(
        name = "diagnose",
        preprocessor = DiagnoseCommand.TimeOrAddress.class,
        description = {
            "Rank the likely causes of a fault, across services, hosts and the network.",
            "Covers the last 5 minutes by default, and then lists what differs from the usual in the last minute.",
            "",
            "Examples:",
            "  gossamer diagnose",
            "  gossamer diagnose --service checkout --since 3h --until 2h",
            "  gossamer diagnose n1 n4 --at 2h",
            ""
        })
public final class DiagnoseCommand extends ReadVerb<DiagnoseReply> {
    private static final int CHANGES_SHOWN = 30;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NODE",
            description = "Only findings about this node or target.")
    String node = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "PEER", description = "Only findings about this pair.")
    String peer = "";

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "A past time: " + Times.EXAMPLES + ". --until and --at TIME mean the same.")
    String time = "";

    @Option(
            names = "--localiser",
            paramLabel = "NAME",
            description = "statistical or neural (default: the daemon's setting).")
    String localiser = "";

    @Option(names = "--service", paramLabel = "NAME", description = "Only causes within this service's requests.")
    String service = "";

    @Option(names = "--why", description = "Show the path to each cause, the runner-up and what could not be seen.")
    boolean why;

    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(
            names = "--baseline-since",
            paramLabel = "TIME",
            description = "Start of the healthy time to compare with (default: the time before the range).")
    String baselineSince = "";

    @Option(names = "--baseline-until", paramLabel = "TIME", description = "End of that time.")
    String baselineUntil = "";

    /** Every command takes {@code --at HOST}. Here a value that reads as a time selects the time instead. */
    static final class TimeOrAddress implements IParameterPreprocessor {
        private static final Pattern TIME = Pattern.compile(
                "(?i)now|today|yesterday|.* .*|@.*|\\d{9,}|\\d{4}-\\d\\d-.*|\\d{1,2}(:\\d\\d){1,2}|(now)?-?([\\d.]+(ms|s|m|h|d|w))+");

        @Override
        public boolean preprocess(Stack<String> args, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
            // The stack holds the arguments in reverse.
            for (int i = 0; i < args.size(); i++) {
                String word = args.get(i);
                String value = word.startsWith("--at=")
                        ? word.substring("--at=".length())
                        : word.equals("--at") && i > 0 ? args.get(i - 1) : "";
                if (TIME.matcher(value).matches()) {
                    args.set(i, word.replaceFirst("--at", "--time"));
                }
            }
            return false;
        }
    }

    @Override
    protected DiagnoseReply fetch(MeshClient mesh) {
        DiagnoseRequest.Builder request =
                DiagnoseRequest.newBuilder().setNode(node).setPeer(peer).setLocaliser(localiser);
        if (!time.isEmpty() && range.hasUntil()) {
            throw new CommandException(ExitCode.USAGE, "--time and --until mean the same; give only one");
        }
        boolean aboutServices = range.hasSince() || !(service + baselineSince + baselineUntil).isEmpty();
        if (aboutServices && !node.isEmpty()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "NODE selects network findings; it cannot be combined with a service, range or baseline");
        }
        RootCauseRequest.Builder causes = RootCauseRequest.newBuilder().setService(service);
        Instant now = terminal().now().get();
        range.apply(terminal(), causes::setStart, causes::setEnd);
        parse("--time", time, now).ifPresent(causes::setEnd);
        parse("--baseline-since", baselineSince, now).ifPresent(causes::setBaselineStart);
        parse("--baseline-until", baselineUntil, now).ifPresent(causes::setBaselineEnd);
        // Imported data may end in the future; probes do not.
        if (causes.hasEnd()
                && (!range.hasSince() || Units.instant(causes.getEnd()).isBefore(now))) {
            request.setAt(causes.getEnd());
        }
        DiagnoseReply.Builder reply =
                mesh
                        .call(AnalysisGrpc.getDiagnoseMethod(), request.build(), atLeast(Duration.ofSeconds(25)))
                        .toBuilder();
        if (node.isEmpty()) {
            try {
                reply.setRootCause(
                        mesh.call(DiagnosisGrpc.getRootCauseMethod(), causes.build(), atLeast(Duration.ofSeconds(60))));
            } catch (CommandException failed) {
                if (aboutServices) {
                    throw failed;
                }
                // An older or busy daemon still reports on the network.
                reply.getRootCauseBuilder().setSummary("Services were not examined: " + failed.getMessage());
            }
        }
        if (node.isEmpty() && service.isEmpty()) {
            addBriefing(mesh, causes.build(), reply);
        }
        return reply.build();
    }

    private void addBriefing(MeshClient mesh, RootCauseRequest times, DiagnoseReply.Builder reply) {
        BriefingRequest.Builder request = BriefingRequest.newBuilder()
                .setStart(times.getStart())
                .setEnd(times.getEnd())
                .setSnapshot(why);
        if (times.hasBaselineStart()) {
            request.setBaselineStart(times.getBaselineStart());
        }
        if (times.hasBaselineEnd()) {
            request.setBaselineEnd(times.getBaselineEnd());
        }
        try {
            reply.setBriefing(
                    mesh.call(BriefingsGrpc.getBriefingMethod(), request.build(), atLeast(Duration.ofSeconds(25))));
        } catch (CommandException failed) {
            if (failed.code() == ExitCode.USAGE && !(baselineSince + baselineUntil).isEmpty()) {
                throw failed;
            }
            reply.getBriefingBuilder().addUnseen(String.valueOf(failed.getMessage()));
        }
    }

    private static Optional<Timestamp> parse(String option, String text, Instant now) {
        return text.isEmpty() || text.equalsIgnoreCase("now")
                ? Optional.empty()
                : Optional.of(RangeOptions.timestamp(option, text, now));
    }

    @Override
    protected Csv csv(DiagnoseReply reply) {
        return Csv.of(LevelChange.getDescriptor(), reply.getChangesList());
    }

    @Override
    protected void page(DiagnoseReply reply, Page page) {
        printCauses(reply, page);
        BriefingReply briefing = reply.getBriefing();
        if (hasBriefing(reply)) {
            BriefingPrinter.print(briefing, page.blank());
        } else if (!briefing.hasEnd()) {
            briefing.getUnseenList().forEach(why -> page.line("There is no briefing: " + why));
        }
    }

    private static boolean hasBriefing(DiagnoseReply reply) {
        return reply.getBriefing().hasUsualEnd() || reply.getBriefing().getLinesCount() > 0;
    }

    private void printCauses(DiagnoseReply reply, Page page) {
        RootCauseReply causes = reply.getRootCause();
        boolean withoutTracing =
                causes.hasStart() && !causes.hasBaselineStart() && causes.getTraces() + causes.getSuspectsCount() == 0;
        if (reply.hasRootCause() && !(withoutTracing && service.isEmpty() && !range.hasSince())) {
            SuspectPrinter.print(causes, why, page);
        }
        if (!service.isEmpty()) {
            // A service that crashed has an alert, but may have no requests in which to find a cause.
            Pattern named = Pattern.compile("(?<![\\w/.-])" + Pattern.quote(service) + "(?![\\w/-])");
            reply.getAlertsList().stream()
                    .filter(named.asPredicate())
                    .forEach(alert -> page.line(Style.Tone.WARN, "Alert " + alert));
            return;
        }
        reply.getCausesList().forEach(cause -> printCause(cause, page));
        reply.getAlertsList().forEach(alert -> page.line(Style.Tone.WARN, "Alert " + alert));
        if (reply.getSeries() == 0) {
            page.line(
                    causes.getTraces() + causes.getSuspectsCount() > 0 || hasBriefing(reply)
                            ? "There are no probe measurements for that time."
                            : "No measurements for that time and selection.");
        } else if (reply.getCausesCount() == 0) {
            page.line("No partial loss, latency or jitter fault found on " + reply.getSeries() + " links and targets.");
        }
        if (reply.getSeriesLearning() > 0) {
            page.line(reply.getSeriesLearning() + " of " + reply.getSeries() + " are still learning their baseline.");
        }
        if (reply.getUnansweredCount() > 0) {
            page.line(Style.Tone.WARN, "Incomplete: no answer from " + String.join(", ", reply.getUnansweredList()));
        }
        if (reply.getChangesCount() > 0) {
            int skipped = Math.max(0, reply.getChangesCount() - CHANGES_SHOWN);
            Table table = new Table().left("ONSET", "LINK", "CHANGE");
            reply.getChangesList().stream()
                    .skip(skipped)
                    .forEach(change -> table.row(
                            Cell.of(Units.time(Units.instant(change.getOnset()), page.now())),
                            Cell.of(change.getFrom() + " → " + change.getTo()),
                            Cell.of(change.getText())));
            page.blank().table(table);
            if (skipped > 0) {
                page.line((skipped + reply.getChangesOmitted())
                        + " earlier changes are not shown; name a node or use -o json.");
            }
        }
    }

    private static void printCause(LikelyCause cause, Page page) {
        page.line(
                Style.Tone.HEAD,
                cause.getSummary()
                        + (cause.hasOnset()
                                ? "; began " + Units.time(Units.instant(cause.getOnset()), page.now())
                                : ""));
        Table table = new Table().left("SUSPECT").right("WEIGHT").left("EVIDENCE");
        for (RankedSuspect suspect : cause.getSuspectsList()) {
            String alike = suspect.getIndistinguishableCount() == 0
                    ? ""
                    : "; cannot be told apart from " + String.join(", ", suspect.getIndistinguishableList());
            table.row(
                    Cell.of(suspect.getComponent()),
                    Cell.of(Math.round(100 * suspect.getWeight()) + "%"),
                    Cell.of(suspect.getEvidence() + alike));
        }
        page.table(table).blank();
    }
}
