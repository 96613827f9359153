package io.gossamer.cluster.compatibility.stored;

import java.time.Instant;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The OTLP requests and log files that fill a recorded mesh. Ids count up, so that the archives stay small. */
final class Telemetry {
    /** The minutes that each metric has a point in. */
    static final int MINUTES = 150;

    /** Per file. The two files fill one segment, which gets its columns, and leave the rest in the journal. */
    static final int LINES = 3_000;

    private static final String EVERY_KIND = """
            {"name":"depth","gauge":{"dataPoints":[{TIME,"asDouble":%1$d.5,"attributes":[{"key":"queue.name","value":{"stringValue":"a"}}]}]}},
            {"name":"orders","sum":{"aggregationTemporality":2,"isMonotonic":true,"dataPoints":[{TOTAL,"asInt":%2$d}]}},
            {"name":"startless","sum":{"aggregationTemporality":2,"isMonotonic":true,"dataPoints":[{TIME,"asInt":%3$d}]}},
            {"name":"mails","unit":"By","sum":{"aggregationTemporality":1,"isMonotonic":true,"dataPoints":[{DELTA,"asInt":30}]}},
            {"name":"wait","unit":"s","histogram":{"aggregationTemporality":2,"dataPoints":[
              {TOTAL,"count":%1$d0,"sum":%2$d,"explicitBounds":[1,10],"bucketCounts":[0,%1$d0,0]}]}},
            {"name":"size","exponentialHistogram":{"aggregationTemporality":1,"dataPoints":[
              {DELTA,"count":10,"sum":30,"scale":0,"positive":{"offset":1,"bucketCounts":[10]}}]}},
            {"name":"pause","summary":{"dataPoints":[{TOTAL,"count":%1$d0,"sum":%2$d}]}}""";

    private Telemetry() {}

    /** The spans of a trace lie 100 rows apart, which is further than the seek points do. */
    static String spans(int first, int count, Instant start) {
        return traces("shop", first, count, n -> """
                "traceId":"%032x","startTimeUnixNano":"%d","endTimeUnixNano":"%d","status":{"code":%d},
                "attributes":[{"key":"item","value":{"stringValue":"item-%d"}}]""".formatted(
                        1 + n % 100 + n / 1_000 * 100,
                        nanos(start.plusMillis(n)),
                        nanos(start.plusMillis(n + 1 + n % 50)),
                        n % 5_000 == 0 ? 2 : 0,
                        n % 7));
    }

    /** Twenty requests that have just ended. */
    static String requests(String service, int first, Instant now, long millis) {
        return traces(service, first, 20, n -> """
                "traceId":"%032x","startTimeUnixNano":"%d","endTimeUnixNano":"%d"
                """.formatted(n, nanos(now.minusMillis(millis)), nanos(now)));
    }

    private static String traces(String service, int first, int count, IntFunction<String> fields) {
        String spans = join(
                first,
                count,
                n -> "{\"spanId\":\"%016x\",\"name\":\"buy\",\"kind\":2,%s}".formatted(n + 1, fields.apply(n)));
        return "{\"resourceSpans\":[{%s,\"scopeSpans\":[{\"spans\":[%s]}]}]}".formatted(resource(service), spans);
    }

    static String logs(String words, int count, Instant start) {
        String records = join(
                0,
                count,
                n -> "{\"timeUnixNano\":\"%d\",\"body\":{\"stringValue\":\"%s-%d\"}}"
                        .formatted(nanos(start.plusMillis(n)), words, n));
        return "{\"resourceLogs\":[{%s,\"scopeLogs\":[{\"logRecords\":[%s]}]}]}".formatted(resource("shop"), records);
    }

    /** One point of every kind of metric. Each minute counts 60 orders, 30 mails and 10 observations per histogram. */
    static String everyKind(int minute, Instant start) {
        long zero = nanos(start) + 7_123_456_789L;
        long time = zero + minute * 60_000_000_000L;
        return metrics(EVERY_KIND
                .formatted(minute, 60 * minute, 60 * (minute % 40))
                .replace("TOTAL", "\"startTimeUnixNano\":\"" + zero + "\",TIME")
                .replace("DELTA", "\"startTimeUnixNano\":\"" + (time - 60_000_000_000L) + "\",TIME")
                .replace("TIME", "\"timeUnixNano\":\"" + time + "\""));
    }

    /** Three points of the gauge {@code stock}, a minute apart. */
    static String stock(int shelf, Instant start) {
        return metrics("{\"name\":\"stock\",\"gauge\":{\"dataPoints\":[%s]}}".formatted(join(0, 3, n ->
                """
                {"timeUnixNano":"%d","asDouble":%d,"attributes":[{"key":"shelf","value":{"stringValue":"s%d"}}]}""".formatted(nanos(start.plusSeconds(60L * n)), 4_200 + n, shelf))));
    }

    private static String metrics(String metrics) {
        return "{\"resourceMetrics\":[{%s,\"scopeMetrics\":[{\"metrics\":[%s]}]}]}"
                .formatted(resource("shop"), metrics);
    }

    /** The lines span several minutes and two severities, so they fall into several cells. One in a hundred is declined. */
    static String lines(String format, Instant start) {
        return IntStream.range(0, LINES)
                .mapToObj(n -> format.formatted(
                                start.plusMillis(1 + 50L * n),
                                n % 7 == 0 ? "warn" : "info",
                                n % 100 == 0 ? "declined" : "paid",
                                n,
                                200 + n % 3,
                                n % 500)
                        + "\n")
                .collect(Collectors.joining());
    }

    private static String resource(String service) {
        return "\"resource\":{\"attributes\":[{\"key\":\"service.name\",\"value\":{\"stringValue\":\"" + service
                + "\"}}]}";
    }

    private static String join(int first, int count, IntFunction<String> item) {
        return IntStream.range(first, first + count).mapToObj(item).collect(Collectors.joining(","));
    }

    private static long nanos(Instant time) {
        return time.toEpochMilli() * 1_000_000;
    }
}
