/** Compares the calls of each caller and callee with their own past, and asks whether successes were lost. Time is an argument. */
@NullMarked
package io.gossamer.services.calls;

import org.jspecify.annotations.NullMarked;
