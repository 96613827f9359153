/** How a collector offers scrape targets. */
@NullMarked
package io.gossamer.inventory.targets;

import org.jspecify.annotations.NullMarked;
