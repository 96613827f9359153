/**
 * What this host's kernel knows of the way to somebody, asked without sending anything: by which device, and how large a packet may be.
 */
package io.gossamer.network.probe.kernel.route;
