package io.gossamer.core.environment;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Asks the kernel about this host's interfaces and routes. It never returns a link-local address, which means nothing on another link. */
@NullMarked
final class HostNetwork {
    /** Addresses reserved for documentation (RFC 5737 and 3849), which only a default route covers. Nothing is sent to them. */
    private static final List<String> UNASSIGNED = List.of("203.0.113.254", "2001:db8:ffff:ffff::1");

    /** The names that Docker, Podman, nerdctl, Kubernetes, libvirt, LXC, LXD and Incus give to networks within one host. */
    private static final Pattern GUEST_INTERFACE = Pattern.compile(
            "docker_gwbridge|br-\\p{XDigit}{12}|(?:docker|podman|cni-podman|nerdctl|cni|kube-ipvs|virbr|lxcbr|lxdbr|incusbr)\\d+");

    private static final int DISCARD_PORT = 9;
    private static final int IFA_F_TEMPORARY = 0x01;
    private static final int IPV6_PREFIX_DIGITS = 16;

    private HostNetwork() {}

    /** The address from which this host would send to another. Empty without a route, or if the name does not resolve. */
    static Optional<InetAddress> sourceTowards(String host) {
        try (DatagramSocket socket = new DatagramSocket()) {
            // Connecting a UDP socket sends nothing: it only asks the routing table.
            socket.connect(new InetSocketAddress(InetAddress.getByName(host), DISCARD_PORT));
            return Optional.ofNullable(socket.getLocalAddress())
                    .filter(local -> !local.isAnyLocalAddress() && !local.isLinkLocalAddress());
        } catch (IOException | RuntimeException noRoute) {
            return Optional.empty();
        }
    }

    /** The source address of the IPv4 default route, or else of the IPv6 one. */
    static Optional<InetAddress> ofDefaultRoute() {
        return UNASSIGNED.stream()
                .flatMap(host -> sourceTowards(host).stream())
                .filter(address -> !isHostOnly(address))
                .findFirst()
                .map(HostNetwork::stable);
    }

    /** Replaces a temporary IPv6 address (RFC 8981), which expires within days, with a lasting one of its prefix. */
    private static InetAddress stable(InetAddress address) {
        if (address instanceof Inet4Address) {
            return address;
        }
        String digits = HexFormat.of().formatHex(address.getAddress());
        try {
            // The columns are address, interface index, prefix length, scope, flags and interface name.
            List<String> lasting = Files.readAllLines(Path.of("/proc/net/if_inet6")).stream()
                    .filter(line -> line.regionMatches(0, digits, 0, IPV6_PREFIX_DIGITS))
                    .map(line -> line.split(" +", -1))
                    .filter(columns -> (Integer.parseInt(columns[4], 16) & IFA_F_TEMPORARY) == 0)
                    .map(columns -> columns[0])
                    .toList();
            return lasting.isEmpty() || lasting.contains(digits)
                    ? address
                    : InetAddress.getByAddress(HexFormat.of().parseHex(lasting.get(0)));
        } catch (IOException notLinux) {
            return address;
        }
    }

    /** The addresses of the interfaces that are up, without loopback: IPv4 first, and otherwise in Java's order. */
    static List<InetAddress> addresses() throws SocketException {
        List<InetAddress> found = new ArrayList<>();
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            if (isUp(device)) {
                device.inetAddresses()
                        .filter(address -> !address.isLoopbackAddress()
                                && !address.isLinkLocalAddress()
                                && !address.isMulticastAddress())
                        .forEach(found::add);
            }
        }
        found.sort(Comparator.comparing(address -> address instanceof Inet4Address ? 0 : 1));
        return found;
    }

    private static boolean isUp(NetworkInterface device) {
        try {
            return device.isUp();
        } catch (SocketException removedWithItsContainer) {
            return false;
        }
    }

    /** Whether only this host, its containers and its virtual machines reach one of its addresses. */
    static boolean isHostOnly(InetAddress address) {
        if (address.isLoopbackAddress()) {
            return true;
        }
        try {
            NetworkInterface device = NetworkInterface.getByInetAddress(address);
            return device != null && GUEST_INTERFACE.matcher(device.getName()).matches();
        } catch (SocketException unreadable) {
            return false;
        }
    }
}
