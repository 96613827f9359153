/** Runs lab scenarios in virtual time: the lab's fabric and judge around the daemon's measurement, analysis and alerting code. */
@NullMarked
package io.gossamer.lab.virtual;

import org.jspecify.annotations.NullMarked;
