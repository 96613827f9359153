/** Spans, logs and application metrics in their own RocksDB. The format is described in docs/trace-storage.md. */
@NullMarked
package io.gossamer.storage.trace;

import org.jspecify.annotations.NullMarked;
