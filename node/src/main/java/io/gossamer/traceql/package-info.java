/** The TraceQL language: parsing, evaluation on spans and traces, and mergeable metrics. It does no I/O. */
@NullMarked
package io.gossamer.traceql;

import org.jspecify.annotations.NullMarked;
