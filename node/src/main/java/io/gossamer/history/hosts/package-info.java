/** Host evidence: samples of the kernel's counters, their history, and the shortages that they show. */
@NullMarked
package io.gossamer.history.hosts;

import org.jspecify.annotations.NullMarked;
