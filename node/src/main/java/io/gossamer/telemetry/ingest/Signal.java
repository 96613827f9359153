package io.gossamer.telemetry.ingest;

import java.util.Locale;

/** A kind of telemetry. */
public enum Signal {
    SPANS("/v1/traces"),
    LOGS("/v1/logs"),
    METRICS("/v1/metrics");

    final String otlpPath;

    Signal(String otlpPath) {
        this.otlpPath = otlpPath;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
