/** What a daemon knows of the pods on its own node. */
@NullMarked
package io.gossamer.workloads.kubernetes.local;

import org.jspecify.annotations.NullMarked;
