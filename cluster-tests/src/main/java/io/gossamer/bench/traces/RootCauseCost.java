package io.gossamer.bench.traces;

import com.google.protobuf.ByteString;
import io.gossamer.bench.report.Figures;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.storage.trace.Attributes;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Asks for the same fault in 100,000 spans and in a million, in turns, and compares the time and the daemons' CPU time. */
final class RootCauseCost {
    private static final int SERVICES = 5;
    private static final int SPANS_PER_TRACE = 2 * SERVICES;
    private static final int SMALL_SPANS = 100_000;
    private static final int TRACES_PER_BATCH = 250;
    private static final int ROUNDS = 7;
    private static final long MILLI = 1_000_000;
    private static final Duration BASELINE = Duration.ofMinutes(8);
    private static final Duration WHOLE = Duration.ofMinutes(10);
    private static final String FAULTY = "service-3";

    private final List<TraceServer> servers;
    private final Figures figures;
    private final Random random = new Random(1);

    RootCauseCost(List<TraceServer> servers, Figures figures) {
        this.servers = servers;
        this.figures = figures;
    }

    void run() throws IOException {
        List<Instant> starts = List.of(Instant.parse("2024-03-01T00:00:00Z"), Instant.parse("2024-04-01T00:00:00Z"));
        load(starts.get(0), SMALL_SPANS);
        load(starts.get(1), 10 * SMALL_SPANS);
        double[][] seconds = new double[2][ROUNDS];
        double[][] cpu = new double[2][ROUNDS];
        int found = 0;
        for (int round = -2; round < ROUNDS; round++) {
            for (int size = 0; size < 2; size++) {
                double cpuBefore = cpuSeconds();
                long before = System.nanoTime();
                Instant start = starts.get(size);
                List<CauseSuspect> suspects = RootCauseBench.ask(
                        servers.get(0), "start=" + start.plus(BASELINE) + "&end=" + start.plus(WHOLE));
                if (round >= 0) {
                    seconds[size][round] = (System.nanoTime() - before) / 1e9;
                    cpu[size][round] = cpuSeconds() - cpuBefore;
                    found +=
                            suspects.size() == 1 && suspects.get(0).getService().equals(FAULTY) ? 1 : 0;
                }
            }
        }
        figures.atLeast("cost_queries_answered_correctly", found, 2 * ROUNDS);
        double time = figures.put("query_seconds_100k_spans", median(seconds[0]));
        figures.atMost("time_ratio_at_10x_spans", median(seconds[1]) / time, 2);
        double work = figures.put("query_cpu_seconds_100k_spans", median(cpu[0]));
        figures.atMost("cpu_ratio_at_10x_spans", median(cpu[1]) / work, 2);
    }

    private double cpuSeconds() {
        return servers.stream().mapToDouble(TraceServer::cpuSeconds).sum();
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    /** A chain of services, each of which reports to one daemon. The last service calls a database. */
    private void load(Instant start, int spans) {
        int traces = spans / SPANS_PER_TRACE;
        for (int first = 0; first < traces; first += TRACES_PER_BATCH) {
            List<ResourceSpans.Builder> batches = new ArrayList<>();
            for (int service = 0; service < SERVICES; service++) {
                ResourceSpans.Builder batch = ResourceSpans.newBuilder();
                batch.getResourceBuilder().addAttributes(Attributes.of("service.name", "service-" + service));
                batch.addScopeSpansBuilder();
                batches.add(batch);
            }
            for (int trace = first; trace < first + TRACES_PER_BATCH; trace++) {
                long offset = WHOLE.toNanos() / traces * trace;
                addTrace(batches, start.toEpochMilli() * MILLI + offset, offset >= BASELINE.toNanos());
            }
            for (int service = 0; service < SERVICES; service++) {
                RootCauseBench.post(
                        servers.get(service % servers.size()),
                        "/v1/traces",
                        TracesData.newBuilder()
                                .addResourceSpans(batches.get(service))
                                .build()
                                .toByteArray());
            }
        }
    }

    private void addTrace(List<ResourceSpans.Builder> batches, long startNanos, boolean faulty) {
        ByteString trace = id(16);
        ByteString spanId = id(8);
        long nanos = 0;
        for (int depth = SPANS_PER_TRACE - 1; depth >= 0; depth--) {
            boolean server = depth % 2 == 0;
            boolean slow = faulty && server && FAULTY.equals("service-" + depth / 2);
            nanos += (long) ((slow ? 80 : 2) * MILLI * Math.exp(0.3 * random.nextGaussian()));
            ByteString parentId = depth == 0 ? ByteString.EMPTY : id(8);
            batches.get(depth / 2)
                    .getScopeSpansBuilder(0)
                    .addSpans(Span.newBuilder()
                            .setTraceId(trace)
                            .setSpanId(spanId)
                            .setParentSpanId(parentId)
                            .setName(server ? "GET /items" : "GET")
                            .setKind(server ? Span.SpanKind.SPAN_KIND_SERVER : Span.SpanKind.SPAN_KIND_CLIENT)
                            .setStartTimeUnixNano(startNanos + depth)
                            .setEndTimeUnixNano(startNanos + depth + nanos)
                            .addAttributes(Attributes.of("http.request.method", "GET"))
                            .addAttributes(Attributes.of("url.path", "/items/" + random.nextInt(10_000)))
                            .addAttributes(Attributes.of("http.response.status_code", 200)));
            spanId = parentId;
        }
    }

    private ByteString id(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
