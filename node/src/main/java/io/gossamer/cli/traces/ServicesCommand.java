package io.gossamer.cli.traces;

import com.google.protobuf.Message;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.proto.LinkImpactReply;
import io.gossamer.proto.LinkImpactRequest;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
            "Example: gossamer services checkout --since 15m"
        })
public final class ServicesCommand extends QueryCommand<Message> {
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

    @Override
    protected Message fetch(MeshClient mesh) {
        if (!link.isEmpty()) {
            if (link.size() > 2 || dependencies || !service.isEmpty()) {
                throw new CommandException(
                        ExitCode.USAGE,
                        "--link takes one or two nodes, and cannot be combined with a service or --dependencies");
            }
            LinkImpactRequest.Builder request =
                    LinkImpactRequest.newBuilder().setFrom(link.get(0)).setTo(link.get(link.size() - 1));
            range.apply(terminal(), request::setStart, request::setEnd);
            return query(mesh, TraceQueryGrpc.getLinkImpactMethod(), request.build(), LinkImpactReply::getCoverage);
        }
        ServiceStatsRequest.Builder request = ServiceStatsRequest.newBuilder().setService(service);
        range.apply(terminal(), request::setStart, request::setEnd);
        return dependencies
                ? query(
                        mesh,
                        TraceQueryGrpc.getServiceDependenciesMethod(),
                        request.build(),
                        ServiceDependenciesReply::getCoverage)
                : query(mesh, TraceQueryGrpc.getServiceStatsMethod(), request.build(), ServiceStatsReply::getCoverage);
    }

    @Override
    protected Csv csv(Message reply) {
        return reply instanceof ServiceStatsReply stats
                ? Csv.of(RequestStats.getDescriptor(), rows(stats))
                : Csv.of(reply);
    }

    @Override
    protected void page(Message reply, Page page) {
        Table table = reply instanceof ServiceStatsReply stats
                ? table(stats)
                : reply instanceof LinkImpactReply impact ? table(impact) : table((ServiceDependenciesReply) reply);
        print(page, table, "No matching requests in this time range. Use --since to look further back.", "");
    }

    private List<RequestStats> rows(ServiceStatsReply reply) {
        return service.isEmpty() ? reply.getServicesList() : reply.getOperationsList();
    }

    private Table table(ServiceStatsReply reply) {
        Table table = new Table()
                .left(service.isEmpty() ? "SERVICE" : "OPERATION")
                .right("COUNT", "PER MIN", "ERRORS", "P50", "P95", "P99", "MAX")
                .left("HOSTS");
        for (RequestStats row : rows(reply)) {
            table.row(
                    Cell.of(service.isEmpty() ? row.getService() : Escape.truncate(row.getOperation(), 60)),
                    number(row.getCount()),
                    Cell.of(String.format(Locale.ROOT, "%.1f", 60 * row.getPerSecond())),
                    errorRate(row.getErrors(), row.getCount()),
                    delay(row.getP50Seconds()),
                    delay(row.getP95Seconds()),
                    delay(row.getP99Seconds()),
                    delay(row.getMaxSeconds()),
                    Cell.of(
                            row.getNodesCount() > 4
                                    ? row.getNodesCount() + " hosts"
                                    : String.join(" ", row.getNodesList())));
        }
        return table;
    }

    private static Table table(ServiceDependenciesReply reply) {
        Table table = new Table().left("CALLER", "CALLEE").right("CALLS", "ERRORS", "P50", "P95");
        for (ServiceDependency edge : reply.getDependenciesList()) {
            table.row(
                    Cell.of(edge.getCaller()),
                    Cell.of(edge.getCallee()),
                    number(edge.getCalls()),
                    errorRate(edge.getErrors(), edge.getCalls()),
                    delay(edge.getP50Seconds()),
                    delay(edge.getP95Seconds()));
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
