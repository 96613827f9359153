/** Draws a bounded sample of whole traces from the nodes that store them. */
@NullMarked
package io.gossamer.diagnosis.sample;

import org.jspecify.annotations.NullMarked;
