package io.gossamer.tracing.blame;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.tracing.tree.SpanNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A call from one host to another.
 *
 * @param startNanos by the caller's clock
 * @param serverStartNanos by the callee's clock
 * @param served false for a failed call that has no server span
 */
public record RemoteCall(
        String from,
        String to,
        long startNanos,
        long clientNanos,
        long serverStartNanos,
        long serverNanos,
        boolean served) {
    private static final List<String> ADDRESS_KEYS =
            List.of("network.peer.address", "server.address", "net.peer.ip", "net.peer.name", Attributes.REMOTE_IPV4);

    /**
     * The cross-host call that a span makes, if any. The server spans of retries add up.
     *
     * @param nodeAt finds the node that has an address or host name
     */
    public static Optional<RemoteCall> of(SpanNode client, Function<String, Optional<String>> nodeAt) {
        if (!client.isClient() || !client.timed || client.durationNanos == 0) {
            return Optional.empty();
        }
        if (client.children().isEmpty() && client.error) {
            return client.records.stream()
                    .flatMap(record -> record.span().getAttributesList().stream())
                    .filter(attribute -> ADDRESS_KEYS.contains(attribute.getKey()))
                    .flatMap(attribute -> nodeAt.apply(Attributes.text(attribute.getValue())).stream())
                    .filter(node -> !node.equals(client.host))
                    .findFirst()
                    .map(node -> new RemoteCall(
                            client.host, node, client.startNanos, client.durationNanos, client.startNanos, 0, false));
        }
        List<SpanNode> servers = client.children().stream()
                .filter(child -> child.isServer() && child.timed)
                .toList();
        long serverNanos = Math.min(
                client.durationNanos,
                servers.stream().mapToLong(server -> server.durationNanos).sum());
        return servers.stream()
                .filter(server -> !server.host.equals(client.host))
                .findFirst()
                .map(server -> new RemoteCall(
                        client.host,
                        server.host,
                        client.startNanos,
                        client.durationNanos,
                        server.startNanos,
                        serverNanos,
                        true));
    }

    /** The time outside the server span. It is a difference of durations, so clock skew does not affect it. */
    public long transitNanos() {
        return clientNanos - serverNanos;
    }
}
