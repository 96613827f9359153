package io.gossamer.tracing.query;

import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.query.Shards;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A mesh in which only one node is ever asked. */
record OneShard(Shards mesh, Supplier<String> node) implements Shards {
    @Override
    public Set<String> nodes() {
        return only(mesh.nodes());
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request) {
        return ask(nodes, request, null);
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request, @Nullable BiConsumer<String, List<SpanRecord>> direct) {
        return mesh.ask(only(nodes), request, direct);
    }

    private Set<String> only(Set<String> nodes) {
        Set<String> one = new HashSet<>(Set.of(node.get()));
        one.retainAll(nodes);
        return one;
    }
}
