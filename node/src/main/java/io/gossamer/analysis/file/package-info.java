/** Runs the detectors on RTT series saved as CSV. */
@NullMarked
package io.gossamer.analysis.file;

import org.jspecify.annotations.NullMarked;
