package io.gossamer.tracing.api;

import io.gossamer.inventory.MeasuredCalls;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.ProgramListener;
import io.gossamer.proto.ServerCoverageReply;
import io.gossamer.proto.ServerCoverageReply.Gap;
import io.gossamer.proto.ServerCoverageReply.Server;
import io.gossamer.tracing.query.RequestSources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Says which servers have figures, and what would give the others some. Pure. */
@NullMarked
final class ServerCoverage {
    private static final int LISTED_MAX = 500;

    /** By command, what belongs to the host or to its monitoring, and serves none of the users' requests. */
    private static final Pattern SYSTEM =
            Pattern.compile("sshd|systemd.*|rpcbind|rpc\\..*|chronyd|cupsd|tailscaled|containerd|dockerd"
                    + "|docker-proxy|rootlessport|conmon|kubelet|kube-proxy|.*[_-]export(er?)?|prometheus-.*");

    private final Set<String> traced = new HashSet<>();

    /** These two hold the names of programs with their nodes. */
    private final Set<String> logged = new HashSet<>();

    private final Set<String> called = new HashSet<>();

    ServerCoverage(RequestSources sources, List<MeasuredCalls.Pair> pairs) {
        sources.traced().forEach(service -> traced.add(service.toLowerCase(Locale.ROOT)));
        sources.logged().forEach(log -> logged.add(MapNodes.placed(log.program(), log.node())));
        pairs.forEach(pair -> called.add(MapNodes.placed(pair.callee(), pair.calleeNode())));
    }

    /** @param members the names of all hosts that should have answered */
    ServerCoverageReply of(List<HostPrograms> hosts, Collection<String> members) {
        Set<String> unlisted = new TreeSet<>(members);
        List<Server> servers = new ArrayList<>();
        for (HostPrograms host : hosts) {
            if (host.getProgramsCount() > 0 || host.getAddressesCount() > 0) {
                unlisted.remove(host.getNode());
            }
            Set<String> names = new HashSet<>();
            host.getProgramsList().stream()
                    .filter(program -> isServer(program) && names.add(program.getName()))
                    .forEach(program -> servers.add(describe(host, program)));
        }
        servers.sort(
                Comparator.comparing((Server server) -> !server.getMeasuredBy().isEmpty())
                        .thenComparing(server -> server.getGapsCount() == 0)
                        .thenComparing(Server::getNode)
                        .thenComparing(Server::getName));
        return ServerCoverageReply.newBuilder()
                .setTotal(servers.size())
                .setMeasured((int) servers.stream()
                        .filter(server -> !server.getMeasuredBy().isEmpty())
                        .count())
                .setWithoutLog((int) servers.stream()
                        .filter(server -> server.getGapsList().stream()
                                .anyMatch(gap -> gap.getKind().matches("no_log|unreadable")))
                        .count())
                .addAllServers(servers.subList(0, Math.min(LISTED_MAX, servers.size())))
                .addAllUnlisted(unlisted)
                .build();
    }

    /** A worker listens on no port, but its log counts its jobs. */
    private boolean isServer(Program program) {
        return (program.getListenersCount() > 0 || logged.contains(placed(program)))
                && !program.getState().equals("stopped")
                && !program.getWatch().equals("ignored")
                && !program.getName().equals("gossamer")
                && !SYSTEM.matcher(program.getCommand()).matches();
    }

    private static String placed(Program program) {
        return MapNodes.placed(program.getName(), program.getNode());
    }

    private Server describe(HostPrograms host, Program program) {
        Server.Builder server = Server.newBuilder().setName(program.getName()).setNode(host.getNode());
        Optional<Gap> unobserved = whyUnobserved(host, program);
        boolean unreadable = program.getBlindSpotsList().stream()
                .anyMatch(spot -> spot.getKind().equals("unreadable"));
        if (!program.getService().isEmpty() || traced.contains(program.getName().toLowerCase(Locale.ROOT))) {
            server.setMeasuredBy("spans");
        } else if (logged.contains(placed(program)) || (program.getLogsRequests() && !unreadable)) {
            server.setMeasuredBy("log");
        } else if (unobserved.isEmpty() || called.contains(placed(program))) {
            server.setMeasuredBy("packets");
        } else {
            server.addGaps(unobserved.get());
        }
        program.getBlindSpotsList()
                .forEach(spot -> server.addGapsBuilder()
                        .setKind(spot.getKind())
                        .setProblem(spot.getProblem())
                        .setFix(spot.getFix()));
        // Without the discovery of logs, a host reports no blind spots.
        if (program.getLogsCount() + program.getBlindSpotsCount() == 0
                && !program.getCommand().isEmpty()
                && !server.getMeasuredBy().equals("log")) {
            server.addGapsBuilder()
                    .setKind("no_log")
                    .setProblem("Its log files are not followed.")
                    .setFix("Set host.logs.discover: true and reload.");
        }
        return server.build();
    }

    /** Empty if its host would see any call to it, so that having none is a measurement too. */
    private static Optional<Gap> whyUnobserved(HostPrograms host, Program program) {
        List<ProgramListener> listeners = program.getListenersList();
        if (!listeners.isEmpty() && listeners.stream().allMatch(listener -> listener.getPort() == 0)) {
            return gap(
                    "It listens only on a Unix socket, which makes no packets.",
                    "Let it log its requests, send spans, or listen on a port of 127.0.0.1.");
        }
        if (!host.getObservesCalls()) {
            return gap(
                    "The calls on its host are not measured.",
                    host.hasCalls() ? host.getCalls().getFix() : "To measure calls, upgrade Gossamer on that host.");
        }
        if (listeners.stream()
                .allMatch(listener -> host.getCalls().getExcludedPortsList().contains(listener.getPort()))) {
            return gap(
                    "Its ports are excluded from the measuring of calls.",
                    "Remove them from calls.exclude_ports, and restart the daemon.");
        }
        if (program.getAddressesCount() > 0
                && listeners.stream()
                        .map(ProgramListener::getAddress)
                        .allMatch(address -> address.startsWith("127.") || address.equals("::1"))) {
            return gap(
                    "It listens only inside its container, where no packets are read.",
                    "Let it send spans, or add it to host.programs.ignored.");
        }
        return Optional.empty();
    }

    private static Optional<Gap> gap(String problem, String fix) {
        return Optional.of(Gap.newBuilder()
                .setKind("no_calls")
                .setProblem(problem)
                .setFix(fix)
                .build());
    }
}
