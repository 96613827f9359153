package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.Shards;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zipkin2.Endpoint;
import zipkin2.Span;

/** A search among 200 stores, of which three hold a span each of every trace: the root on n1, its child on n2, and that one's on n3. */
class DirectorySearchTest implements Shards {
    private static final int NODES = 200;
    private static final int TRACES = 5;
    private static final TraceId ODD_ONE = new TraceId(0, 3);

    private final Map<TraceId, Set<String>> directory = new HashMap<>();
    private final Set<String> fetchedFrom = new HashSet<>();
    private TestMesh mesh;
    private Runnable beforeFetch = () -> {};

    @BeforeEach
    void open(@TempDir Path files) throws Exception {
        mesh = new TestMesh(files, 3);
        for (int trace = 1; trace <= TRACES; trace++) {
            for (int node = 1; node <= 3; node++) {
                mesh.send("n" + node, span(trace, node));
            }
            directory.put(new TraceId(0, trace), Set.of("n1", "n2", "n3"));
        }
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    private static Span.Builder span(int trace, int id) {
        return Span.newBuilder()
                .traceId(0, trace)
                .id(id)
                .parentId(id - 1)
                .name("get")
                .localEndpoint(Endpoint.newBuilder().serviceName("s" + id).build())
                .timestamp((TestMesh.NOW_MILLIS - 60_000 + trace) * 1000)
                .duration(500);
    }

    @Override
    public Set<String> nodes() {
        return IntStream.rangeClosed(1, NODES).mapToObj(i -> "n" + i).collect(Collectors.toSet());
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request) {
        if (request.hasFetch()) {
            beforeFetch.run();
            fetchedFrom.addAll(nodes);
        }
        Map<Boolean, Set<String>> byData =
                nodes.stream().collect(Collectors.partitioningBy(mesh.stores::containsKey, Collectors.toSet()));
        Replies replies = mesh.ask(byData.get(true), request);
        byData.get(false).forEach(node -> replies.answers().put(node, ShardReply.getDefaultInstance()));
        return replies;
    }

    @Override
    public Map<TraceId, Set<String>> holders(List<TraceId> ids) {
        return ids.stream().filter(directory::containsKey).collect(Collectors.toMap(id -> id, directory::get));
    }

    private SearchTracesReply search() {
        return new TraceQueries(this, () -> TestMesh.NOW_MILLIS, () -> 0)
                .searchTraces(SearchTracesRequest.newBuilder().setService("s1").build());
    }

    private void assertWhole(SearchTracesReply reply) {
        assertThat(reply.getTracesList()).hasSize(TRACES).allMatch(trace -> trace.getSpans() == 3);
        assertThat(reply.getTracesList()).extracting(TraceSummary::getTraceId).doesNotHaveDuplicates();
        assertThat(reply.getCoverage().getAsked()).isEqualTo(NODES);
    }

    @Test
    void onlyTheHoldersAreAskedForSpans() {
        assertWhole(search());
        assertThat(fetchedFrom).containsExactlyInAnyOrder("n1", "n2", "n3");
    }

    @Test
    void aTraceThatTheDirectoryLacksIsAskedOfAll() {
        directory.remove(ODD_ONE);

        assertWhole(search());
        assertThat(fetchedFrom).hasSize(NODES);
    }

    @Test
    void aTraceWithAGapIsAskedOfAll() {
        directory.replaceAll((id, holders) -> Set.of("n1", "n3"));

        assertWhole(search());
    }

    @Test
    void aTraceIsNotLostWhenItsEntryLacksTheNodeThatFoundIt() {
        directory.replaceAll((id, holders) -> Set.of("n1", "n2"));

        assertWhole(new TraceQueries(this, () -> TestMesh.NOW_MILLIS, () -> 0)
                .searchTraces(SearchTracesRequest.newBuilder().setService("s3").build()));
    }

    @Test
    void aHolderThatDiesDuringTheSearchIsNamed() {
        beforeFetch = () -> mesh.down.add("n3");

        SearchTracesReply reply = search();

        assertThat(reply.getTracesList()).hasSize(TRACES).allMatch(trace -> trace.getSpans() == 2);
        assertThat(reply.getCoverage().getMissing(0).getNode()).isEqualTo("n3");
    }
}
