package io.gossamer.cli.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Where on this host somebody listens at a port: a daemon that is bound to one address cannot be asked at another, and a command that is
 * told nothing should find it all the same. Linux says so in /proc/net/tcp and tcp6; elsewhere nothing is found.
 */
final class LocalListener {
    private static final Path[] TABLES = {Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6")};
    private static final String LISTENING = "0A";

    private LocalListener() {}

    /** The one address at which this port is open; empty when that is loopback or any, when there are several, and when there is none. */
    static Optional<String> host(int port) {
        return only(hosts(port));
    }

    static Set<String> hosts(int port) {
        Set<String> hosts = new TreeSet<>();
        for (Path table : TABLES) {
            try (BufferedReader lines = Files.newBufferedReader(table, StandardCharsets.US_ASCII)) {
                collect(lines, port, hosts);
            } catch (IOException absent) {
                // not Linux, or a protocol that this kernel does not have
            }
        }
        return hosts;
    }

    static Optional<String> only(Set<String> hosts) {
        return hosts.size() == 1
                ? Optional.of(hosts.iterator().next()).filter(host -> !isUsual(host))
                : Optional.empty();
    }

    private static boolean isUsual(String host) {
        return Loopback.is(host)
                || host.equals("0.0.0.0")
                || host.equals("0:0:0:0:0:0:0:0")
                || host.equals("0:0:0:0:0:0:0:1");
    }

    /** The kernel lists sockets that listen before all others, so that the thousands of a busy host are not read. */
    static void collect(BufferedReader lines, int port, Set<String> hosts) throws IOException {
        lines.readLine(); // what the columns are called
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] columns = line.trim().split(" +", 5);
            if (columns.length < 5 || !columns[3].equals(LISTENING)) {
                return;
            }
            int colon = columns[1].indexOf(':');
            if (Integer.parseInt(columns[1].substring(colon + 1), 16) == port) {
                hosts.add(address(columns[1].substring(0, colon)).getHostAddress());
            }
        }
    }

    /** Words of four bytes, each in the order of this machine. An IPv4 address in an IPv6 one is given as what it is. */
    private static InetAddress address(String hex) throws IOException {
        byte[] bytes = HexFormat.of().parseHex(hex);
        if (ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN) {
            for (int word = 0; word < bytes.length; word += 4) {
                swap(bytes, word, word + 3);
                swap(bytes, word + 1, word + 2);
            }
        }
        return InetAddress.getByAddress(bytes);
    }

    private static void swap(byte[] bytes, int one, int other) {
        byte kept = bytes[one];
        bytes[one] = bytes[other];
        bytes[other] = kept;
    }
}
