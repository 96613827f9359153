package io.gossamer.tracing.query;

import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CLIENT;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CONSUMER;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_INTERNAL;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_PRODUCER;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_SERVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.ByteString;
import io.gossamer.core.rpc.Replies;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.LinkMinute;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.TraceSpan;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.Shards;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Verdicts on whole traces, from the query to the reply. Node nX has the address 10.0.0.X, and a healthy round trip takes 0.3 ms. */
final class CallShapesTest implements Shards {
    private static final long MILLI = 1_000_000;
    private static final long START_NANOS = TestMesh.NOW_MILLIS * MILLI;
    private static final long HEALTHY_NANOS = 300_000;

    private final List<TestSpan> spans = new ArrayList<>();
    private final Map<Set<String>, Long> delays = new HashMap<>();

    private final class TestSpan {
        final Span.Builder span = Span.newBuilder();
        final Resource.Builder resource = Resource.newBuilder();
        final String receiver;

        TestSpan(String receiver, Span.SpanKind kind, double start, double millis) {
            this.receiver = receiver;
            spans.add(this);
            span.setTraceId(TraceId.parse("1").bytes())
                    .setSpanId(ByteString.copyFrom(
                            ByteBuffer.allocate(8).putLong(spans.size()).array()))
                    .setName("span " + spans.size())
                    .setKind(kind)
                    .setStartTimeUnixNano(START_NANOS + (long) (start * MILLI))
                    .setEndTimeUnixNano(START_NANOS + (long) ((start + millis) * MILLI));
        }

        /** A child in the same process. */
        TestSpan child(Span.SpanKind kind, double start, double millis) {
            TestSpan child = new TestSpan(receiver, kind, start, millis);
            child.span.setParentSpanId(span.getSpanId());
            child.resource.mergeFrom(resource.build());
            return child;
        }

        TestSpan remote(String node, String service, Span.SpanKind kind, double start, double millis) {
            TestSpan child = new TestSpan(node, kind, start, millis).on("service.name", service);
            child.span.setParentSpanId(span.getSpanId());
            return child;
        }

        TestSpan servedBy(String node, double start, double millis) {
            return remote(node, "back", SPAN_KIND_SERVER, start, millis);
        }

        TestSpan with(String key, String value) {
            span.addAttributes(Attributes.of(key, value));
            return this;
        }

        TestSpan on(String key, String value) {
            resource.addAttributes(Attributes.of(key, value));
            return this;
        }

        TestSpan failed() {
            span.setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
            return this;
        }

        SpanRecord record() {
            return new SpanRecord(
                    new Origin(resource.build(), "", InstrumentationScope.getDefaultInstance(), ""), span.build());
        }
    }

    @Override
    public Set<String> nodes() {
        return Set.of("n1", "n2", "n3");
    }

    @Override
    public Optional<String> nodeAt(String address) {
        return Optional.of(address.replace("10.0.0.", "n")).filter(nodes()::contains);
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request) {
        assertThat(nodes()).containsAll(nodes);
        Replies replies = new Replies(new HashMap<>(), new HashMap<>());
        for (String node : nodes) {
            ShardReply.Builder reply = ShardReply.newBuilder();
            if (request.hasFetch()) {
                Otlp.resourceSpans(spans.stream()
                                .filter(span -> span.receiver.equals(node))
                                .map(TestSpan::record)
                                .toList())
                        .forEach(each -> reply.addResourceSpans(each.toByteString()));
            }
            for (LinkMinute minute : request.getLinks().getMinutesList()) {
                for (int i = 0; i < 6 && minute.getFrom().equals(node) && nodes().contains(minute.getTo()); i++) {
                    long start = (minute.getMinute() * 60 + i * 10L) * 1000 * MILLI;
                    long rtt = HEALTHY_NANOS + delays.getOrDefault(Set.of(node, minute.getTo()), 0L);
                    reply.addWindows(ProbeWindow.newBuilder()
                            .setTo(minute.getTo())
                            .setStartNanos(start)
                            .setEndNanos(start + 10_000 * MILLI)
                            .setSent(10)
                            .setRttNanos(rtt)
                            .setRttMaxNanos(rtt)
                            .setBaselineNanos(HEALTHY_NANOS));
                }
            }
            replies.answers().put(node, reply.build());
        }
        return replies;
    }

    private void delay(String a, String b, long millis) {
        delays.put(Set.of(a, b), millis * MILLI);
    }

    /** Starts another trace. */
    private TestSpan request(String receiver, double millis) {
        spans.clear();
        return new TestSpan(receiver, SPAN_KIND_SERVER, 0, millis).on("service.name", "front");
    }

    private GetTraceReply trace() {
        return new TraceQueries(this, () -> TestMesh.NOW_MILLIS, () -> 0)
                .getTrace(GetTraceRequest.newBuilder().setTraceId("1").build());
    }

    private List<CallAttribution> calls() {
        return trace().getSpansList().stream()
                .filter(TraceSpan::hasCall)
                .map(TraceSpan::getCall)
                .toList();
    }

    /** The trace's verdict, then the distinct verdicts of its calls. */
    private String verdicts() {
        return trace().getSummary().getVerdict() + ": "
                + String.join(
                        ", ",
                        calls().stream()
                                .map(call -> call.getCause() + " " + call.getFrom() + ">" + call.getTo())
                                .distinct()
                                .toList());
    }

    private List<Long> criticalMillis() {
        return trace().getSpansList().stream()
                .map(span -> Math.round(1000
                        * span.getCriticalPathList().stream()
                                .mapToDouble(TraceSpan.Interval::getDurationSeconds)
                                .sum()))
                .toList();
    }

    @Test
    void aCalleeWithoutSpansIsFoundByAnyAddressAttribute() {
        delay("n1", "n3", 35);
        Map.of(
                        "server.address",
                        "n3",
                        "network.peer.address",
                        "10.0.0.3",
                        "net.peer.name",
                        "n3:5432",
                        "url.full",
                        "http://10.0.0.3:9200/_search")
                .forEach((key, value) -> {
                    request("n1", 45).child(SPAN_KIND_CLIENT, 2, 40).with(key, value);
                    assertThat(verdicts()).as(key).isEqualTo("network: delay n1>n3");
                    assertThat(calls().get(0).getNetworkSeconds()).isEqualTo(0.0353);
                });
    }

    @Test
    void aSlowQueryIsTheDatabaseUnlessItsLinkIsInDoubt() {
        request("n1", 505).child(SPAN_KIND_CLIENT, 2, 500).with("server.address", "n3");
        assertThat(verdicts()).isEqualTo("application: server n1>n3");
        delay("n1", "n3", 35);
        assertThat(verdicts()).isEqualTo("unknown: inconclusive n1>n3");
        delay("n1", "n3", 3);
        assertThat(verdicts()).isEqualTo("application: server n1>n3");
    }

    @Test
    void anUnjudgedCallKeepsTheNetworkFromBeingCleared() {
        TestSpan root = request("n1", 100);
        root.child(SPAN_KIND_CLIENT, 0, 10).servedBy("n2", 0, 9.5);
        assertThat(verdicts()).isEqualTo("application: server n1>n2");
        TestSpan query = root.child(SPAN_KIND_CLIENT, 10, 85);
        assertThat(trace().getSummary().getVerdictText()).contains("neither a server span nor a server.address");
        assertThat(verdicts()).isEqualTo("unknown: server n1>n2");
        query.with("server.address", "db.example.org");
        assertThat(verdicts()).isEqualTo("unknown: server n1>n2, unmeasured n1>db.example.org");
        query.span.clearAttributes();
        query.with("server.address", "localhost");
        assertThat(verdicts()).isEqualTo("application: server n1>n2");
    }

    @Test
    void sequentialCallsAddUpAndParallelCallsDoNot() {
        delay("n2", "n3", 4);
        TestSpan middle = request("n1", 470).child(SPAN_KIND_CLIENT, 1, 465).servedBy("n2", 1, 464);
        for (int i = 0; i < 25; i++) {
            middle.child(SPAN_KIND_CLIENT, 2 + 18.5 * i, 18.5)
                    .remote("n3", "store", SPAN_KIND_SERVER, 4 + 18.5 * i, 14);
        }
        assertThat(verdicts()).isEqualTo("network: server n1>n2, delay n2>n3");
        assertThat(trace().getSummary().getNetworkCall().getNetworkSeconds()).isCloseTo(25 * 0.0043, within(1e-6));
        assertThat(trace().getSummary().getVerdictText())
                .contains("25 calls over this link add up to 108 ms of the request's 470 ms");

        TestSpan root = request("n2", 60);
        for (int i = 0; i < 25; i++) {
            root.child(SPAN_KIND_CLIENT, 1, 54.5).servedBy("n3", 3, 50);
        }
        assertThat(verdicts()).isEqualTo("application: server n2>n3");
    }

    @Test
    void aServerThatWaitsForManySlowedQueriesIsDownstream() {
        delay("n2", "n3", 4);
        TestSpan middle = request("n1", 140).child(SPAN_KIND_CLIENT, 1, 135).servedBy("n2", 1, 134);
        for (int i = 0; i < 25; i++) {
            middle.child(SPAN_KIND_CLIENT, 2 + 5 * i, 5).with("server.address", "n3");
        }
        assertThat(verdicts()).isEqualTo("network: downstream n1>n2, delay n2>n3");
    }

    @Test
    void eachCallerOverOneSlowLinkIsListed() {
        delay("n1", "n2", 80);
        request("n1", 175)
                .child(SPAN_KIND_CLIENT, 0, 171)
                .servedBy("n2", 80, 90)
                .child(SPAN_KIND_CLIENT, 82, 84)
                .with("server.address", "n1");
        assertThat(trace().getSummary().getNetworkCall().getNetworkSeconds()).isCloseTo(0.1606, within(1e-6));
        assertThat(trace().getSummary().getNetworkCallsList())
                .extracting(call -> call.getFrom() + ">" + call.getTo() + " " + call.getWaitingServicesList())
                .containsExactlyInAnyOrder("n1>n2 [front]", "n2>n1 [back, front]");
    }

    @Test
    void aSlowedCallDoesNotDecideARequestThatIsSlowForAnotherReason() {
        delay("n1", "n2", 4);
        request("n1", 2_000).child(SPAN_KIND_CLIENT, 0, 6).servedBy("n2", 2, 1);
        assertThat(verdicts()).isEqualTo("application: delay n1>n2");
    }

    @Test
    void aTimeoutShorterThanTheRoundTripIsTheNetwork() {
        delay("n1", "n2", 153);
        for (double serverMillis : new double[] {3, 95, 160}) {
            request("n1", 101).failed().child(SPAN_KIND_CLIENT, 0, 100).failed().servedBy("n2", 77, serverMillis);
            assertThat(verdicts()).isEqualTo("network: delay n1>n2");
            assertThat(calls().get(0).getFailedInTransit()).isTrue();
            assertThat(calls().get(0).getEvidence())
                    .startsWith("The client gave up after 100 ms, before a reply could arrive.");
        }
        delay("n1", "n2", 0);
        assertThat(calls().get(0).getEvidence()).isEqualTo("The client gave up after 100 ms; the server took 160 ms.");
        delay("n1", "n2", 30);
        request("n1", 101).child(SPAN_KIND_CLIENT, 0, 100).failed().servedBy("n2", 15, 90);
        assertThat(verdicts()).isEqualTo("network: delay n1>n2");
    }

    @Test
    void spansFromAGatewayArePlacedByTheirResource() {
        delay("n1", "n2", 50);
        for (String key : List.of("host.name", "k8s.node.name", "host.ip")) {
            String prefix = key.equals("host.ip") ? "10.0.0." : "n";
            request("n3", 60)
                    .on(key, prefix + 1)
                    .child(SPAN_KIND_CLIENT, 0, 55)
                    .servedBy("n3", 25, 4)
                    .on(key, prefix + 2);
            assertThat(verdicts()).as(key).isEqualTo("network: delay n1>n2");
        }
        request("n1", 60)
                .on("host.name", "n3")
                .child(SPAN_KIND_CLIENT, 0, 55)
                .servedBy("n2", 25, 4)
                .on("host.name", "n3");
        assertThat(verdicts()).as("both ran on one host").isEqualTo(": ");
        request("n1", 60)
                .child(SPAN_KIND_CLIENT, 0, 55)
                .with("server.address", "n2")
                .servedBy("n1", 25, 4);
        assertThat(verdicts()).as("by the client's address").isEqualTo("network: delay n1>n2");
    }

    @Test
    void aMachineOutsideTheMeshIsNotTakenForItsGateway() {
        delay("n1", "n2", 50);
        request("n2", 60)
                .on("host.name", "n1")
                .child(SPAN_KIND_CLIENT, 0, 55)
                .servedBy("n2", 25, 4)
                .on("host.name", "legacy");
        assertThat(verdicts()).isEqualTo("unknown: unmeasured n1>legacy");
        request("n1", 60)
                .on("host.name", "ip-1")
                .child(SPAN_KIND_CLIENT, 0, 55)
                .servedBy("n2", 25, 4)
                .on("host.name", "ip-2");
        assertThat(verdicts()).as("other names of the receivers").isEqualTo("network: delay n1>n2");
        request("n1", 60)
                .on("host.name", "web-7d9f8-x2x4z")
                .child(SPAN_KIND_CLIENT, 0, 55)
                .servedBy("n1", 25, 4)
                .on("host.name", "0123456789ab");
        assertThat(verdicts()).as("containers on one host").isEqualTo(": ");
    }

    @Test
    void aProxyIsNamedAndTheLinksToAndFromItAreJudged() {
        request("n1", 95)
                .child(SPAN_KIND_CLIENT, 0, 90)
                .with("server.address", "lb.internal")
                .servedBy("n2", 40, 4);
        assertThat(verdicts()).isEqualTo("unknown: proxy n1>n2");
        assertThat(calls().get(0).getEvidence()).contains("went through lb.internal");
        request("n1", 95)
                .child(SPAN_KIND_CLIENT, 0, 90)
                .with("server.address", "back.shop.svc")
                .servedBy("n2", 40, 4);
        assertThat(verdicts()).isEqualTo("application: host n1>n2");

        request("n1", 95)
                .child(SPAN_KIND_CLIENT, 0, 90)
                .with("server.address", "10.0.0.3")
                .servedBy("n2", 40, 4);
        delay("n1", "n2", 85);
        assertThat(verdicts()).as("a link that it never crossed").isEqualTo("unknown: proxy n1>n3");
        delay("n3", "n2", 85);
        assertThat(verdicts()).isEqualTo("network: delay n3>n2");
    }

    @Test
    void aMessageIsJudgedAsFarAsItsBroker() {
        TestSpan producer = request("n1", 45).child(SPAN_KIND_PRODUCER, 0, 40);
        producer.remote("n2", "worker", SPAN_KIND_CONSUMER, 840, 10);
        assertThat(verdicts()).isEqualTo("unknown: messaging n1>n2");
        assertThat(calls().get(0).getEvidence()).startsWith("The message was taken up about 800 ms after it was sent.");
        producer.with("server.address", "n3");
        delay("n1", "n3", 35);
        assertThat(verdicts()).isEqualTo("network: delay n1>n3, messaging n1>n2");
    }

    @Test
    void aLargePayloadLeavesCapacityOpen() {
        request("n1", 405)
                .child(SPAN_KIND_CLIENT, 0, 400)
                .with("http.response.body.size", "5000000")
                .servedBy("n2", 1, 4);
        assertThat(verdicts()).isEqualTo("unknown: capacity n1>n2");
        assertThat(calls().get(0).getEvidence()).contains("5,000,000 bytes, or 101.0 Mbit/s");
        delay("n1", "n2", 40);
        assertThat(verdicts()).isEqualTo("network: delay n1>n2");
    }

    @Test
    void aBackgroundTaskIsNotOnTheCriticalPath() {
        TestSpan root = request("n1", 100);
        root.child(SPAN_KIND_INTERNAL, 2, 3_000);
        root.child(SPAN_KIND_CLIENT, 5, 85);
        assertThat(criticalMillis()).containsExactly(15L, 0L, 85L);
        root.failed();
        assertThat(criticalMillis()).containsExactly(15L, 0L, 85L);

        request("n1", 100).failed().child(SPAN_KIND_CLIENT, 5, 3_000);
        assertThat(criticalMillis()).as("a query that it gave up on").containsExactly(5L, 95L);
        request("n1", 100).child(SPAN_KIND_CLIENT, 0, 100).servedBy("n2", 10, 3_000);
        assertThat(criticalMillis()).as("a server that outlasts its client").containsExactly(0L, 10L, 90L);
    }
}
