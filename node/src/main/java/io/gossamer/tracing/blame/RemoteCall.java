package io.gossamer.tracing.blame;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.spans.Placement;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A call from one host to another.
 *
 * @param to a member, or the name or address of a host outside the mesh
 * @param startNanos by the caller's clock
 * @param serverStartNanos by the callee's clock
 * @param serverNanos of all server spans, which may outlast a client that gave up
 * @param served whether there is a server span
 */
public record RemoteCall(
        String from,
        String to,
        long startNanos,
        long clientNanos,
        long serverStartNanos,
        long serverNanos,
        boolean served,
        Details details) {
    private static final List<String> PEER_KEYS = List.of(
            "network.peer.address",
            "net.sock.peer.addr",
            "net.peer.ip",
            Attributes.REMOTE_IPV4,
            Attributes.REMOTE_IPV6);
    private static final List<String> NAME_KEYS = List.of("server.address", "net.peer.name", "peer.hostname");
    private static final List<String> URL_KEYS = List.of("url.full", "http.url");
    private static final List<String> STATUS_KEYS =
            List.of("http.response.status_code", "http.status_code", "db.response.status_code");
    private static final List<String> REQUEST_SIZE_KEYS = List.of(
            "http.request.body.size",
            "http.request.size",
            "http.request_content_length",
            "messaging.message.body.size");
    private static final List<String> RESPONSE_SIZE_KEYS =
            List.of("http.response.body.size", "http.response.size", "http.response_content_length");
    private static final Pattern SIZE = Pattern.compile("\\d{1,15}");
    private static final int NAME_LENGTH_MAX = 255;

    /**
     * What the spans' attributes add.
     *
     * @param unanswered the client failed, and recorded no response
     * @param payloadBytes the larger of request and response; 0 if not recorded
     * @param upload whether that is the request
     * @param via what the client connected to, if that is not evidently the server's host: a member, a name or an address
     */
    public record Details(
            String caller, String callee, boolean unanswered, long payloadBytes, boolean upload, String via) {}

    /** The {@link #hops} of each span that makes a cross-host call. */
    public static Map<SpanNode, List<RemoteCall>> hopsBySpan(List<SpanNode> spans, Placement placement) {
        Map<SpanNode, List<RemoteCall>> hops = new HashMap<>();
        for (SpanNode span : spans) {
            of(span, placement).ifPresent(call -> hops.put(span, call.hops(placement)));
        }
        return hops;
    }

    /** The cross-host call that a span makes, if any. The server spans of retries add up. */
    public static Optional<RemoteCall> of(SpanNode client, Placement placement) {
        boolean producer = client.kind == SpanKind.SPAN_KIND_PRODUCER;
        if (!(client.isClient() || producer) || !client.timed || client.durationNanos == 0) {
            return Optional.empty();
        }
        List<SpanNode> servers = servers(client);
        List<String> addresses = addresses(client);
        Optional<String> member = firstMember(addresses, servers.isEmpty(), placement);
        boolean unanswered = isUnanswered(client);
        long sent = largest(client, servers, REQUEST_SIZE_KEYS);
        long received = largest(client, servers, RESPONSE_SIZE_KEYS);
        long bytes = Math.max(sent, received);
        if (servers.isEmpty()) {
            Details details = new Details(client.service, client.remoteService, unanswered, bytes, sent > received, "");
            return member.or(() -> addresses.stream().noneMatch(Placement::isLoopback)
                            ? addresses.stream().findFirst()
                            : Optional.empty())
                    .filter(host -> !host.equals(client.host) && isInnermost(client))
                    .map(host -> new RemoteCall(
                            client.host,
                            host,
                            client.startNanos,
                            client.durationNanos,
                            client.startNanos,
                            0,
                            false,
                            details));
        }
        SpanNode server = servers.size() == 1
                ? servers.get(0)
                : servers.stream()
                        .filter(each -> !each.host.equals(client.host))
                        .findFirst()
                        .orElse(servers.get(0));
        // A server that names no host is where the client connected, whichever node received its span.
        boolean hostNamed = placement.namedBy(server).isPresent();
        String host = !hostNamed && server.host.equals(client.host) ? member.orElse(server.host) : server.host;
        String via = via(client, server, host, member, addresses, placement);
        if (host.equals(client.host) && placement.nodeAt(via).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new RemoteCall(
                client.host,
                host.equals(client.host) ? via : host,
                client.startNanos,
                client.durationNanos,
                server.startNanos,
                servers.stream()
                        .map(each -> outermost(each, client))
                        .distinct()
                        .mapToLong(each -> each.durationNanos)
                        .sum(),
                true,
                new Details(client.service, server.service, unanswered, bytes, sent > received, via)));
    }

    private static Optional<String> firstMember(List<String> addresses, boolean withLoopback, Placement placement) {
        for (String address : addresses) {
            if ((withLoopback || !Placement.isLoopback(address))
                    && placement.nodeAt(address).isPresent()) {
                return placement.nodeAt(address);
            }
        }
        return Optional.empty();
    }

    /** The server spans that answer a client span: its children, also behind internal spans such as those of retries or middleware. */
    public static List<SpanNode> servers(SpanNode client) {
        List<SpanNode> servers = new ArrayList<>();
        Deque<SpanNode> pending = new ArrayDeque<>(client.children());
        while (!pending.isEmpty()) {
            SpanNode span = pending.remove();
            if (span.isServer() && span.timed) {
                servers.add(span);
            } else if (span.isLocal()) {
                pending.addAll(span.children());
            }
        }
        return servers;
    }

    /** Time in an internal span that encloses the server span in the server's own service is not transit. */
    private static SpanNode outermost(SpanNode server, SpanNode client) {
        SpanNode outer = server;
        for (SpanNode span = server.parent();
                span != null && span.isLocal() && span.service.equals(server.service) && span.host.equals(server.host);
                span = span.parent()) {
            boolean inCallee = !span.service.equals(client.service) || !span.host.equals(client.host);
            outer = inCallee && span.durationNanos > outer.durationNanos ? span : outer;
        }
        return outer;
    }

    private static long largest(SpanNode client, List<SpanNode> servers, List<String> keys) {
        List<String> sizes = values(client, keys);
        for (SpanNode server : servers) {
            sizes.addAll(values(server, keys));
        }
        long largest = 0;
        for (String size : sizes) {
            largest = SIZE.matcher(size).matches() ? Math.max(largest, Long.parseLong(size)) : largest;
        }
        return largest;
    }

    private static String via(
            SpanNode client,
            SpanNode server,
            String serverHost,
            Optional<String> addressed,
            List<String> addresses,
            Placement placement) {
        List<String> members = new ArrayList<>();
        addressed.ifPresent(members::add);
        for (String peer : values(server, PEER_KEYS)) {
            placement.nodeAt(peer).ifPresent(members::add);
        }
        for (String member : members) {
            if (!member.equals(client.host) && !member.equals(serverHost)) {
                return member;
            }
        }
        if (addressed.isPresent() || addresses.isEmpty()) {
            return "";
        }
        List<String> ownNames = values(server, List.of("network.local.address"));
        ownNames.add(server.service);
        ownNames.add(Attributes.text(Placement.resource(server), "host.name"));
        for (String address : addresses) {
            for (String name : ownNames) {
                if (Placement.isLoopback(address) || address.equals(name) || address.startsWith(name + ".")) {
                    return "";
                }
            }
        }
        return addresses.get(addresses.size() - 1);
    }

    static boolean isUnanswered(SpanNode client) {
        return client.error && values(client, STATUS_KEYS).isEmpty();
    }

    /** False for the span of a client library that wraps the spans of its own calls. */
    static boolean isInnermost(SpanNode client) {
        return client.children().stream()
                .allMatch(child -> child.kind == SpanKind.SPAN_KIND_CONSUMER
                        || (child.isLocal() && child.children().isEmpty()));
    }

    /** Where the client connected, most exact first. */
    static List<String> addresses(SpanNode client) {
        List<String> addresses = values(client, PEER_KEYS);
        addresses.addAll(values(client, NAME_KEYS));
        for (String url : values(client, URL_KEYS)) {
            hostOf(url).ifPresent(addresses::add);
        }
        addresses.replaceAll(address -> Escape.truncate(withoutPort(address), NAME_LENGTH_MAX));
        return addresses;
    }

    private static String withoutPort(String address) {
        if (address.startsWith("[") && address.contains("]")) {
            return address.substring(1, address.indexOf(']'));
        }
        int colon = address.indexOf(':');
        return colon > 0 && colon == address.lastIndexOf(':') ? address.substring(0, colon) : address;
    }

    private static Optional<String> hostOf(String url) {
        try {
            return Optional.ofNullable(new URI(url).getHost());
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    private static List<String> values(SpanNode span, List<String> keys) {
        List<String> values = new ArrayList<>();
        for (String key : keys) {
            for (SpanRecord record : span.records) {
                String value = Attributes.text(record.span().getAttributesList(), key);
                if (!value.isEmpty()) {
                    values.add(value);
                }
            }
        }
        return values;
    }

    /** The links that the call crossed, as far as they are known: two if it passed through another member. */
    public List<RemoteCall> hops(Placement placement) {
        String via = details.via();
        return via.equals(to) || placement.nodeAt(via).filter(via::equals).isEmpty()
                ? List.of(this)
                : List.of(between(from, via), between(via, to));
    }

    private RemoteCall between(String near, String far) {
        return new RemoteCall(near, far, startNanos, clientNanos, serverStartNanos, serverNanos, served, details);
    }

    /** The time outside the server span. It is a difference of durations, so clock skew does not affect it. */
    public long transitNanos() {
        return Math.max(0, clientNanos - serverNanos);
    }
}
