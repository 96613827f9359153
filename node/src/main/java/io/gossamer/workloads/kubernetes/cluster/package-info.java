/** The leader's view of the workloads, and the alerts and changes that follow from it. */
@NullMarked
package io.gossamer.workloads.kubernetes.cluster;

import org.jspecify.annotations.NullMarked;
