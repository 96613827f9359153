package io.gossamer.diagnosis.rank;

/**
 * Identifies comparable observations.
 *
 * @param service the service that recorded them; for a call, the caller
 * @param peer for a call, the callee or dependency; otherwise empty
 */
record SeriesKey(Signal signal, String service, String operation, String peer) {}
