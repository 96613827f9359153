/** The few fields of each Kubernetes object that are kept in memory. */
@NullMarked
package io.gossamer.workloads.kubernetes.model;

import org.jspecify.annotations.NullMarked;
