package io.gossamer.diagnosis.sample;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.Span;

/** Reads a span by the current and earlier OpenTelemetry conventions, and by Zipkin's. */
record SpanFacts(SpanRecord record) {
    /** Whether a resource attribute can tell a service's processes apart in a way that helps. */
    static boolean identifies(String key) {
        return !key.equals(Attributes.SERVICE_NAME)
                && !key.startsWith("telemetry.")
                && !key.startsWith("process.command")
                && !key.endsWith(".description");
    }

    boolean failed() {
        return record.error() || httpStatus().startsWith("5");
    }

    String message() {
        for (Span.Event event : record.span().getEventsList()) {
            String message = Attributes.text(event.getAttributesList(), "exception.message");
            if (!message.isEmpty()) {
                return message;
            }
        }
        String message = record.span().getStatus().getMessage();
        message = message.isEmpty() ? first("exception.message", "error.message", "error.type", "error") : message;
        if (message.isEmpty() || message.equals("true") || message.equals(httpStatus())) {
            return httpStatus().isEmpty() ? "" : "HTTP " + httpStatus();
        }
        return message;
    }

    /** The name of what the span calls, such as "postgresql orders", or empty. */
    String peer() {
        if (!record.remoteService().isEmpty()) {
            return record.remoteService();
        }
        String system = first("db.system.name", "db.system", "messaging.system");
        String name = address();
        if (!system.isEmpty() && (name.isEmpty() || isLoopback(name))) {
            name = first("db.namespace", "db.name", "messaging.destination.name");
        }
        return (system + " " + (name.equals(system) ? "" : name)).strip();
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost") || host.equals("127.0.0.1") || host.equals("::1");
    }

    String address() {
        String address = first(
                "server.address",
                "net.peer.name",
                "network.peer.address",
                "net.peer.ip",
                "net.sock.peer.addr",
                Attributes.REMOTE_IPV4,
                Attributes.REMOTE_IPV6);
        String url = address.isEmpty() ? first("url.full", "http.url") : "";
        int scheme = url.indexOf("://");
        return scheme < 0
                ? address
                : url.substring(scheme + 3).replaceFirst("[/?#].*", "").replaceAll("^.*@|:\\d+$", "");
    }

    private String httpStatus() {
        return first("http.response.status_code", "http.status_code");
    }

    private String first(String... keys) {
        for (String key : keys) {
            String value = Attributes.text(record.span().getAttributesList(), key);
            if (!value.isEmpty()) {
                return value;
            }
        }
        return "";
    }
}
