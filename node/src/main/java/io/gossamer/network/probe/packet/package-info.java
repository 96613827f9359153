/** STAMP's test packets from the sender's side: how requests are written, and what their replies say of the path. Pure. */
package io.gossamer.network.probe.packet;
