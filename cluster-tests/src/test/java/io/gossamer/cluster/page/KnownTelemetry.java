package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.history.LocalHttp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Twenty minutes of requests from shop to payments in two environments, with an outage. Each request has one trace and one log line, and
 * each environment has a gauge. The requests are the truth that views are compared with.
 */
@NullMarked
final class KnownTelemetry {
    static final int SECONDS = 1_200;
    static final List<String> ENVIRONMENTS = List.of("prod", "test");

    /** All its spans and its line start within this second. */
    record Request(String traceId, long second, int millis, String environment, boolean failed) {}

    /** In Unix seconds, on a whole minute. */
    final long start = (System.currentTimeMillis() / 60_000 - 40) * 60;

    final long outageStart = start + 10 * 60 + 35;
    final long outageEnd = outageStart + 61;
    private final List<Request> requests = new ArrayList<>();

    KnownTelemetry(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < SECONDS; i++) {
            long second = start + (i % 2 == 0 ? i : random.nextInt(SECONDS));
            boolean failed = second >= outageStart && second < outageEnd && random.nextBoolean();
            // No two durations are equal, and the longest is that of the oldest request.
            int millis = i == 0 ? 4_000 : 10 + i * 7 % SECONDS;
            requests.add(
                    new Request("%032x".formatted(i + 1), second, millis, ENVIRONMENTS.get(random.nextInt(2)), failed));
        }
    }

    /** An empty environment stands for all. */
    List<Request> between(long from, long to, String environment) {
        return requests.stream()
                .filter(request -> request.second() >= from && request.second() < to)
                .filter(request ->
                        environment.isEmpty() || request.environment().equals(environment))
                .toList();
    }

    /** The value of the gauge {@code Queue.depth}, which is reported in the middle of each minute. */
    long depth(String environment, long second) {
        return 100L * (1 + ENVIRONMENTS.indexOf(environment)) + (second - start) / 60;
    }

    void send(LocalHttp http) throws IOException, InterruptedException {
        for (String environment : ENVIRONMENTS) {
            List<Request> own = between(start, start + SECONDS, environment);
            post(
                    http,
                    "Spans",
                    "traces",
                    "shop",
                    environment,
                    join(own, one -> span(one, 1, 2) + "," + span(one, 2, 3)));
            post(http, "Spans", "traces", "payments", environment, join(own, one -> span(one, 3, 2)));
            post(http, "Logs", "logs", "shop", environment, join(own, KnownTelemetry::line));
            String points = join(
                    IntStream.range(0, SECONDS / 60)
                            .mapToObj(minute -> start + 60L * minute + 30)
                            .toList(),
                    second -> "{'timeUnixNano':'%d000000000','asInt':'%d'}"
                            .formatted(second, depth(environment, second)));
            String others = join(
                    IntStream.range(0, 40).boxed().toList(),
                    n -> gauge("A.filler" + n, "{'timeUnixNano':'%d000000000','asInt':'1'}".formatted(start)));
            post(http, "Metrics", "metrics", "shop", environment, gauge("Queue.depth", points) + "," + others);
        }
    }

    /** Sends so many spans of the service {@code bulk}, evenly over two minutes. */
    static void sendBulk(LocalHttp http, long startSecond, int spans) throws IOException, InterruptedException {
        for (int first = 0; first < spans; first += 10_000) {
            post(
                    http,
                    "Spans",
                    "traces",
                    "bulk",
                    "prod",
                    join(
                            IntStream.range(first, Math.min(spans, first + 10_000))
                                    .boxed()
                                    .toList(),
                            n -> span(
                                    new Request(
                                            "b%031x".formatted(n), startSecond + 120L * n / spans, 5, "prod", false),
                                    1,
                                    2)));
        }
    }

    private static <T> String join(List<T> items, Function<T, String> json) {
        return items.stream().map(json).collect(Collectors.joining(","));
    }

    /** Each span is the child of the one before, and lies within it. */
    private static String span(Request request, int id, int kind) {
        long startNanos = request.second() * 1_000_000_000 + 100_000_000;
        long inset = (id - 1) * 1_000_000L;
        return "{'traceId':'%s','spanId':'%016x','parentSpanId':'%s','name':'buy','kind':%d,'startTimeUnixNano':'%d','endTimeUnixNano':'%d','status':{'code':%d}}"
                .formatted(
                        request.traceId(),
                        id,
                        id == 1 ? "" : "%016x".formatted(id - 1),
                        kind,
                        startNanos + inset,
                        startNanos + request.millis() * 1_000_000L - inset,
                        request.failed() ? 2 : 0);
    }

    private static String line(Request request) {
        return "{'timeUnixNano':'%d200000000','severityNumber':%d,'traceId':'%s','spanId':'%016x','body':{'stringValue':'%s'}}"
                .formatted(
                        request.second(),
                        request.failed() ? 17 : 9,
                        request.traceId(),
                        1,
                        request.failed() ? "card declined" : "order placed");
    }

    private static String gauge(String name, String points) {
        return "{'name':'%s','gauge':{'dataPoints':[%s]}}".formatted(name, points);
    }

    private static void post(
            LocalHttp http, String signal, String path, String service, String environment, String items)
            throws IOException, InterruptedException {
        String field = switch (path) {
            case "traces" -> "spans";
            case "logs" -> "logRecords";
            default -> path;
        };
        String json = """
                {'resource%s':[{'resource':{'attributes':[{'key':'service.name','value':{'stringValue':'%s'}},
                {'key':'service.instance.id','value':{'stringValue':'%s'}},
                {'key':'deployment.environment.name','value':{'stringValue':'%s'}}]},'scope%s':[{'%s':[%s]}]}]}
                """.formatted(signal, service, environment, environment, signal, field, items);
        var reply = http.post("/v1/" + path, json.replace('\'', '"'));
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
    }
}
