package io.gossamer.tracing.api;

/** Zipkin's storage kit on a single daemon. */
final class ZipkinKitOneNodeTest extends ZipkinKit {
    ZipkinKitOneNodeTest() {
        super(1);
    }
}
