package io.gossamer.host.programs;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says for which service systemd holds a port. The kernel gives such a listener to systemd, whoever accepts its connections. */
interface SocketUnits {
    SocketUnits NONE = () -> Optional.of(Map.of());

    /** A line of {@code systemctl list-sockets --show-types}. A socket that starts a service for each connection has no one service. */
    Pattern LINE = Pattern.compile(
            "(?m)^[^/@\\s]\\S*:(\\d{1,5})(?:%\\S+)? +Stream +(\\S+)\\.socket(?: +([^\\s,]+\\.service) *$)?");

    /** By TCP port, or empty if systemd did not answer. It may start a process. */
    Optional<Map<Integer, String>> services();

    static Map<Integer, String> parse(String listing) {
        Map<Integer, String> services = new HashMap<>();
        for (Matcher line = LINE.matcher(listing); line.find(); ) {
            String service = line.group(3);
            boolean perConnection = service == null || service.startsWith(line.group(2) + "@");
            services.put(Integer.parseInt(line.group(1)), perConnection ? line.group(2) + ".service" : service);
        }
        return services;
    }
}
