/** The settings of HTTP clients that scrape jobs, discovery and remote write share. */
@NullMarked
package io.gossamer.metrics.client;

import org.jspecify.annotations.NullMarked;
