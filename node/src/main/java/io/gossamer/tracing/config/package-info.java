/** The {@code tracing} section of the configuration. */
@NullMarked
package io.gossamer.tracing.config;

import org.jspecify.annotations.NullMarked;
