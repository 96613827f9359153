package io.gossamer.storage.archive;

import java.time.Duration;

/**
 * How long history is kept and how much disk it may use.
 *
 * @param raw this node's 10-second rows
 * @param rollups this node's minutes and hours, events and incidents
 * @param replicas other nodes' links
 * @param budgetBytes 0 for automatic: 4 GiB plus twice the history that existed when the archive was created
 */
public record RetentionPolicy(Duration raw, Duration rollups, Duration replicas, long budgetBytes) {}
