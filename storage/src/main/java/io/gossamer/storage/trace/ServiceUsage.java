package io.gossamer.storage.trace;

/** One service's part of a tier: its estimated size on disk, and when its oldest segment was last written. */
public record ServiceUsage(String service, long diskBytes, long oldestMillis) {}
