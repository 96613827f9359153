package io.gossamer.cli.history;

import com.google.protobuf.Message;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.command.ChangeVerb;
import io.gossamer.cli.command.RangeOptions;
import io.gossamer.cli.command.ReadVerb;
import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.model.Endpoint;
import io.gossamer.proto.BlindSpot;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.ForgetProgramRequest;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.HostWatchGrpc;
import io.gossamer.proto.HostsGrpc;
import io.gossamer.proto.Program;
import io.gossamer.proto.ProgramCall;
import io.gossamer.proto.ProgramListener;
import io.gossamer.proto.ProgramUsageReply;
import io.gossamer.proto.ProgramUsageRequest;
import io.gossamer.proto.ProgramsReply;
import io.gossamer.proto.ProgramsRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gossamer programs}. */
@NullMarked
@TopLevel(TopLevel.Group.HISTORY)
@Command(
        name = "programs",
        description = {
            "List each host's servers, or what its programs used in the past.",
            "An established server alerts when it crashes or stops accepting connections.",
            "QUEUE counts connections that wait to be accepted.",
            "With --since, show what programs used in that range, and which have grown.",
            "Exit code 1: a server is down or failing.",
            "",
            "Example: gossamer programs db-1 --all",
            "Example: gossamer programs db-1 --since 12h"
        },
        subcommands = ProgramsCommand.Forget.class)
public final class ProgramsCommand extends ReadVerb<Message> {
    @Parameters(arity = "0..1", paramLabel = "NODE", description = "Default: all nodes.")
    String node = "";

    @Option(names = "--all", description = "Also list a node's programs that listen on no port.")
    boolean all;

    @Option(names = "--connections", description = "Also show which program connects to which.")
    boolean connections;

    @Mixin
    RangeOptions range = new RangeOptions();

    @Override
    protected Message fetch(MeshClient mesh) {
        if (range.hasSince() || range.hasUntil()) {
            if (connections) {
                throw new CommandException(
                        ExitCode.USAGE, "--connections shows the present; leave out --since and --until");
            }
            if (all && node.isEmpty()) {
                throw new CommandException(
                        ExitCode.USAGE, "all programs are listed for one node at a time; name a node");
            }
            Instant now = terminal().now().get();
            return mesh.call(
                    HostsGrpc.getProgramUsageMethod(),
                    ProgramUsageRequest.newBuilder()
                            .setNode(node)
                            .setSince(range.since(now))
                            .setUntil(range.until(now))
                            .build(),
                    atLeast(Duration.ofSeconds(30)));
        }
        return mesh.call(
                HostWatchGrpc.getProgramsMethod(),
                ProgramsRequest.newBuilder()
                        .setNode(node)
                        .setAll(all)
                        .setConnections(connections)
                        .build());
    }

    private static List<Program> programs(ProgramsReply reply) {
        return reply.getHostsList().stream()
                .flatMap(host -> host.getProgramsList().stream())
                .toList();
    }

    @Override
    protected Csv csv(Message reply) {
        return reply instanceof ProgramsReply present
                ? Csv.of(Program.getDescriptor(), programs(present))
                : ProgramUsagePage.csv((ProgramUsageReply) reply);
    }

    @Override
    protected ExitCode verdict(Message reply) {
        return reply instanceof ProgramsReply present
                        && programs(present).stream()
                                .anyMatch(program -> !program.getProblem().isEmpty())
                ? ExitCode.NO
                : ExitCode.OK;
    }

    @Override
    protected void page(Message reply, Page page) {
        if (reply instanceof ProgramsReply present) {
            printPresent(present, page);
        } else {
            ProgramUsagePage.print((ProgramUsageReply) reply, page);
        }
    }

    private void printPresent(ProgramsReply reply, Page page) {
        Table table = new Table()
                .left("NODE", "PROGRAM", "STATE", "PORTS")
                .right("UP", "CPU", "MEMORY", "FILES", "CLIENTS", "QUEUE", "RESTARTS");
        for (Program program : programs(reply)) {
            boolean listens = program.hasStarted()
                    ? program.getListenersCount() > 0
                    : program.getCommand().isEmpty() && program.getListenersCount() > 0;
            table.row(Stream.of(
                            program.getNode(),
                            program.getName()
                                    + (program.getContainer().isEmpty()
                                            ? ""
                                            : " ("
                                                    + (program.getPod().isEmpty()
                                                            ? program.getContainer()
                                                            : (program.getName().contains("/")
                                                                            ? ""
                                                                            : program.getNamespace() + "/")
                                                                    + program.getPod())
                                                    + ")"),
                            program.getState().replace('_', ' ')
                                    + (program.getWatch().isEmpty() ? "" : ", " + program.getWatch()),
                            program.getListenersCount() == 0
                                    ? "-"
                                    : program.getListenersList().stream()
                                            .map(each -> each.getPort() == 0
                                                    ? each.getAddress()
                                                    : String.valueOf(each.getPort()))
                                            .distinct()
                                            .collect(Collectors.joining(",")),
                            program.hasStarted() ? Units.age(Units.instant(program.getStarted()), page.now()) : "-",
                            program.hasCpuCores() ? Math.round(program.getCpuCores() * 100) + "%" : "-",
                            program.hasMemoryBytes() ? Units.bytes((double) program.getMemoryBytes()) : "-",
                            program.hasDescriptors()
                                    ? program.getDescriptors() + "/" + program.getDescriptorsLimit()
                                    : "-",
                            listens ? String.valueOf(program.getConnections()) : "-",
                            listens
                                    ? String.valueOf(program.getListenersList().stream()
                                            .mapToInt(ProgramListener::getQueued)
                                            .sum())
                                    : "-",
                            String.valueOf(program.getRestarts()))
                    .map(Cell::of)
                    .toArray(Cell[]::new));
        }
        if (table.isEmpty()) {
            page.line("No servers were found.");
        } else {
            page.table(table);
        }
        programs(reply).stream()
                .filter(program -> !program.getProblem().isEmpty())
                .forEach(program -> page.line(program.getProblem() + "."));
        printBlindSpots(reply, page);
        if (connections) {
            printConnections(reply, page);
        }
        printNotes(reply, page);
        Words.unreached(reply.getUnreachedList(), page);
    }

    private static void printNotes(ProgramsReply reply, Page page) {
        Map<String, Set<String>> hostsByNote = new LinkedHashMap<>();
        for (HostPrograms host : reply.getHostsList()) {
            for (String note : host.getNotesList()) {
                hostsByNote.computeIfAbsent(note, key -> new TreeSet<>()).add(host.getNode());
            }
        }
        hostsByNote.forEach((note, nodes) -> page.line(String.join(", ", nodes) + ": " + note));
    }

    /** Hosts that are set up alike share a line. */
    private static void printBlindSpots(ProgramsReply reply, Page page) {
        Map<Map.Entry<String, BlindSpot>, Set<String>> hosts = new LinkedHashMap<>();
        for (Program program : programs(reply)) {
            program.getBlindSpotsList()
                    .forEach(spot -> hosts.computeIfAbsent(Map.entry(program.getName(), spot), key -> new TreeSet<>())
                            .add(program.getNode()));
        }
        if (!hosts.isEmpty()) {
            page.blank().line("What Gossamer cannot see:");
        }
        hosts.forEach((key, nodes) -> page.line("  " + key.getKey() + " on " + String.join(", ", nodes) + ": "
                + key.getValue().getProblem() + " " + key.getValue().getFix()));
    }

    private static void printConnections(ProgramsReply reply, Page page) {
        ProgramMap map = new ProgramMap(reply.getHostsList());
        Table table = new Table().left("FROM", "TO", "ADDRESS").right("OPEN");
        for (Program caller : programs(reply)) {
            for (ProgramCall call : caller.getCallsList()) {
                table.row(
                        Cell.of(caller.getName() + " on " + caller.getNode()),
                        Cell.of(map.resolve(caller.getNode(), call.getAddress(), call.getPort())
                                .map(callee -> callee.getName() + " on " + callee.getNode())
                                .orElse("-")),
                        Cell.of(
                                call.getPort() == 0
                                        ? call.getAddress()
                                        : new Endpoint(call.getAddress(), call.getPort()).toString()),
                        Cell.of(String.valueOf(call.getConnections())));
            }
        }
        page.blank();
        if (table.isEmpty()) {
            page.line("No outgoing connections were seen.");
        } else {
            page.table(table);
        }
    }

    /** {@code gossamer programs forget}. */
    @Command(
            name = "forget",
            description = {
                "Forget a server that is gone for good, and resolve its alert.",
                "Example: gossamer programs forget redis --node db-1"
            })
    public static final class Forget extends ChangeVerb<ChangeReply> {
        @Parameters(paramLabel = "NAME", description = "Its name, command or unit, or a port such as :6379.")
        String name = "";

        @Option(names = "--node", paramLabel = "NODE", description = "Its host (default: the node that is asked).")
        String node = "";

        @Override
        protected ChangeReply change(MeshClient mesh) {
            return mesh.call(
                    HostWatchGrpc.getForgetProgramMethod(),
                    ForgetProgramRequest.newBuilder()
                            .setNode(node)
                            .setName(name)
                            .build());
        }

        @Override
        protected String sentence(ChangeReply reply) {
            return reply.getText();
        }
    }
}
