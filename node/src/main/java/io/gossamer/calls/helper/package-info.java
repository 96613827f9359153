/** Starts the observer of calls as a helper process, and passes it the host's settings. */
@NullMarked
package io.gossamer.calls.helper;

import org.jspecify.annotations.NullMarked;
