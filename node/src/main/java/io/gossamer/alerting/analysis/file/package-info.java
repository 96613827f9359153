/** Runs the detectors on RTT series saved as CSV. */
@NullMarked
package io.gossamer.alerting.analysis.file;

import org.jspecify.annotations.NullMarked;
