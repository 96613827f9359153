/** What runs on the hosts, as the collectors describe it to each other: programs, units and pods. */
@NullMarked
package io.gossamer.inventory;

import org.jspecify.annotations.NullMarked;
