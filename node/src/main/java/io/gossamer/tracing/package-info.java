/** Queries of traces, and what is derived from spans. */
@NullMarked
package io.gossamer.tracing;

import org.jspecify.annotations.NullMarked;
