package io.gossamer.tracing.api;

/** Zipkin's storage kit with each trace's spans scattered over three daemons. */
final class ZipkinKitMeshTest extends ZipkinKit {
    ZipkinKitMeshTest() {
        super(3);
    }
}
