/** Receives OTLP and Zipkin requests: admission, decoding, storing and counting. */
@NullMarked
package io.gossamer.telemetry.ingest;

import org.jspecify.annotations.NullMarked;
