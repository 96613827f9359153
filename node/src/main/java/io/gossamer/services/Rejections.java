package io.gossamer.services;

import io.gossamer.services.requests.LoggedRequest;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tells whether a server error is one that a client has brought on itself: by a bad method or HTTP version, or by exceeding a rate limit, which
 * nginx answers with 503. Not thread-safe.
 */
final class Rejections {
    private static final int CLIENTS_MAX = 32;

    /** A client that was there this long before its first 503 may be a load balancer, behind which are all users. */
    private static final long NEW_MILLIS = 300_000;

    /** So may one that came this soon after the counting began. */
    private static final long START_MILLIS = 60_000;

    /** When each of the latest clients was first seen. */
    private final Map<String, Long> firstMillis = new LinkedHashMap<>(0, 0.75f, true);

    private final long watchedSinceMillis;
    private String limitedClient = "";
    private boolean limitedIsNew;
    private boolean othersSucceed;

    Rejections(long nowMillis) {
        watchedSinceMillis = nowMillis;
    }

    boolean isClientsOwn(LoggedRequest request, long nowMillis) {
        String client = request.client();
        long knownMillis = nowMillis - firstMillis.computeIfAbsent(client, first -> nowMillis);
        if (firstMillis.size() > CLIENTS_MAX) {
            firstMillis.remove(firstMillis.keySet().iterator().next());
        }
        if (request.status() != 503 || !request.upstream().isEmpty()) {
            othersSucceed |= request.status() < 400 && !client.equals(limitedClient);
            return request.status() == 501 || request.status() == 505;
        }
        if (!client.equals(limitedClient)) {
            limitedClient = client;
            limitedIsNew = knownMillis <= NEW_MILLIS && nowMillis - knownMillis - watchedSinceMillis > START_MILLIS;
            othersSucceed = false;
        }
        return limitedIsNew && othersSucceed;
    }
}
