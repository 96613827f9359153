/** The helper that opens the logs of programs for a daemon that may not read them, and the socket between the two. */
@NullMarked
package io.gossamer.logs.helper;

import org.jspecify.annotations.NullMarked;
