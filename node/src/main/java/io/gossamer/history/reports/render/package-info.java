/** Turns the figures of a report into HTML or PDF. Both formats are drawn from one list of blocks. */
@NullMarked
package io.gossamer.history.reports.render;

import org.jspecify.annotations.NullMarked;
