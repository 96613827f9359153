/**
 * ICMP as a process without privileges has it: echoes and their replies, and what routers and hosts say of its own datagrams.
 */
package io.gossamer.network.probe.kernel.icmp;
