/** Checks against the previous release: its APIs, its command line, its data and its daemons. See docs/compatibility.md. */
@NullMarked
package io.gossamer.cluster.compatibility;

import org.jspecify.annotations.NullMarked;
