/**
 * Measures this node's links by test packets: whom to probe, when, and what came of each probe. What the windows mean is {@code
 * measure}'s business, and the sockets are {@code probe.loop}'s. {@link io.gossamer.network.probe.LinkMeter} is the door.
 */
package io.gossamer.network.probe;
