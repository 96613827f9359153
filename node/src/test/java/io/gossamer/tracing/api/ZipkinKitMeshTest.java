package io.gossamer.tracing.api;

import org.junit.jupiter.api.Tag;

/** Zipkin's storage kit with each trace's spans scattered over three daemons. */
@Tag("slow")
final class ZipkinKitMeshTest extends ZipkinKit {
    ZipkinKitMeshTest() {
        super(3);
    }
}
