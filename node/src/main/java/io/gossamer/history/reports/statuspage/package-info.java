/** The public status page. A daemon loads these classes only if it serves the page or is asked for it. */
@NullMarked
package io.gossamer.history.reports.statuspage;

import org.jspecify.annotations.NullMarked;
