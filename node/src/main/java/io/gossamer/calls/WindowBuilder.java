package io.gossamer.calls;

import io.gossamer.inventory.LocalCallers;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.CallReport;
import io.gossamer.proto.CallWindow;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Product;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns the observer's rows into pairs of named programs. For one thread. */
final class WindowBuilder {
    /** Their calls are checks, or repeat those of others. */
    static final Set<String> PLATFORM =
            Set.of(LocalCallers.DAEMON, "kubelet", "docker-proxy", "dockerd", "containerd", "rootlessport");

    /** From here on, Linux hands out ports to programs that ask for any. */
    private static final int RANDOM_PORT_MIN = 32_768;

    private record Key(CallParty caller, CallParty callee, boolean countedElsewhere) {}

    private final LocalParties local;
    private final RemoteParties remote;
    private final Set<Integer> ownPorts;

    WindowBuilder(LocalParties local, RemoteParties remote, Set<Integer> ownPorts) {
        this.local = local;
        this.remote = remote;
        this.ownPorts = ownPorts;
    }

    CallWindow build(CallReport report) {
        double share = Math.max(1e-3, Math.min(1, report.getWatchedShare()));
        local.addUsualCallers(report);
        Map<Key, CallTotals> pairs = new LinkedHashMap<>();
        for (CallReport.Row row : report.getRowsList()) {
            keyOf(row).ifPresent(key -> {
                CallTotals totals = pairs.computeIfAbsent(key, first -> new CallTotals());
                totals.addEvents(row.getCounts(), 1 / share);
                totals.addState(row.getCounts());
            });
        }
        CallWindow.Builder window = CallWindow.newBuilder()
                .setAtMillis(report.getAtMillis())
                .setDurationMillis(report.getDurationMillis())
                .setWatchedShare((float) share)
                .setIncomplete(report.getIncomplete());
        pairs.forEach((key, totals) -> window.addPairsBuilder()
                .setCaller(key.caller())
                .setCallee(key.callee())
                .setCountedElsewhere(key.countedElsewhere())
                .setCounts(totals.build()));
        return window.build();
    }

    /** Empty for what only passes through this host, for scans of its closed ports, and for the mesh's own traffic. */
    private Optional<Key> keyOf(CallReport.Row row) {
        String client = Addresses.canonical(row.getClient());
        String dialled = Addresses.canonical(row.getServer());
        String backend = Addresses.canonical(row.getBackend());
        Optional<CallParty> localCaller = local.caller(client, row);
        Optional<CallParty> listener =
                local.listener(backend, row.getBackendPort()).or(() -> local.listener(dialled, row.getPort()));
        Optional<CallParty> host = local.host(dialled);
        boolean answers = row.getCounts().getOpened()
                        + row.getCounts().getOpen()
                        + row.getCounts().getSucceeded()
                > 0;
        // Many libraries connect two sockets of their own over loopback, to wake a thread. Short-lived programs listen
        // there too.
        boolean passing = listener.filter(party -> !party.getProgram().startsWith(LocalParties.UNOWNED))
                        .isEmpty()
                && Addresses.isLoopback(dialled)
                && row.getPort() >= RANDOM_PORT_MIN;
        if (dialled.isEmpty()
                || passing
                || (listener.isEmpty() && host.isPresent() && ownPorts.contains(row.getPort()))
                || (localCaller.isEmpty() && listener.isEmpty() && (host.isEmpty() || !answers))) {
            return Optional.empty();
        }
        CallParty caller =
                localCaller.orElseGet(() -> client.isEmpty() ? CallParty.getDefaultInstance() : remote.find(client, 0));
        CallParty callee = listener.or(() -> inMesh(backend, row.getBackendPort()))
                .or(() -> host)
                .orElseGet(() -> remote.find(dialled, row.getPort()));
        if (PLATFORM.contains(caller.getProgram())
                || callee.getProgram().equals(LocalCallers.DAEMON)
                || (callee.getKind() == CallParty.Kind.HOST && ownPorts.contains(row.getPort()))) {
            return Optional.empty();
        }
        return Optional.of(new Key(
                caller,
                callee.toBuilder()
                        .setName(nameOf(callee, row, dialled))
                        .setAddress(dialled)
                        .setPort(row.getPort())
                        .build(),
                localCaller.isEmpty() && caller.getObserved()));
    }

    private Optional<CallParty> inMesh(String address, int port) {
        return address.isEmpty()
                ? Optional.empty()
                : Optional.of(remote.find(address, port)).filter(party -> party.getKind() != CallParty.Kind.OUTSIDE);
    }

    private static String nameOf(CallParty callee, CallReport.Row row, String address) {
        return switch (callee.getKind()) {
            case PROGRAM -> callee.getName();
            case HOST -> callee.getNode() + ":" + row.getPort();
            default ->
                !row.getServerName().isEmpty() && row.getPort() != Product.DNS_PORT
                        ? row.getServerName()
                        : (address.contains(":") ? "[" + address + "]" : address) + ":" + row.getPort();
        };
    }
}
