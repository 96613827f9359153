package io.gossamer.control.security;

import io.gossamer.config.GossamerConfig;
import io.gossamer.model.Endpoint;
import io.gossamer.proto.InviteReply;
import io.gossamer.text.Escape;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the shell lines that join another host, with the settings that must be the same on every node. */
public final class JoinLines {
    /** What {@code gossamer init} writes unless it is told otherwise. */
    public static final Map<String, String> SECURE_DEFAULTS =
            Map.of("api.authentication", "true", "probe.authentication.stage", "require", "tls.peer.mode", "required");

    private static final String DEFAULT_CLUSTER = "gossamer";
    private static final Duration DEFAULT_PROBE_PERIOD = Duration.ofSeconds(1);
    private static final int DEFAULT_FULL_MESH_MAX = 64;

    private JoinLines() {}

    /** The secret goes through a shell built-in and a pipe, so it does not appear in the process list. */
    public static InviteReply of(GossamerConfig config, String secret, List<Endpoint> seeds) {
        String flags =
                " --join " + Escape.shell(seeds.stream().map(Endpoint::toString).collect(Collectors.joining(",")))
                        + sharedFlags(config, !secret.isEmpty());
        InviteReply.Builder reply = InviteReply.newBuilder().setContainsSecret(!secret.isEmpty());
        boolean localOnly = secret.isEmpty() && !SecurityConfig.of(config).allowNoSecret();
        if (localOnly) {
            reply.setCommand("gossamer agent" + flags)
                    .addNotes(
                            "This mesh has no secret, so only nodes on this host can join. `gossamer init` sets up a mesh for other hosts.");
        } else if (secret.isEmpty()) {
            reply.setCommand("gossamer agent" + flags + " --set network.allow_no_secret=true")
                    .addNotes(
                            "This mesh has no secret, so any host can join. For the service, set network.join and network.allow_no_secret in its file.");
        } else {
            String pipe = "printf %s " + Escape.shell(secret) + " | ";
            reply.setCommand(pipe + "gossamer init --secret-file -" + flags + " && gossamer agent")
                    .setServiceCommand(pipe + "sudo gossamer init --service --secret-file -" + flags);
        }
        if (!localOnly && seeds.stream().allMatch(JoinLines::isLoopback)) {
            reply.addNotes(
                    "This line has a loopback address, which another host cannot reach. Set network.bind or network.advertise to an address that it can, and get the line again.");
        }
        if (!config.probe().authentication().key().isEmpty()) {
            reply.addNotes("Also set probe.authentication.key on the new host.");
        }
        if (SecurityConfig.of(config).peerCa().isPresent()) {
            reply.addNotes("Also set tls.peer.ca_file, and the new host's own certificate.");
        }
        return reply.build();
    }

    private static boolean isLoopback(Endpoint seed) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(seed.host());
        return address == null ? seed.host().equals("localhost") : address.isLoopbackAddress();
    }

    private static String sharedFlags(GossamerConfig config, boolean throughInit) {
        SecurityConfig security = SecurityConfig.of(config);
        Map<String, String> settings = new LinkedHashMap<>();
        if (throughInit) {
            settings.put("api.authentication", String.valueOf(security.authentication()));
            settings.put(
                    "probe.authentication.stage",
                    config.probe().authentication().stage());
            settings.put("tls.peer.mode", security.peerMode().name().toLowerCase(Locale.ROOT));
            settings.entrySet().removeAll(SECURE_DEFAULTS.entrySet());
        } else if (!config.probe().authentication().stage().equals("off")) {
            settings.put(
                    "probe.authentication.stage",
                    config.probe().authentication().stage());
        }
        if (!config.membership().probePeriod().equals(DEFAULT_PROBE_PERIOD)) {
            settings.put(
                    "membership.probe_period", config.membership().probePeriod().toMillis() + "ms");
        }
        if (config.probe().fullMeshMax() != DEFAULT_FULL_MESH_MAX) {
            settings.put("probe.full_mesh_max", String.valueOf(config.probe().fullMeshMax()));
        }
        String cluster = config.network().cluster();
        StringBuilder flags =
                new StringBuilder(cluster.equals(DEFAULT_CLUSTER) ? "" : " --cluster " + Escape.shell(cluster));
        settings.forEach(
                (key, value) -> flags.append(" --set ").append(key).append('=').append(value));
        return flags.toString();
    }
}
