/** Scrape targets in Kubernetes: {@code kubernetes_sd_configs}, annotated pods and the kubelet. */
@NullMarked
package io.gossamer.workloads.kubernetes.scrape;

import org.jspecify.annotations.NullMarked;
