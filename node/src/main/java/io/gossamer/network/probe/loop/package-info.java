/**
 * The sockets of probing, and the one thread on which all of it happens: STAMP over UDP (RFC 8762), stamped by the kernel where the
 * host can, else by Netty's loop.
 */
package io.gossamer.network.probe.loop;
