/** Joins spans with link measurements: whether the network slowed a call, and how far apart two hosts' clocks were. No I/O. */
@NullMarked
package io.gossamer.tracing.blame;

import org.jspecify.annotations.NullMarked;
