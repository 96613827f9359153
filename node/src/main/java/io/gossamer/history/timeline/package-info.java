/** The long-term record of events and incidents, and its mesh-wide view. */
@NullMarked
package io.gossamer.history.timeline;

import org.jspecify.annotations.NullMarked;
