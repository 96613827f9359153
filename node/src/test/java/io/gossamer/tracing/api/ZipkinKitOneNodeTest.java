package io.gossamer.tracing.api;

import org.junit.jupiter.api.Tag;

/** Zipkin's storage kit on a single daemon. */
@Tag("soak")
final class ZipkinKitOneNodeTest extends ZipkinKit {
    ZipkinKitOneNodeTest() {
        super(1);
    }
}
