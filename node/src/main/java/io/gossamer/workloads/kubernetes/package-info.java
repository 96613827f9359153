/** Watches a Kubernetes cluster. Each daemon follows its own node's pods, and the leader follows the workloads. */
@NullMarked
package io.gossamer.workloads.kubernetes;

import org.jspecify.annotations.NullMarked;
