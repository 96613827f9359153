package io.gossamer.tracing.query;

import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CLIENT;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CONSUMER;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_PRODUCER;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_SERVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.LinkedTrace;
import io.gossamer.proto.LinkedTracesRequest;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceDependencyLink;
import io.gossamer.proto.ServiceMapNode;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ServiceMapTest {
    private static final int EXACT = 1_000_000;
    private static final long LATER = TestSpan.BASE_NANOS + 10 * TimeRange.MINUTE_NANOS;

    private SummaryMesh mesh;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        mesh = new SummaryMesh(directory);
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    private static ServiceStatsRequest.Builder all() {
        return ServiceStatsRequest.newBuilder();
    }

    private void send(String node, TestSpan... spans) throws Exception {
        mesh.stores.get(node).appendSpans(Stream.of(spans).map(TestSpan::build).toList());
    }

    private static List<String> edges(ServiceDependenciesReply map) {
        return map.getDependenciesList().stream()
                .map(edge ->
                        edge.getCaller() + " > " + edge.getCallee() + " " + edge.getCalls() + "/" + edge.getErrors())
                .toList();
    }

    private static List<String> nodes(ServiceDependenciesReply map) {
        return map.getNodesList().stream()
                .map(node -> (node.getName() + " " + node.getType() + " " + node.getState()).strip())
                .toList();
    }

    /** web calls cart, which reads a database and publishes a message. billing consumes that later, in a trace of its own. */
    private void order(long trace, boolean failed) throws Exception {
        String[] topic = {"messaging.system", "kafka", "messaging.destination.name", "orders"};
        send(
                "n1",
                new TestSpan(trace, 1, 0, "web", SPAN_KIND_SERVER),
                new TestSpan(trace, 2, 1, "web", SPAN_KIND_CLIENT)
                        .with("server.address", "10.0.0.2", "server.port", "8080")
                        .failed(failed));
        send(
                "n2",
                new TestSpan(trace, 3, 2, "cart", SPAN_KIND_SERVER)
                        .with("server.address", "10.0.0.2", "server.port", "8080")
                        .failed(failed),
                new TestSpan(trace, 4, 3, "cart", SPAN_KIND_CLIENT)
                        .with("db.system", "postgresql", "db.name", "shop")
                        .failed(failed),
                new TestSpan(trace, 5, 3, "cart", SPAN_KIND_PRODUCER).with(topic));
        send(
                "n3",
                new TestSpan(-trace, 1, 0, "billing", SPAN_KIND_CONSUMER)
                        .with(topic)
                        .link(trace, 5)
                        .at(LATER, 1_000_000));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "db.system.name=postgresql db.namespace=shop server.address=db server.port=5432 | DATABASE | postgresql://db:5432/shop",
                "db.system=mysql net.peer.name=db                                    | DATABASE | mysql://db",
                "db.system=redis db.namespace=0 network.peer.address=::1 server.port=6379 | CACHE | redis://[::1]:6379",
                "db.system=redis peer.service=sessions                               | CACHE    | sessions",
                "messaging.system=rabbitmq messaging.destination.name=amq.gen-1 messaging.destination.temporary=true | QUEUE | rabbitmq/(temporary)",
                "server.address=api.example.com server.port=443 url.full=https://x/y | ADDRESS  | api.example.com",
                "http.url=https://user:pw@api.example.com:8443/a@b?c                 | ADDRESS  | api.example.com:8443"
            })
    void peersAreNamedAlikeInStoredAndReceivedSpans(String attributes, Peer.Type type, String name) throws Exception {
        TestSpan span = new TestSpan(1, 1, 0, "web", SPAN_KIND_CLIENT).with(attributes.split("[ =]"));
        assertThat(Peer.of(span.build())).isEqualTo(new Peer(type, name));
        send("n1", span);
        assertThat(edges(mesh.map(all(), EXACT))).containsExactly("web > " + name + " 1/0");
    }

    /** The three limits pair everything, a sample that is read from segments, and the stored sample. */
    @ParameterizedTest
    @ValueSource(ints = {EXACT, 8_000, 800})
    void theMapIsCompleteAndKeepsRareCallsAndRareFailuresInASample(int pairedSpansMax) throws Exception {
        for (int trace = 1; trace <= 2_000; trace++) {
            order(trace, trace == 77);
        }
        send(
                "n1",
                new TestSpan(5_000, 1, 0, "web", SPAN_KIND_CLIENT)
                        .with("url.full", "https://api.example.com/pay")
                        .failed(true));
        send("n1", new TestSpan(5_001, 1, 0, "web", SPAN_KIND_CLIENT).with("server.address", "lb"));
        send("n3", new TestSpan(5_001, 2, 1, "admin", SPAN_KIND_SERVER));

        ServiceDependenciesReply map = mesh.map(all(), pairedSpansMax);

        assertThat(edges(map))
                .containsExactly(
                        "cart > billing 2000/0",
                        "cart > kafka/orders 2000/0",
                        "cart > postgresql/shop 2000/1",
                        "kafka/orders > billing 2000/0",
                        "web > admin 1/0",
                        "web > api.example.com 1/1",
                        "web > cart 2000/1");
        assertThat(nodes(map))
                .containsExactly(
                        "admin service up",
                        "api.example.com external",
                        "billing service up",
                        "cart service up",
                        "kafka/orders queue",
                        "postgresql/shop database",
                        "web service up");
        assertThat(map.hasEstimate()).isEqualTo(pairedSpansMax != EXACT);
        assertThat(map.getCoverage().getWarningsList()).isEmpty();
        assertThat(map.getDependencies(0))
                .extracting(ServiceDependency::getLinked, ServiceDependency::getVia)
                .containsExactly(true, "kafka/orders");
        assertThat(map.getDependencies(6).getErrorTraceId())
                .isEqualTo(TestSpan.traceId(77).toString());
        assertThat(map.getDependencies(6).getLinksList())
                .extracting(
                        ServiceDependencyLink::getFrom, ServiceDependencyLink::getTo, ServiceDependencyLink::getCalls)
                .containsExactly(tuple("n1", "n2", 2_000L));
    }

    @Test
    void trafficDoesNotGrowWithSpans() throws Exception {
        long[] bytes = new long[2];
        for (int trace = 1; trace <= 16_000; trace++) {
            send("n1", new TestSpan(trace, 1, 0, "web", SPAN_KIND_CLIENT));
            send("n2", new TestSpan(trace, 2, 1, trace % 4 == 0 ? "search" : "cart", SPAN_KIND_SERVER));
            if (trace == 2_000 || trace == 16_000) {
                mesh.replyBytes = 0;
                mesh.stats(all(), 3_000);
                mesh.map(all(), 3_000);
                bytes[trace / 16_000] = mesh.replyBytes;
            }
        }
        assertThat(bytes[1]).isCloseTo(bytes[0], withinPercentage(25));

        ServiceDependenciesReply map = mesh.map(all(), 8_000);
        assertThat(map.getEstimate().getOneIn()).isEqualTo(16);
        assertThat(map.getCoverage().getMissingList()).isEmpty();
        assertThat(map.getDependencies(0).getCalls()).isCloseTo(12_000, withinPercentage(10));
        assertThat(map.getDependencies(1).getCalls()).isCloseTo(4_000, withinPercentage(15));
    }

    @Test
    void aCallMatchesAFilterIfEitherEndDoes() throws Exception {
        List<List<String>> calls =
                List.of(List.of("prod", "prod"), List.of("staging", "staging"), List.of("staging", "prod"));
        for (int trace = 0; trace < 3; trace++) {
            send(
                    "n1",
                    new TestSpan(trace + 1, 1, 0, "web" + trace, SPAN_KIND_CLIENT)
                            .resource("deployment.environment", calls.get(trace).get(0)));
            send(
                    "n2",
                    new TestSpan(trace + 1, 2, 1, "api", SPAN_KIND_SERVER)
                            .resource("deployment.environment", calls.get(trace).get(1)));
        }
        ServiceDependenciesReply map = mesh.map(all().setEnvironment("staging"), EXACT);
        assertThat(edges(map)).containsExactly("web1 > api 1/0", "web2 > api 1/0");
        assertThat(map.getFilterValues().getEnvironmentsList()).containsExactly("prod", "staging");
    }

    @Test
    void consumersLongAfterTheirProducersMakeEdges() throws Exception {
        for (int trace = 1; trace <= 300; trace++) {
            send("n1", new TestSpan(trace, 1, 0, "web", SPAN_KIND_PRODUCER));
            send(
                    "n2",
                    new TestSpan(trace, 2, 1, "mail", SPAN_KIND_CONSUMER)
                            .link(trace, 1)
                            .at(LATER, 1_000));
            send("n2", new TestSpan(trace, 3, 1, "push", SPAN_KIND_CONSUMER).at(LATER, 1_000));
            send(
                    "n3",
                    new TestSpan(-trace, 1, 0, "audit", SPAN_KIND_CONSUMER)
                            .link(trace, 1)
                            .at(LATER, 1_000));
        }
        assertThat(edges(mesh.map(all(), EXACT)))
                .containsExactly("web > audit 300/0", "web > mail 300/0", "web > push 300/0");

        ServiceDependenciesReply withoutProducers = mesh.map(all().setStart(Timestamps.fromNanos(LATER)), EXACT);
        assertThat(edges(withoutProducers))
                .containsExactly("web > audit 300/0", "web > mail 300/0", "web > push 300/0");
        assertThat(withoutProducers.hasEstimate()).isTrue();
    }

    @Test
    void nestedSpansOfOneCallCountOnce() throws Exception {
        send(
                "n1",
                new TestSpan(1, 1, 0, "web", SPAN_KIND_CLIENT).with("db.system", "elasticsearch"),
                new TestSpan(1, 2, 1, "web", SPAN_KIND_CLIENT).with("server.address", "es-1"),
                new TestSpan(2, 1, 0, "web", SPAN_KIND_CLIENT).with("server.address", "api.example.com"),
                new TestSpan(2, 2, 1, "web", SPAN_KIND_CLIENT).with("server.address", "api.example.com"));
        assertThat(edges(mesh.map(all(), EXACT)))
                .containsExactly("web > api.example.com 1/0", "web > elasticsearch 1/0");
    }

    @Test
    void aServiceWhoseHostDiedStaysOnTheMap() throws Exception {
        order(1, false);
        send("n2", new TestSpan(1, 6, 3, "cart", SPAN_KIND_CLIENT).with("server.address", "stock"));
        send("n3", new TestSpan(1, 7, 6, "stock", SPAN_KIND_SERVER));
        send("n2", new TestSpan(2, 1, 0, "web", SPAN_KIND_SERVER));
        mesh.ask(Set.of("n1", "n3"), Rosters.holdRequest("n2", mesh.stores.get("n2"), SummaryMesh.NOW_MILLIS));
        mesh.down.put("n2", "dead");
        send(
                "n1",
                new TestSpan(3, 1, 0, "web", SPAN_KIND_CLIENT)
                        .with("server.address", "10.0.0.2", "server.port", "8080")
                        .failed(true));

        ServiceDependenciesReply map = mesh.map(all(), EXACT);

        assertThat(edges(map))
                .containsExactly(
                        "cart > kafka/orders 0/0",
                        "cart > postgresql/shop 0/0",
                        "cart > stock 0/0",
                        "kafka/orders > billing 1/0",
                        "web > cart 2/1");
        assertThat(map.getDependencies(0).getLastKnown()).isTrue();
        assertThat(nodes(map))
                .contains("cart service down", "web service degraded", "stock service up", "postgresql/shop database");
        assertThat(mesh.stats(all(), EXACT).getUnavailableList())
                .extracting(
                        ServiceMapNode::getName, ServiceMapNode::getState, node -> List.copyOf(node.getDownNodesList()))
                .containsExactly(tuple("cart", "down", List.of("n2")), tuple("web", "degraded", List.of("n2")));
        mesh.down.put("n2", "no answer within 2 s");
        assertThat(nodes(mesh.map(all(), EXACT))).contains("cart service unknown");
    }

    @Test
    void aServiceIsDownAlthoughAnotherNodeKeptOneOfItsTraces() throws Exception {
        order(1, false);
        send("n3", new TestSpan(1, 7, 3, "stock", SPAN_KIND_SERVER));
        SpanRecord copy =
                new TestSpan(1, 3, 2, "cart", SPAN_KIND_SERVER).copiedFrom("n2").build();
        mesh.stores.get("n1").append(Tier.KEPT, List.of(copy), duplicate -> {});
        mesh.ask(Set.of("n1", "n3"), Rosters.holdRequest("n2", mesh.stores.get("n2"), SummaryMesh.NOW_MILLIS));
        mesh.down.put("n2", "dead");

        assertThat(mesh.stats(all(), EXACT).getUnavailableList())
                .extracting(ServiceMapNode::getState, node -> List.copyOf(node.getNodesList()))
                .containsExactly(tuple("down", List.of("n2")));
    }

    @Test
    void aTraceLeadsToTheTracesLinkedToIt() throws Exception {
        for (int trace = 1; trace <= 20; trace++) {
            order(trace, false);
            mesh.storeMillis += 660_000;
            mesh.stores.get("n3").maintain(StoreLimits.DEFAULT);
        }
        mesh.stores.get("n3").summaries().update();
        for (long trace : List.of(3L, 19L)) {
            assertThat(linked(trace))
                    .extracting(
                            LinkedTrace::getDirection,
                            LinkedTrace::getTraceId,
                            LinkedTrace::getSpanId,
                            link -> link.getSummary().getService())
                    .containsExactly(
                            tuple("incoming", TestSpan.traceId(-trace).toString(), "0000000000000005", "billing"));
            assertThat(linked(-trace))
                    .extracting(
                            LinkedTrace::getDirection, link -> link.getSummary().getService())
                    .containsExactly(tuple("outgoing", "web"));
        }
        assertThat(linked(99)).isEmpty();
    }

    private List<LinkedTrace> linked(long trace) {
        return LinkedTraces.find(
                        mesh.queries,
                        LinkedTracesRequest.newBuilder()
                                .setTraceId(TestSpan.traceId(trace).toString())
                                .build())
                .getTracesList();
    }

    @ParameterizedTest
    @ValueSource(ints = {EXACT, 0})
    void oneServicesSpanNamesDoNotDisplaceAnothers(int pairedSpansMax) throws Exception {
        send(
                "n1",
                IntStream.rangeClosed(1, 6_000)
                        .mapToObj(i -> new TestSpan(i, 1, 0, "noisy", SPAN_KIND_SERVER).named("GET /" + i))
                        .toArray(TestSpan[]::new));
        send("n1", new TestSpan(7_000, 1, 0, "quiet", SPAN_KIND_SERVER).named("GET /health"));

        ServiceStatsReply quiet = mesh.stats(all().setService("quiet"), pairedSpansMax);
        assertThat(quiet.getOperationsList())
                .extracting(RequestStats::getOperation)
                .containsExactly("GET /health");
        assertThat(quiet.getCoverage().getWarningsList()).isEmpty();
        ServiceStatsReply noisy = mesh.stats(all().setService("noisy"), pairedSpansMax);
        assertThat(noisy.getOperationsList().stream()
                        .mapToLong(RequestStats::getCount)
                        .sum())
                .isEqualTo(6_000);
        assertThat(noisy.getCoverage().getWarningsList())
                .singleElement()
                .asString()
                .startsWith("noisy has too many span names");
    }
}
