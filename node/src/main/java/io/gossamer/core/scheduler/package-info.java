/** Threads that modules share, and scheduled tasks. */
@NullMarked
package io.gossamer.core.scheduler;

import org.jspecify.annotations.NullMarked;
