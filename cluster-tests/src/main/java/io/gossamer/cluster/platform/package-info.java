/** Private hosts with a real systemd or Kubernetes, made by the scripts in {@code cluster-tests/platforms}. */
@NullMarked
package io.gossamer.cluster.platform;

import org.jspecify.annotations.NullMarked;
