package io.gossamer.inventory;

import java.util.List;

/**
 * A systemd service that should run and does not.
 *
 * @param usualPorts of a well-known server
 */
public record FailedUnit(String program, long sinceMillis, List<Integer> usualPorts) {}
