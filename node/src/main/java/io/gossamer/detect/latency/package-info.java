/** Alerts from the measuring nodes' change points and forecasts. */
@NullMarked
package io.gossamer.detect.latency;

import org.jspecify.annotations.NullMarked;
