/** The series store: labelled time series in RocksDB. */
@NullMarked
package io.gossamer.storage.series;

import org.jspecify.annotations.NullMarked;
