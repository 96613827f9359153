/** The OTLP and Zipkin wire formats. */
@NullMarked
package io.gossamer.tracing.codec;

import org.jspecify.annotations.NullMarked;
