/** Commands for long-term history: aggregation, the timeline, reports, export, backup and restore. */
@NullMarked
package io.gossamer.cli.history;

import org.jspecify.annotations.NullMarked;
