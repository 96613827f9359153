/** Which probes were lost, which way, in what order they came, and how sure that is. */
package io.gossamer.network.measure.loss;
