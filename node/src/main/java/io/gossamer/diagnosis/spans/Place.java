package io.gossamer.diagnosis.spans;

import io.gossamer.tracing.alerts.ServiceId;

/**
 * Something that can be at fault. {@link Entities} gives all spellings of one thing the same place.
 *
 * @param key identifies it among those of its kind
 * @param service of a service
 */
record Place(Kind kind, String key, ServiceId service) implements Comparable<Place> {
    private static final ServiceId NO_SERVICE = ServiceId.of("");

    static final Place NONE = new Place(Kind.DEPENDENCY, "", NO_SERVICE);

    enum Kind {
        SERVICE,
        /** Something that is called and sends no spans. */
        DEPENDENCY,
        HOST,
        NETWORK
    }

    static Place of(ServiceId service) {
        return new Place(Kind.SERVICE, service.key(), service);
    }

    static Place of(Kind kind, String key) {
        return new Place(kind, key, NO_SERVICE);
    }

    boolean isService() {
        return kind == Kind.SERVICE;
    }

    @Override
    public int compareTo(Place other) {
        return kind == other.kind ? key.compareTo(other.key) : kind.compareTo(other.kind);
    }
}
