/** Validation, repair, redaction and truncation of telemetry before it is stored. */
@NullMarked
package io.gossamer.telemetry.clean;

import org.jspecify.annotations.NullMarked;
