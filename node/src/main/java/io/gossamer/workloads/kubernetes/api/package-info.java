/** Lists and watches objects of the API server. */
@NullMarked
package io.gossamer.workloads.kubernetes.api;

import org.jspecify.annotations.NullMarked;
