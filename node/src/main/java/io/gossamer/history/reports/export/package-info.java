/** Streaming export of history as CSV, JSON Lines and Parquet. */
@NullMarked
package io.gossamer.history.reports.export;

import org.jspecify.annotations.NullMarked;
