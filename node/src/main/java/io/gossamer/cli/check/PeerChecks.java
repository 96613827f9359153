package io.gossamer.cli.check;

import io.gossamer.cli.client.ClientCredentials;
import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.client.StartAdvice;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Units;
import io.gossamer.model.Endpoint;
import io.gossamer.proto.CheckAnswer;
import io.gossamer.proto.LinkState;
import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.LinksRequest;
import io.gossamer.proto.MemberState;
import io.gossamer.proto.MemberStatus;
import io.gossamer.proto.MembersRequest;
import io.gossamer.proto.Ports;
import io.gossamer.proto.StatusReply;
import io.gossamer.proto.StatusRequest;
import io.gossamer.wire.stamp.StampKey;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Can this host and another one talk: from here by trying, from there by asking its daemon what it sees of ours. */
final class PeerChecks {
    private static final int CONNECT_MILLIS_MAX = 2_000;
    private static final int CALL_MILLIS_MAX = 5_000;
    private static final double OFFSET_SECONDS_WARN = 1;

    private final Endpoint peer;
    private final Ports assumed;
    private final ClientCredentials credentials;
    private final Optional<StampKey> probeKey;
    private final Optional<StatusReply> own;
    private final List<CheckResult> results = new ArrayList<>();

    /** @param peer with its gRPC port. @param own what our daemon says of itself, if one runs */
    PeerChecks(
            Endpoint peer,
            Ports assumed,
            Optional<StatusReply> own,
            ClientCredentials credentials,
            Optional<StampKey> probeKey) {
        this.credentials = credentials;
        this.probeKey = probeKey;
        this.peer = peer;
        this.assumed = assumed;
        this.own = own;
    }

    List<CheckResult> run() {
        InetAddress address;
        try {
            address = InetAddress.getByName(peer.host());
            results.add(CheckResult.ok("name", peer.host() + " is " + address.getHostAddress()));
        } catch (UnknownHostException unknown) {
            results.add(
                    CheckResult.fail("name", peer.host() + " does not resolve", "check the name, or give an address"));
            return results;
        }
        Optional<StatusReply> theirs = daemon();
        Ports ports =
                theirs.filter(StatusReply::hasPorts).map(StatusReply::getPorts).orElse(assumed);
        tcp(address, ports.getGossip(), "gossip", true);
        udpGossip(address, ports.getGossip());
        stamp(address, ports.getStamp());
        tcp(address, ports.getRaft(), "raft", false);
        tcp(address, ports.getHttp(), "http", true);
        theirs.ifPresent(this::back);
        return results;
    }

    private Optional<StatusReply> daemon() {
        try (MeshClient mesh = MeshClient.to(peer, Duration.ofMillis(CALL_MILLIS_MAX), credentials)) {
            StatusReply theirs = mesh.ask(stub -> stub.status(StatusRequest.getDefaultInstance()));
            String text = "port " + peer.port() + "/tcp (grpc): "
                    + theirs.getNode().getName() + ", version " + theirs.getVersion() + ", mesh " + theirs.getCluster();
            boolean other = own.isPresent() && !own.get().getCluster().equals(theirs.getCluster());
            results.add(
                    other
                            ? CheckResult.fail(
                                    "daemon",
                                    text,
                                    "this node is in mesh " + own.get().getCluster()
                                            + ": make network.cluster the same")
                            : CheckResult.ok("daemon", text));
            return Optional.of(theirs);
        } catch (CommandException silent) {
            String hint = silent.code() == ExitCode.NO_DAEMON
                    ? "start one there, or open " + peer.port()
                            + "/tcp in the firewall; it must be its gRPC port, 7404 unless configured"
                    : silent.code() == ExitCode.REFUSED
                            ? "check that both hosts have the same secret"
                            : "specify its gRPC port: gossamer check HOST:PORT";
            results.add(CheckResult.fail("daemon", withoutRemedy(silent), hint));
            return Optional.empty();
        }
    }

    /** The remedy of a command that finds no daemon is to run this check. */
    private String withoutRemedy(CommandException silent) {
        return silent.getCause() instanceof StatusRuntimeException failed
                        && failed.getStatus().getCode() == Status.Code.UNAVAILABLE
                        && failed.getStatus().getCause() != null
                ? "no daemon answers at " + peer
                : silent.getMessage();
    }

    private void tcp(InetAddress address, int port, String name, boolean needed) {
        String text = port + "/tcp (" + name + ")";
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS_MAX);
            results.add(CheckResult.ok("to " + name, text + " is open"));
        } catch (SocketTimeoutException dropped) {
            results.add(CheckResult.fail(
                    "to " + name, text + ": no response", "a firewall is dropping packets: allow " + text));
        } catch (ConnectException refused) {
            results.add(
                    needed
                            ? CheckResult.fail(
                                    "to " + name, text + " is closed", "is a daemon running there, on this port?")
                            : CheckResult.warn(
                                    "to " + name, text + " is closed", "expected unless the node is a voter"));
        } catch (IOException failed) {
            results.add(
                    CheckResult.fail("to " + name, text + ": " + failed.getMessage(), "check the route to the host"));
        }
    }

    /** Strangers get no answer on this port, so an open one and a filtered one are both silent; a closed one is not. */
    private void udpGossip(InetAddress address, int port) {
        String text = port + "/udp (gossip)";
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address, port));
            socket.setSoTimeout(300);
            socket.send(new DatagramPacket(new byte[] {0}, 1));
            socket.receive(new DatagramPacket(new byte[64], 64));
            results.add(CheckResult.warn(
                    "to gossip", text + " replied to a non-member", "another program is listening on this port"));
        } catch (SocketTimeoutException silent) {
            results.add(
                    CheckResult.ok("to gossip", text + " is open or filtered (gossip does not reply to non-members)"));
        } catch (PortUnreachableException closed) {
            results.add(CheckResult.fail("to gossip", text + " is closed", "is a daemon running there, on this port?"));
        } catch (IOException failed) {
            results.add(
                    CheckResult.fail("to gossip", text + ": " + failed.getMessage(), "check the route to the host"));
        }
    }

    private void stamp(InetAddress address, int port) {
        String text = port + "/udp (stamp)";
        try {
            StampProbe.Result result = StampProbe.run(new InetSocketAddress(address, port), probeKey);
            if (result.closed()) {
                results.add(
                        CheckResult.fail("to stamp", text + " is closed", "is a daemon running there, on this port?"));
                return;
            }
            if (result.received() == 0) {
                results.add(
                        CheckResult.fail(
                                "to stamp",
                                text + ": no replies",
                                "allow " + text
                                        + " both ways in the firewalls; authenticated probes also need the current secret in --config"));
                return;
            }
            String measured = text + ": " + result.received() + " of " + result.sent() + " probes answered, RTT "
                    + Units.delay(result.rttSeconds());
            results.add(
                    result.received() == result.sent()
                            ? CheckResult.ok("to stamp", measured)
                            : CheckResult.warn("to stamp", measured, "the path loses packets: `gossamer links --bad`"));
            clocks(result);
        } catch (IOException failed) {
            results.add(CheckResult.fail("to stamp", text + ": " + failed.getMessage(), "check the route to the host"));
        }
    }

    private void clocks(StampProbe.Result result) {
        double offset = result.offsetSeconds();
        String text = String.format(
                Locale.ROOT,
                "remote clock is %s %s (± %s)",
                Units.delay(Math.abs(offset)),
                offset >= 0 ? "ahead" : "behind",
                Units.delay(result.rttSeconds() / 2));
        results.add(
                Math.abs(offset) - result.rttSeconds() / 2 < OFFSET_SECONDS_WARN
                        ? CheckResult.ok("clocks", text)
                        : CheckResult.warn(
                                "clocks",
                                text,
                                "timestamps in logs and events will not line up; enable NTP on both hosts"));
    }

    /** The way back is what their daemon measures towards ours. */
    private void back(StatusReply theirs) {
        if (own.isEmpty()) {
            results.add(CheckResult.warn(
                    "back",
                    "cannot check the reverse direction without a local daemon",
                    StartAdvice.or("start one with the line that `gossamer invite` prints on " + peer.host())));
            return;
        }
        String us = own.get().getNode().getId();
        try (MeshClient mesh = MeshClient.to(peer, Duration.ofMillis(CALL_MILLIS_MAX), credentials)) {
            Optional<MemberStatus> seen =
                    mesh.ask(stub -> stub.members(MembersRequest.getDefaultInstance())).getMembersList().stream()
                            .filter(member -> member.getId().equals(us))
                            .findFirst();
            results.add(membership(theirs, seen));
            if (seen.isPresent() && !theirs.getNode().getId().equals(us)) {
                LinksRequest request = LinksRequest.newBuilder()
                        .setFrom(theirs.getNode().getId())
                        .setTo(us)
                        .setLocalOnly(true)
                        .build();
                for (LinkStatus link : mesh.ask(stub -> stub.links(request)).getLinksList()) {
                    results.add(link(link));
                    tcpBack(link.getCheck().getTcp()).ifPresent(results::add);
                }
            }
        } catch (CommandException failed) {
            results.add(CheckResult.warn("back", failed.getMessage(), "try again"));
        }
    }

    private static CheckResult membership(StatusReply theirs, Optional<MemberStatus> seen) {
        String them = theirs.getNode().getName();
        if (seen.isEmpty()) {
            return CheckResult.fail(
                    "back", them + " does not list this node as a member", "join them: gossamer join HOST");
        }
        String state = seen.get().getState().name().toLowerCase(Locale.ROOT);
        return seen.get().getState() == MemberState.ALIVE
                ? CheckResult.ok(
                        "back", them + " sees this node alive at " + seen.get().getAddress())
                : CheckResult.fail(
                        "back",
                        them + " sees this node as " + state + " at "
                                + seen.get().getAddress(),
                        "if that address is wrong, set network.advertise; otherwise allow inbound gossip");
    }

    /** They connect to our API port every half a minute; empty: they have not yet, or cannot tell. */
    static Optional<CheckResult> tcpBack(CheckAnswer found) {
        return switch (found.getOutcome()) {
            case CHECK_ANSWERS, CHECK_SERVES ->
                Optional.of(CheckResult.ok("back grpc", "the peer can connect to this node's gRPC port"));
            case CHECK_HANGS ->
                Optional.of(CheckResult.fail(
                        "back grpc",
                        "this node's gRPC port accepts the peer's connections but does not respond",
                        "check whether the local daemon is hung"));
            case CHECK_SILENT, CHECK_REFUSED, CHECK_NO_ROUTE ->
                Optional.of(CheckResult.fail(
                        "back grpc",
                        "the peer cannot connect to this node's gRPC port",
                        "allow inbound TCP (7401, 7403 to 7405) from the peer"));
            default -> Optional.empty();
        };
    }

    private static CheckResult link(LinkStatus link) {
        String text = "inbound probes: "
                + link.getState().name().replace("LINK_", "").toLowerCase(Locale.ROOT)
                + (link.getReason().isEmpty() ? "" : " (" + link.getReason() + ")");
        return link.getState() == LinkState.LINK_UP
                ? CheckResult.ok("back stamp", text)
                : CheckResult.fail("back stamp", text, "allow inbound STAMP (7402/udp) from the peer");
    }
}
