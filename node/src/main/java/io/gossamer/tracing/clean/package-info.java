/** The plug-in interface for spans. It is released, so it stays here, though {@code telemetry.clean} calls it. */
@NullMarked
package io.gossamer.tracing.clean;

import org.jspecify.annotations.NullMarked;
