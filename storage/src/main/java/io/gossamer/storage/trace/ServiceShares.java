package io.gossamer.storage.trace;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The space that each service uses in one tier, in bytes before compression. Not thread-safe. */
final class ServiceShares {
    /** Further services are counted as one, and are not protected. */
    private static final int SERVICES_MAX = 5_000;

    private static final String OTHER = "(other)";

    private final Map<String, Long> bytes = new HashMap<>();

    void add(SegmentUsage usage) {
        usage.bytesByService()
                .forEach((service, size) -> bytes.merge(
                        bytes.size() < SERVICES_MAX || bytes.containsKey(service) ? service : OTHER, size, Long::sum));
    }

    void subtract(SegmentUsage usage) {
        usage.bytesByService()
                .forEach((service, size) -> bytes.computeIfPresent(
                        bytes.containsKey(service) ? service : OTHER,
                        (key, total) -> total > size ? total - size : null));
    }

    Map<String, Long> bytes() {
        return new HashMap<>(bytes);
    }

    /** The services that fit when half of the space is divided max-min fairly. Evicting all else therefore always frees the other half. */
    Set<String> withinFairShare() {
        long remaining = bytes.values().stream().mapToLong(Long::longValue).sum() / 2;
        Set<String> within = new HashSet<>();
        for (Map.Entry<String, Long> service :
                bytes.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            if (service.getValue() > remaining / (bytes.size() - within.size())) {
                break;
            }
            within.add(service.getKey());
            remaining -= service.getValue();
        }
        return within;
    }
}
