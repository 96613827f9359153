/** Watches a Kubernetes cluster. Each daemon follows its own node's pods, and the leader follows the workloads. */
@NullMarked
package io.gossamer.kubernetes;

import org.jspecify.annotations.NullMarked;
