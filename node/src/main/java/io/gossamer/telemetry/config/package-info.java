/** The {@code tracing} section of the configuration. */
@NullMarked
package io.gossamer.telemetry.config;

import org.jspecify.annotations.NullMarked;
