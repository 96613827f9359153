package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spans that were sent to several nodes count once, also where there are too many to join by id. */
class SpanCopiesTest {
    private static final int TRACES = 4_000;
    private static final int PAIRED_MAX = 8_000;

    private SummaryMesh mesh;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        mesh = new SummaryMesh(directory);
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    /** Shop calls stock, whose replicas share its spans. Shop's spans of the first {@code copied} traces also go to a second node. */
    private void send(int copied) throws Exception {
        List<SpanRecord> shop = new ArrayList<>();
        List<SpanRecord> stock = new ArrayList<>();
        for (int trace = 1; trace <= TRACES; trace++) {
            shop.add(new TestSpan(trace, 1, 0, "shop", SpanKind.SPAN_KIND_SERVER)
                    .failed(trace % 10 == 0)
                    .build());
            shop.add(new TestSpan(trace, 2, 1, "shop", SpanKind.SPAN_KIND_CLIENT)
                    .named("call")
                    .build());
            stock.add(new TestSpan(trace, 3, 2, "stock", SpanKind.SPAN_KIND_SERVER).build());
        }
        mesh.stores.get("n1").appendSpans(shop);
        mesh.stores.get("n2").appendSpans(shop.subList(0, 2 * copied));
        mesh.stores.get("n2").appendSpans(stock.subList(0, TRACES / 2));
        mesh.stores.get("n3").appendSpans(stock.subList(TRACES / 2, TRACES));
    }

    private ServiceStatsReply stats(String service) {
        ServiceStatsReply reply = mesh.stats(ServiceStatsRequest.newBuilder().setService(service), PAIRED_MAX);
        assertThat(reply.getSummarized()).isTrue();
        return reply;
    }

    @Test
    void aServiceThatExportsToTwoNodesCountsOnce() throws Exception {
        send(TRACES);
        assertThat(stats("").getServicesList())
                .extracting(RequestStats::getService, RequestStats::getCount, RequestStats::getErrors)
                .containsExactly(tuple("shop", 4_000L, 400L), tuple("stock", 4_000L, 0L));
        assertThat(stats("").getCoverage().getWarningsList())
                .singleElement()
                .asString()
                .startsWith("Spans of shop were sent to several nodes");
        assertThat(stats("shop").getOperationsList())
                .extracting(RequestStats::getCount)
                .containsExactly(4_000L, 4_000L);
        assertThat(stats("shop").getSeriesList())
                .extracting(RequestStats::getCount)
                .containsExactly(4_000L);
        assertThat(stats("stock").getCoverage().getWarningsList()).isEmpty();
        assertThat(mesh.map(ServiceStatsRequest.newBuilder(), PAIRED_MAX).getDependenciesList())
                .extracting(ServiceDependency::getCallee, ServiceDependency::getCalls)
                .containsExactly(tuple("stock", 4_000L));
    }

    @Test
    void copiesOfSomeSpansAreEstimated() throws Exception {
        send(TRACES / 2);
        assertThat(stats("shop").getServices(0).getCount()).isCloseTo(4_000, withinPercentage(10));
    }

    @Test
    void replicasAreNoCopies() throws Exception {
        send(0);
        assertThat(stats("").getServicesList())
                .extracting(RequestStats::getCount)
                .containsExactly(4_000L, 4_000L);
        assertThat(stats("").getCoverage().getWarningsList()).isEmpty();
    }
}
