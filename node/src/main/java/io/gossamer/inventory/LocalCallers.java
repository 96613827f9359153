package io.gossamer.inventory;

import io.gossamer.proto.CallReport;
import java.util.Map;

/**
 * The names of the programs from which this host's connections come. What is unknown is left out.
 *
 * @param byOwner for sockets on the host's own network; an empty name if several programs may hold one
 * @param applications for those of them that only one application shares with web servers and proxies
 * @param users for those of them that several programs share, unless their user is root
 * @param units for those of them whose process was never seen, the name of its systemd service
 * @param byAddress for containers that have a network of their own
 */
public record LocalCallers(
        Map<CallReport.Owner, String> byOwner,
        Map<CallReport.Owner, String> applications,
        Map<CallReport.Owner, String> users,
        Map<CallReport.Owner, String> units,
        Map<String, String> byAddress) {
    /** The name of this daemon. */
    public static final String DAEMON = "gossamer";
}
