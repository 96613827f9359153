/** Compares a sample of traces with a baseline and ranks the suspects. Pure: no clock, thread or I/O. */
@NullMarked
package io.gossamer.diagnosis.rank;

import org.jspecify.annotations.NullMarked;
