package io.gossamer.logs.format;

/**
 * When a line was read. It supplies what a timestamp leaves out.
 *
 * @param fresh whether the line is known to have been written within the last seconds
 */
public record ReadTime(long unixNanos, boolean fresh) {}
