/** Threads that modules share, and scheduled tasks. */
@NullMarked
package io.gossamer.scheduler;

import org.jspecify.annotations.NullMarked;
