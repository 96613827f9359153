/** Admits, cleans and stores spans and logs, for all collectors. */
@NullMarked
package io.gossamer.telemetry;

import org.jspecify.annotations.NullMarked;
