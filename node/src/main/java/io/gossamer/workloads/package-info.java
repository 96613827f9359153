/** Workloads of container platforms. */
@NullMarked
package io.gossamer.workloads;

import org.jspecify.annotations.NullMarked;
