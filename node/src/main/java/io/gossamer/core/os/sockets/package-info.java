/** The kernel's socket tables and network counters. */
package io.gossamer.core.os.sockets;
