/** Validation, repair, redaction and truncation of telemetry before it is stored. */
@NullMarked
package io.gossamer.tracing.clean;

import org.jspecify.annotations.NullMarked;
