package io.gossamer.diagnosis.spans;

import io.gossamer.topology.ServiceId;

/**
 * A service whose requests or messages stopped, as its alert says.
 *
 * @param condition completes "SERVICE …"
 * @param gone whether its processes are known to have exited or frozen
 * @param loss what users lose if it is an entry service
 */
public record Absent(ServiceId service, String condition, long onsetNanos, boolean gone, boolean entry, String loss) {}
