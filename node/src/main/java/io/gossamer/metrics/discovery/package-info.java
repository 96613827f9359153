/** Sources of scrape targets, one for each kind of {@code *_sd_configs}. */
@NullMarked
package io.gossamer.metrics.discovery;

import org.jspecify.annotations.NullMarked;
