/** Reads the time, level and fields of log lines. Nothing here fails on a line: what is not understood stays text. Pure. */
@NullMarked
package io.gossamer.logs.format;

import org.jspecify.annotations.NullMarked;
