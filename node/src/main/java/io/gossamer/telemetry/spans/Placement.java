package io.gossamer.telemetry.spans;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.text.HostNames;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds the host on which a span ran. That is the member which its resource names, or else the node that received it. The two differ
 * when spans arrive through a gateway collector. For one thread.
 */
public final class Placement {
    private static final List<String> HOST_KEYS =
            List.of("k8s.node.name", "host.name", "host.ip", Attributes.LOCAL_IPV4, Attributes.LOCAL_IPV6);
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1", "0:0:0:0:0:0:0:1");
    /** The host names that Docker and Kubernetes generate. */
    private static final Pattern CONTAINER_NAME = Pattern.compile("\\p{XDigit}{12}|.*-[bcdfghj-np-tv-z24-9]{5}");

    private final Function<String, Optional<String>> lookup;
    private final Map<String, Optional<String>> members = new HashMap<>();
    private final Map<Origin, Optional<String>> named = new HashMap<>();

    /** @param lookup finds the one member that has an address or host name */
    public Placement(Function<String, Optional<String>> lookup) {
        this.lookup = lookup;
    }

    public Optional<String> nodeAt(String address) {
        return members.computeIfAbsent(address, lookup);
    }

    public static boolean isLoopback(String address) {
        return LOOPBACK.contains(address) || address.startsWith("/");
    }

    public Optional<String> namedBy(SpanNode span) {
        return span.records.isEmpty()
                ? Optional.empty()
                : named.computeIfAbsent(span.records.get(0).origin(), origin -> named(resource(span)));
    }

    /** The member that a resource's attributes name. */
    public Optional<String> named(List<KeyValue> resource) {
        for (String key : HOST_KEYS) {
            AnyValue value = Attributes.find(resource, key);
            if (value == null) {
                continue;
            }
            Set<String> nodes = new HashSet<>();
            for (AnyValue each : value.hasArrayValue() ? value.getArrayValue().getValuesList() : List.of(value)) {
                String address = Attributes.text(each);
                if (!isLoopback(address)) {
                    nodeAt(address).or(() -> nodeAt(withoutDomain(address))).ifPresent(nodes::add);
                }
            }
            if (nodes.size() == 1) {
                return Optional.of(nodes.iterator().next());
            }
        }
        return Optional.empty();
    }

    /**
     * Replaces the receiving node in the spans of one trace with their host. A machine that is no member keeps its own name if the
     * receiver is evidently a gateway; otherwise that name is taken for another name of the receiver.
     */
    public void place(List<SpanNode> spans) {
        Map<Origin, Optional<String>> machineNames = new HashMap<>();
        Function<SpanNode, Optional<String>> machineOf =
                span -> machineNames.computeIfAbsent(span.records.get(0).origin(), origin -> machine(span));
        Map<String, Set<String>> machinesByReceiver = new HashMap<>();
        Set<String> gateways = new HashSet<>();
        List<SpanNode> described =
                spans.stream().filter(span -> !span.records.isEmpty()).toList();
        for (SpanNode span : described) {
            Optional<String> member = namedBy(span);
            Set<String> machines = machinesByReceiver.computeIfAbsent(span.host, absent -> new HashSet<>());
            member.or(() -> machineOf.apply(span)).ifPresent(machines::add);
            if (machines.size() > 1 || !member.orElse(span.host).equals(span.host)) {
                gateways.add(span.host);
            }
        }
        for (SpanNode span : described) {
            Optional<String> member = namedBy(span);
            span.host = member.or(() -> gateways.contains(span.host) ? machineOf.apply(span) : Optional.empty())
                    .orElse(span.host);
        }
    }

    private static String withoutDomain(String name) {
        return HostNames.isAddress(name) ? name : name.split("\\.", 2)[0];
    }

    public static List<KeyValue> resource(SpanNode span) {
        return span.records.isEmpty()
                ? List.of()
                : span.records.get(0).origin().resource().getAttributesList();
    }

    /** The name of the span's machine. A container's host name is none. */
    private static Optional<String> machine(SpanNode span) {
        List<KeyValue> resource = resource(span);
        String name = Attributes.text(resource, "k8s.node.name");
        if (name.isEmpty()
                && resource.stream()
                        .noneMatch(each -> each.getKey().startsWith("container.")
                                || each.getKey().startsWith("k8s."))) {
            name = Attributes.text(resource, "host.name");
        }
        return Optional.of(name)
                .filter(each -> !each.isEmpty()
                        && !isLoopback(each)
                        && !CONTAINER_NAME.matcher(each).matches());
    }
}
