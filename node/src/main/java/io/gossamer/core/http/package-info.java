/**
 * The HTTP server of a node: who may ask and how much, and what is at which path, the calls of the gRPC service as JSON under
 * {@code /api/v1}, probes for supervisors, metrics, and the page.
 */
package io.gossamer.core.http;
