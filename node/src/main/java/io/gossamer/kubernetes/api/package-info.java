/** Lists and watches objects of the API server. */
@NullMarked
package io.gossamer.kubernetes.api;

import org.jspecify.annotations.NullMarked;
