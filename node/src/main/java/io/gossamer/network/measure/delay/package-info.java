/** What round trips and one-way delays say: distributions, variation, and which way a delay rose. */
package io.gossamer.network.measure.delay;
