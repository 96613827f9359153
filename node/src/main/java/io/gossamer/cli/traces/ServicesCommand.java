package io.gossamer.cli.traces;

import com.google.protobuf.Message;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.proto.CallSample;
import io.gossamer.proto.HostWatchGrpc;
import io.gossamer.proto.LinkImpactReply;
import io.gossamer.proto.LinkImpactRequest;
import io.gossamer.proto.Program;
import io.gossamer.proto.ProgramsReply;
import io.gossamer.proto.ProgramsRequest;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceFilterValues;
import io.gossamer.proto.ServiceMapNode;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code services}: request statistics, dependencies, and the calls over each link. */
@TopLevel(TopLevel.Group.TRACING)
@Command(
        name = "services",
        description = {
            "Show rate, errors and latency per service, or per operation of one service.",
            "Covers the last hour by default.",
            "Example: gossamer services checkout --since 15m"
        })
public final class ServicesCommand extends QueryCommand<Message> {
    private static final Duration HINT_TIMEOUT = Duration.ofSeconds(2);

    @Parameters(index = "0", arity = "0..1", paramLabel = "SERVICE", description = "Show this service's operations.")
    String service = "";

    @Mixin
    RangeOptions range = new RangeOptions();

    @Option(names = "--dependencies", description = "Show which service calls which.")
    boolean dependencies;

    @Option(
            names = "--link",
            paramLabel = "NODE",
            split = ",",
            description = "Show the calls between two nodes, or to and from one.")
    List<String> link = new ArrayList<>();

    @Option(names = "--environment", paramLabel = "NAME", description = "Only this deployment environment.")
    String environment = "";

    @Option(names = "--namespace", paramLabel = "NAME", description = "Only this service or Kubernetes namespace.")
    String namespace = "";

    @Option(names = "--service-version", paramLabel = "VERSION", description = "Only this service version.")
    String version = "";

    @Option(names = "--zone", paramLabel = "NAME", description = "Only this availability zone.")
    String zone = "";

    /** The check asks every node, so {@code --watch} does not repeat it. */
    private boolean logsChecked;

    private boolean isFiltered() {
        return !(environment + namespace + version + zone).isEmpty();
    }

    @Override
    protected Message fetch(MeshClient mesh) {
        if (!link.isEmpty()) {
            if (link.size() > 2 || dependencies || !service.isEmpty() || isFiltered()) {
                throw new CommandException(
                        ExitCode.USAGE,
                        "--link takes one or two nodes, and cannot be combined with a service, a filter or --dependencies");
            }
            LinkImpactRequest.Builder request =
                    LinkImpactRequest.newBuilder().setFrom(link.get(0)).setTo(link.get(link.size() - 1));
            range.applyToTelemetry(terminal(), request::setStart, request::setEnd);
            LinkImpactReply reply =
                    query(mesh, TraceQueryGrpc.getLinkImpactMethod(), request.build(), LinkImpactReply::getCoverage);
            noteEstimate(reply.getEstimate());
            return reply;
        }
        ServiceStatsRequest.Builder request = ServiceStatsRequest.newBuilder()
                .setService(service)
                .setEnvironment(environment)
                .setNamespace(namespace)
                .setVersion(version)
                .setZone(zone);
        range.applyToTelemetry(terminal(), request::setStart, request::setEnd);
        if (dependencies) {
            ServiceDependenciesReply reply = query(
                    mesh,
                    TraceQueryGrpc.getServiceDependenciesMethod(),
                    request.build(),
                    ServiceDependenciesReply::getCoverage);

            noteEstimate(reply.getEstimate());
            return reply;
        }
        ServiceStatsReply reply =
                query(mesh, TraceQueryGrpc.getServiceStatsMethod(), request.build(), ServiceStatsReply::getCoverage);

        if (service.isEmpty() && printsTable() && !logsChecked) {
            logsChecked = true;
            noteUnreadableLogs(mesh);
        }
        return reply;
    }

    private void noteUnreadableLogs(MeshClient mesh) {
        ProgramsReply programs;
        try {
            programs = mesh.call(HostWatchGrpc.getProgramsMethod(), ProgramsRequest.getDefaultInstance(), HINT_TIMEOUT);
        } catch (CommandException slowOrOlderDaemon) {
            return;
        }
        String names = programs.getHostsList().stream()
                .flatMap(host -> host.getProgramsList().stream())
                .filter(program ->
                        program.getService().isEmpty() && !program.getType().matches("database|cache|queue"))
                .filter(program -> program.getBlindSpotsList().stream()
                        .anyMatch(spot -> spot.getKind().equals("unreadable")))
                .map(Program::getName)
                .distinct()
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            warn("sites may be unwatched, because logs of " + Escape.truncate(names, 100)
                    + " cannot be read; see `gossamer programs`");
        }
    }

    private void noteEstimate(CallSample sample) {
        if (sample.getOneIn() > 0) {
            terminal()
                    .err()
                    .println("gossamer: estimated from "
                            + (sample.getOneIn() == 1
                                    ? "a sample of the span links"
                                    : "1 in " + sample.getOneIn() + " traces")
                            + "; a shorter range gives exact counts");
        }
    }

    @Override
    protected Csv csv(Message reply) {
        if (!(reply instanceof ServiceStatsReply stats)) {
            return Csv.of(reply);
        }
        Csv csv = Csv.of(RequestStats.getDescriptor(), rows(stats));
        return rows(stats).stream().anyMatch(RequestStats::hasMeasuredBy)
                ? csv
                : csv.without("measuredBy", "outside", "accuracy");
    }

    @Override
    protected void page(Message reply, Page page) {
        Table table = reply instanceof ServiceStatsReply stats
                ? table(stats)
                : reply instanceof LinkImpactReply impact ? table(impact) : table((ServiceDependenciesReply) reply);
        print(
                page,
                table,
                nothing(
                        "No matching requests in this time range. Check the names, or use --since to look further back."),
                "");
        if (reply instanceof ServiceStatsReply stats) {
            CallsCommand.explainMarks(rows(stats).stream().map(RequestStats::getAccuracy), page);
            stats.getUnavailableList().forEach(node -> page.line(Tone.BAD, Escape.line(describe(node))));
            suggest(table, stats.getFilterValues(), page);
        } else if (reply instanceof ServiceDependenciesReply map) {
            CallsCommand.explainMarks(map.getDependenciesList().stream().map(ServiceDependency::getAccuracy), page);
            suggest(table, map.getFilterValues(), page);
        }
    }

    private static String describe(ServiceMapNode node) {
        String hosts = String.join(", ", node.getDownNodesList());
        return switch (node.getState()) {
            case "down" -> node.getName() + " is down: it ran on " + hosts;
            case "degraded" -> node.getName() + " is degraded: it also ran on " + hosts;
            default -> node.getName() + " is not fully counted: no answer from " + hosts;
        };
    }

    /** After a filter that matched nothing, lists the values that it could have. */
    private void suggest(Table table, ServiceFilterValues values, Page page) {
        if (table.isEmpty()) {
            suggest("Environments", environment, values.getEnvironmentsList(), page);
            suggest("Namespaces", namespace, values.getNamespacesList(), page);
            suggest("Versions", version, values.getVersionsList(), page);
            suggest("Zones", zone, values.getZonesList(), page);
        }
    }

    private static void suggest(String what, String wanted, List<String> values, Page page) {
        if (!wanted.isEmpty() && !values.contains(wanted)) {
            page.line(what + " in this range: " + (values.isEmpty() ? "none" : Escape.line(String.join(", ", values))));
        }
    }

    private List<RequestStats> rows(ServiceStatsReply reply) {
        return service.isEmpty() ? reply.getServicesList() : reply.getOperationsList();
    }

    private Table table(ServiceStatsReply reply) {
        Table table = new Table()
                .left(service.isEmpty() ? "SERVICE" : "OPERATION")
                .right("COUNT", "PER MIN", "ERRORS", "P50", "P95", "P99", "MAX")
                .left("SOURCE", "HOSTS");
        for (RequestStats row : rows(reply)) {
            table.row(
                    Cell.of(service.isEmpty() ? row.getService() : Escape.truncate(row.getOperation(), 60)),
                    Cell.of(CallsCommand.mark(row.getAccuracy()) + row.getCount()),
                    Cell.of(CallsCommand.mark(row.getAccuracy())
                            + String.format(Locale.ROOT, "%.1f", 60 * row.getPerSecond())),
                    errorRate(row.getErrors(), row.getCount()),
                    row.getUntimed() ? Cell.unknown() : delay(row.getP50Seconds()),
                    row.getUntimed() ? Cell.unknown() : delay(row.getP95Seconds()),
                    row.getUntimed() ? Cell.unknown() : delay(row.getP99Seconds()),
                    row.getUntimed() ? Cell.unknown() : delay(row.getMaxSeconds()),
                    Cell.of(row.getMeasuredBy()),
                    row.getOutside()
                            ? Cell.faint("outside")
                            : Cell.of(
                                    row.getNodesCount() > 4
                                            ? row.getNodesCount() + " hosts"
                                            : String.join(" ", row.getNodesList())));
        }
        return table;
    }

    private static Table table(ServiceDependenciesReply reply) {
        Table table = new Table()
                .left("CALLER", "CALLEE")
                .right("CALLS", "ERRORS", "P50", "P95", "PER SEC")
                .left("SOURCE");
        Map<String, Cell> names = new HashMap<>();
        for (ServiceMapNode node : reply.getNodesList()) {
            if (!node.getProgram().isEmpty()) {
                String where = node.getProgram() + " on " + String.join(", ", node.getNodesList());
                String text = where.equals(node.getName()) ? where : node.getName() + " (" + where + ")";
                names.put(node.getName(), node.getProblem().isEmpty() ? Cell.of(text) : Cell.of(text, Tone.BAD));
            } else if (!node.getState().equals("up") && !node.getType().matches("clients|host")) {
                names.put(
                        node.getName(),
                        node.getState().isEmpty()
                                ? Cell.of(node.getName() + " (" + node.getType() + ")")
                                : Cell.of(node.getName() + " (" + node.getState() + ")", Tone.BAD));
            }
        }
        for (ServiceDependency edge : reply.getDependenciesList()) {
            Cell caller = names.getOrDefault(edge.getCaller(), Cell.of(edge.getCaller()));
            Cell callee = names.getOrDefault(edge.getCallee(), Cell.of(edge.getCallee()));
            Cell unknown = Cell.of("-", Tone.FAINT);
            if (edge.getLastKnown() || (edge.hasConnections() && !edge.hasMeasuredBy())) {
                Cell calls = edge.hasConnections() ? Cell.of("sockets only", Tone.FAINT) : unknown;
                table.row(caller, callee, calls, unknown, unknown, unknown, unknown, Cell.of(""));
                continue;
            }
            String mark = CallsCommand.mark(edge.getAccuracy());
            table.row(
                    caller,
                    callee,
                    mark.isEmpty() ? number(edge.getCalls()) : Cell.of(mark + edge.getCalls()),
                    edge.getCalls() == 0 ? unknown : errorRate(edge.getErrors(), edge.getCalls()),
                    edge.getUntimed() ? unknown : delay(edge.getP50Seconds()),
                    edge.getUntimed() ? unknown : delay(edge.getP95Seconds()),
                    edge.hasPerSecond() ? Cell.of(mark + CallsCommand.rate(edge.getPerSecond())) : unknown,
                    Cell.of(edge.getMeasuredBy()));
        }
        return table;
    }

    private static Table table(LinkImpactReply reply) {
        Table table = new Table()
                .left("CALL", "LINK")
                .right("CALLS", "ERRORS", "TRANSIT P50", "MAX")
                .left("EXAMPLES");
        for (LinkImpactReply.Calls row : reply.getCallsList()) {
            table.row(
                    Cell.of(row.getCaller() + " → " + row.getCallee()),
                    Cell.of(row.getFrom() + " → " + row.getTo()),
                    number(row.getCalls()),
                    errorRate(row.getErrors(), row.getCalls()),
                    delay(row.getTransitP50Seconds()),
                    delay(row.getTransitMaxSeconds()),
                    Cell.of(String.join(" ", row.getExampleTraceIdsList())));
        }
        return table;
    }
}
