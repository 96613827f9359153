/** Reads the lines of access logs as requests. */
@NullMarked
package io.gossamer.tracing.requests;

import org.jspecify.annotations.NullMarked;
