package io.gossamer.diagnosis.sample;

import io.gossamer.services.requests.SpanOutcome;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.spans.Placement;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a span by the current and earlier OpenTelemetry conventions, and by Zipkin's. */
record SpanFacts(SpanRecord record) {
    private static final Set<String> ESSENTIAL = Set.of(
            "service.version",
            "service.namespace",
            "service.instance.id",
            "deployment.environment",
            "deployment.environment.name",
            "k8s.namespace.name",
            "k8s.pod.name",
            "k8s.node.name",
            "host.name");

    private static final Pattern URL =
            Pattern.compile("\\w+://(?:[^/?#]*@)?(\\[[^]]*]|[^/?#:]*)(?::(\\d{1,5}))?(/[^/?#]*)?.*");

    /** Whether a resource attribute can tell a service's processes apart in a way that helps. */
    static boolean identifies(String key) {
        return !key.equals(Attributes.SERVICE_NAME)
                && !key.startsWith("telemetry.")
                && !key.startsWith("process.command")
                && !key.endsWith(".description");
    }

    /** Whether a resource attribute says which service, version or host it is. These are kept however many others there are. */
    static boolean isEssential(String key) {
        return ESSENTIAL.contains(key);
    }

    boolean failed() {
        return record.error() || httpStatus().startsWith("5");
    }

    String message() {
        String message = record.span().getStatus().getMessage().replaceFirst(":\\s*$", "");
        for (Span.Event event : record.span().getEventsList()) {
            // Some SDKs take the details out of the exception and leave them in the status.
            if (message.isEmpty() || Exceptions.hasCause(event.getAttributesList())) {
                String exception = Exceptions.innermost(event.getAttributesList());
                if (!exception.isEmpty()) {
                    return exception;
                }
            }
        }
        message = message.isEmpty()
                ? first("exception.message", "error.message", "grpc.error_message", "error.type", "error")
                : message;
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
        String system = system();
        String name = address();
        if (!system.isEmpty() && (name.isEmpty() || Placement.isLoopback(name))) {
            name = first("db.namespace", "db.name", "messaging.destination.name");
        }
        return (system + " " + (name.equals(system) ? "" : name)).strip();
    }

    String system() {
        return first("db.system.name", "db.system", "messaging.system");
    }

    String address() {
        String address = first("server.address", "net.peer.name");
        address = address.isEmpty() ? urlPart(1) : address;
        return address.isEmpty() ? socketAddress() : address;
    }

    String socketAddress() {
        return first(
                "network.peer.address",
                "net.peer.ip",
                "net.sock.peer.addr",
                Attributes.REMOTE_IPV4,
                Attributes.REMOTE_IPV6);
    }

    /** The port that it calls, or 0. */
    int port() {
        String port = first(
                "server.port", "net.peer.port", "network.peer.port", "net.sock.peer.port", Attributes.REMOTE_PORT);
        port = port.isEmpty() ? urlPart(2) : port;
        if (port.isEmpty() && !urlPart(1).isEmpty()) {
            return first("url.full", "http.url").startsWith("https") ? 443 : 80;
        }
        return port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0;
    }

    /** The port at which a server span was called, or 0. */
    int ownPort() {
        return Math.max(0, SpanOutcome.number(record, "net.host.port", "server.port"));
    }

    /** The statement of a query, or the first part of a path. A cache's statement holds its key, so that is left out. */
    String detail() {
        String statement = first("db.query.summary", "db.query.text", "db.statement");
        return Peer.of(record).type() == Peer.Type.DATABASE ? Escape.truncate(statement, 300) : urlPart(3);
    }

    private String urlPart(int group) {
        Matcher url = URL.matcher(first("url.full", "http.url"));
        return url.matches() ? Objects.requireNonNullElse(url.group(group), "") : "";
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
