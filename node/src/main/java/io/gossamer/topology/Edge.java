package io.gossamer.topology;

/**
 * A relation between two entities.
 *
 * @param lastMillis when it last held; the edge that matters has often just vanished
 */
public record Edge(Entity from, Kind kind, Entity to, long lastMillis) {
    public enum Kind {
        /** From an instance or a service to its host. */
        RUNS_ON,
        /** From an instance to its service. It starts at a host if only the access log is known, and not its program. */
        INSTANCE_OF,
        /** From an instance or a service to an endpoint. */
        LISTENS_ON,
        /** To an endpoint, a service or a dependency. It starts at a host if the calling program is unknown. */
        CALLS,
        /** From a service to a caller at which its calls are seen to be in trouble. The search for a cause begins there too. */
        MEASURED_AT,
        /** From a service to the endpoint at which those calls are in trouble. */
        CALLED_AT,
        /** From an endpoint to the instance that answered the calls to it, as a pod does at a node port. */
        ANSWERED_BY,
        /** From an address or a name, as an endpoint without a port, to a host or a container. Also from a dependency to its endpoint or product. */
        RESOLVES_TO
    }
}
