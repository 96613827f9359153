/** The OTLP and Zipkin wire formats. */
@NullMarked
package io.gossamer.telemetry.codec;

import org.jspecify.annotations.NullMarked;
