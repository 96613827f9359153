package io.gossamer.diagnosis.spans;

import io.gossamer.topology.ServiceId;

/**
 * A service whose requests or messages stopped, as its alert says.
 *
 * @param condition completes "SERVICE …"
 * @param gone whether its processes are known to have exited or frozen
 * @param stuck whether it is a worker that holds jobs and finishes none
 * @param loss what users lose if it is an entry service
 */
public record Absent(
        ServiceId service,
        String condition,
        long onsetNanos,
        boolean gone,
        boolean stuck,
        boolean entry,
        String loss) {}
