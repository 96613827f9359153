/** Online statistics of one time series. Time is an argument; values are in seconds; nothing here is thread-safe. */
@NullMarked
package io.gossamer.alerting.analysis.series;

import org.jspecify.annotations.NullMarked;
