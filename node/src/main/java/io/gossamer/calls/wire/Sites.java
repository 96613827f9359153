package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.Vocabulary;
import io.gossamer.text.Routes;
import java.util.HashMap;
import java.util.Map;

/** The routes of web servers. A server that is in use keeps them, because a route that vanished would seem to have lost its calls. */
final class Sites {
    private static final class Site {
        final Routes routes = new Routes(WireLimits.ROUTE_CANDIDATES_MAX);

        /** By route, what may be said of it. */
        final Map<String, String> names = new HashMap<>();

        long usedMicros;
    }

    private final Map<Endpoint, Site> sites = new HashMap<>();
    private long period;

    /** @param exists whether a reply has shown that the path does */
    String route(Endpoint server, String pattern, boolean exists, long nowMicros) {
        Site site = sites.get(server);
        if (site == null) {
            if (!exists || sites.size() >= WireLimits.SITES_MAX) {
                return Routes.otherPaths(pattern);
            }
            site = new Site();
            sites.put(server, site);
        }
        site.usedMicros = nowMicros;
        String route = site.routes.of(pattern, exists);
        String name = site.names.get(route); // cheaper than computeIfAbsent, which is too large to be inlined
        return name != null ? name : site.names.computeIfAbsent(route, Sites::nameOf);
    }

    /** Later comparisons are quicker if an equal name is the same object. */
    private static String nameOf(String route) {
        String name = Vocabulary.route(route);
        return name.equals(route) ? route : name;
    }

    void endWindow(long nowMicros) {
        if (period != nowMicros / WireLimits.ROUTE_LEARNING) {
            period = nowMicros / WireLimits.ROUTE_LEARNING;
            if (sites.size() > WireLimits.SITES_MAX / 2) {
                sites.values().removeIf(site -> nowMicros - site.usedMicros > WireLimits.IDLE);
            }
            sites.values().forEach(site -> site.routes.forgetCandidates());
        }
    }
}
