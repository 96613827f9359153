/** The registry behind {@code /metrics}. */
package io.gossamer.core.metrics;
