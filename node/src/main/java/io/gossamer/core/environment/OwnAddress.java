package io.gossamer.core.environment;

import io.gossamer.config.GossamerConfig;
import io.gossamer.model.Endpoint;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the address that this node advertises. It looks up names, so it must not run on the protocol thread. */
public final class OwnAddress {
    private OwnAddress() {}

    /**
     * An address as a literal, and why it was chosen.
     *
     * @param reason a phrase such as "on the default route"
     */
    public record Choice(String address, String reason) {}

    /**
     * Throws when the interfaces cannot be read or a configured name has no address.
     *
     * @param saved the address by which the mesh knew this node
     * @param peers the members that this node knew
     */
    public static Choice find(GossamerConfig.Network network, Optional<String> saved, List<Endpoint> peers)
            throws IOException {
        Optional<Choice> configured = ofSettings(network).or(() -> towardsSeeds(network.join()));
        if (configured.isPresent()) {
            return configured.get();
        }
        List<InetAddress> all = HostNetwork.addresses();
        List<InetAddress> towardsPeers = peers.stream()
                .flatMap(peer -> HostNetwork.sourceTowards(peer.host()).stream()
                        // Every host with Docker has 172.17.0.1, so a peer at one of our addresses shows no route.
                        .filter(source -> !literal(source).equals(peer.host())))
                .distinct()
                .toList();
        // Up to 0.5, a node without seeds took the first address, and did not save it.
        boolean tookFirst =
                saved.isEmpty() && !peers.isEmpty() && network.join().isEmpty();
        Stream<InetAddress> previous = all.stream()
                .filter(address -> tookFirst || saved.equals(Optional.of(literal(address))))
                .filter(address -> !HostNetwork.isHostOnly(address) || towardsPeers.contains(address));
        return first(previous, "as the mesh knows it")
                .or(() -> first(
                        towardsPeers.stream().filter(address -> !HostNetwork.isHostOnly(address)),
                        "on the route to its peers"))
                .or(() -> first(HostNetwork.ofDefaultRoute().stream(), "on the default route"))
                .or(() -> first(
                        all.stream().sorted(Comparator.comparing(HostNetwork::isHostOnly)),
                        "the first on a host without a default route"))
                .orElseGet(() -> new Choice(literal(InetAddress.getLoopbackAddress()), "as this host has no network"));
    }

    private static Optional<Choice> ofSettings(GossamerConfig.Network network) throws IOException {
        if (network.advertise().isPresent()) {
            String host = network.advertise().get();
            InetAddress advertised = InetAddress.getByName(host);
            if (!advertised.isLoopbackAddress() || meansLoopback(host)) {
                return Optional.of(new Choice(literal(advertised), "from network.advertise"));
            }
        }
        if (network.bind().isPresent()) {
            InetAddress bound = InetAddress.getByName(network.bind().get());
            if (!bound.isAnyLocalAddress()) {
                return Optional.of(new Choice(literal(bound), "from network.bind"));
            }
        }
        return Optional.empty();
    }

    /** Loopback counts only if no seed leads elsewhere. */
    private static Optional<Choice> towardsSeeds(List<Endpoint> seeds) {
        Optional<Choice> local = Optional.empty();
        for (Endpoint seed : seeds) {
            Optional<InetAddress> source = HostNetwork.sourceTowards(seed.host());
            Optional<Choice> choice = first(source.stream(), "on the route to " + seed.host());
            if (source.isPresent() && !source.get().isLoopbackAddress()) {
                return choice;
            }
            if (local.isEmpty() && meansLoopback(seed.host())) {
                local = choice;
            }
        }
        return local;
    }

    /** Whether a host that leads to loopback here does so everywhere. Debian maps a host's own name to 127.0.1.1, but only on that host. */
    private static boolean meansLoopback(String host) {
        return isLiteral(host) || host.matches("(?i)(.*\\.|ip6-)?localhost[46]?(\\..*)?");
    }

    /** Whether the address or name stands for loopback on every host. */
    public static boolean isLoopbackEverywhere(String host) {
        return meansLoopback(host) && isLoopback(host);
    }

    /** Whether this host has no route to any address of another. False if the name does not resolve. Sends nothing to that host. */
    public static boolean lacksRouteTo(String host) {
        return lacksRouteTo(host, address -> HostNetwork.sourceTowards(address).isPresent());
    }

    static boolean lacksRouteTo(String host, Predicate<String> hasRoute) {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .noneMatch(address -> address.isLinkLocalAddress() || hasRoute.test(literal(address)));
        } catch (IOException unresolved) {
            return false;
        }
    }

    /** Whether the text is an IP address rather than a name. */
    public static boolean isLiteral(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    private static Optional<Choice> first(Stream<InetAddress> addresses, String reason) {
        return addresses.findFirst().map(address -> new Choice(literal(address), reason));
    }

    /** True while some interface still carries the address; a vanished one has to be replaced at run time. */
    public static boolean isStillHere(String address) {
        try {
            InetAddress parsed = InetAddress.getByName(address);
            return parsed.isLoopbackAddress() || NetworkInterface.getByInetAddress(parsed) != null;
        } catch (IOException unreadable) {
            return true; // not knowing is no reason to change
        }
    }

    /** False for what is no address. */
    public static boolean isLoopback(String address) {
        try {
            return InetAddress.getByName(address).isLoopbackAddress();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Whether the address is loopback, or on a bridge for this host's containers or virtual machines. */
    public static boolean isHostOnly(String address) {
        try {
            return HostNetwork.isHostOnly(InetAddress.getByName(address));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** As RFC 5952 section 4 writes it, and without the interface scope that Java appends to IPv6 literals. */
    static String literal(InetAddress address) {
        return NetUtil.toAddressString(address);
    }
}
