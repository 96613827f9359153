/** Parameters and replies that PromQL and LogQL share. */
@NullMarked
package io.gossamer.promql.api;

import org.jspecify.annotations.NullMarked;
