package io.gossamer.bench.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import io.gossamer.bench.metrics.CounterLoad;
import io.gossamer.bench.metrics.NodeClient;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.IngestStatusRequest;
import io.gossamer.proto.TraceIngestGrpc;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** What a moderate site sends a node, the same for every release: an access log, an application's log, a quiet program's, spans and series. */
@NullMarked
record AgedSite(int lines, boolean json, long endMillis) {
    static final int THREE_DAYS_LINES = 20_000_000;
    static final int FIVE_MINUTES_LINES = THREE_DAYS_LINES / (3 * 24 * 12);
    static final List<String> SERVICES = List.of("nginx", "shop", "cron");

    /** Stands before the name of a service whose lines are pushed. */
    static final String PUSHED = "pushed-";

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** The daemon is never more than two of these behind, so its files stay close in time. */
    private static final int CHUNK_LINES = 50_000;

    private static final int LINES_PER_PUSH = 5_000;
    private static final int SPANS_PER_REQUEST = 2_000;
    private static final DateTimeFormatter ACCESS_TIME =
            DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss Z", Locale.US).withZone(ZoneOffset.UTC);
    private static final List<String> PAGES = List.of("products", "cart", "orders", "users", "search");
    private static final List<String> AGENTS = List.of(
            "Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0",
            "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148",
            "curl/8.5.0");

    long lengthMillis() {
        return 3 * DAY_MILLIS * lines / THREE_DAYS_LINES;
    }

    private long millisOf(long line) {
        return endMillis - lengthMillis() + lengthMillis() * line / lines;
    }

    static String requestId(int line) {
        return HexFormat.of().toHexDigits(new SplittableRandom(line).nextLong());
    }

    /** Appends to the files that the daemon follows, and waits until it has stored all lines. */
    void writeLogs(Path directory, DaemonProcess daemon) throws IOException {
        Random random = new Random(1);
        for (int first = 0; first < lines; first += CHUNK_LINES) {
            List<StringBuilder> texts =
                    SERVICES.stream().map(service -> new StringBuilder()).toList();
            for (int line = first; line < Math.min(lines, first + CHUNK_LINES); line++) {
                int service = serviceOf(line);
                texts.get(service).append(line(service, line, random)).append('\n');
            }
            awaitStored(daemon, first - CHUNK_LINES);
            for (int service = 0; service < SERVICES.size(); service++) {
                Files.writeString(
                        directory.resolve(SERVICES.get(service) + ".log"),
                        texts.get(service),
                        StandardOpenOption.APPEND);
            }
        }
        awaitStored(daemon, lines);
    }

    private static int serviceOf(int line) {
        return line % 15_000 == 0 ? 2 : line % 2;
    }

    /** Sends each node the same lines as a shipper of Loki would, with a stream for each service. */
    void pushLogs(List<NodeClient> nodes) throws IOException, InterruptedException {
        Random random = new Random(1);
        for (int first = 0; first < lines; first += LINES_PER_PUSH) {
            List<List<List<String>>> values = SERVICES.stream()
                    .<List<List<String>>>map(service -> new ArrayList<>())
                    .toList();
            for (int line = first; line < Math.min(lines, first + LINES_PER_PUSH); line++) {
                values.get(serviceOf(line))
                        .add(List.of(millisOf(line) + "000000", line(serviceOf(line), line, random)));
            }
            String body = new Gson()
                    .toJson(Map.of(
                            "streams",
                            IntStream.range(0, SERVICES.size())
                                    .mapToObj(service -> Map.of(
                                            "stream",
                                            Map.of("job", PUSHED + SERVICES.get(service)),
                                            "values",
                                            values.get(service)))
                                    .toList()));
            for (NodeClient node : nodes) {
                if (node.http().post("/loki/api/v1/push", body).statusCode() != 204) {
                    throw new IOException("the node refused pushed lines");
                }
            }
        }
    }

    /** The path of a query of Loki's API about the site's last milliseconds. */
    String loki(String endpoint, String query, long millis) {
        return range("/loki/api/v1/" + endpoint, query, millis);
    }

    /** Up to 288 steps of whole minutes, as a dashboard asks for them. */
    String range(String path, String query, long millis) {
        long minutes = (millis + 59_999) / 60_000;
        String step = (minutes + 287) / 288 + "m";
        return path + "?query=" + URLEncoder.encode(query.replace("STEP", step), UTF_8) + "&step=" + step + "&start="
                + (endMillis / 1000 - 60 * minutes) + "&end=" + endMillis / 1000;
    }

    private static void awaitStored(DaemonProcess daemon, int count) {
        Await.until(
                count + " lines are stored",
                300,
                () -> TraceIngestGrpc.newBlockingStub(daemon.api().getChannel())
                                .ingestStatus(IngestStatusRequest.getDefaultInstance())
                                .getLogs()
                        >= count);
    }

    String line(int service, int line, Random random) {
        Instant time = Instant.ofEpochMilli(millisOf(line));
        int dice = random.nextInt(100);
        int status = dice == 0 ? 502 : dice < 4 ? 404 : dice < 12 ? 304 : 200;
        String method = random.nextInt(5) == 0 ? "POST" : "GET";
        String path = "/api/" + PAGES.get(random.nextInt(PAGES.size())) + "/" + random.nextInt(10_000);
        long millis = Math.round(Math.exp(3.5 + random.nextGaussian()));
        return switch (service) {
            case 0 ->
                "10.7." + random.nextInt(20) + "." + random.nextInt(250) + " - - [" + ACCESS_TIME.format(time) + "] \""
                        + method + " " + path + " HTTP/1.1\" " + status + " " + random.nextInt(20_000) + " \"-\" \""
                        + AGENTS.get(random.nextInt(AGENTS.size())) + "\" " + BigDecimal.valueOf(millis, 3);
            case 1 ->
                LogSearchBench.line(
                                json,
                                "time",
                                time,
                                "level",
                                status == 502 ? "error" : "info",
                                "msg",
                                status == 502 ? "upstream timed out" : "request served",
                                "method",
                                method,
                                "path",
                                path,
                                "status",
                                status,
                                "took",
                                millis + "ms",
                                "request_id",
                                requestId(line))
                        .strip();
            default -> time + " INFO cleaned up " + dice + " sessions";
        };
    }

    /** One span for ten lines, in traces of five. The traces are numbered from 1. */
    void sendSpans(NodeClient node) throws IOException, InterruptedException {
        for (int first = 0; first < lines / 10; first += SPANS_PER_REQUEST) {
            String spans = IntStream.range(first, first + SPANS_PER_REQUEST)
                    .mapToObj(span -> """
        {"traceId":"%s","id":"%s","name":"%s","timestamp":%d,"duration":%d,"localEndpoint":{"serviceName":"shop"}}""".formatted(
                                    requestId(1 + span / 5),
                                    requestId(-span),
                                    PAGES.get(span % 5),
                                    1_000 * millisOf(10L * span),
                                    1_000 + span % 50_000))
                    .collect(Collectors.joining(",", "[", "]"));
            if (node.http().post("/api/v2/spans", spans).statusCode() != 202) {
                throw new IOException("the node refused spans");
            }
        }
    }

    /** 3,000 series for five times as long as the logs. Half of them are replaced daily, and the other half are sent by the executor. */
    void sendSeries(NodeClient node, ExecutorService beside)
            throws IOException, InterruptedException, ExecutionException {
        long start = endMillis - 5 * lengthMillis() + Duration.ofHours(1).toMillis();
        int samples = 120;
        CounterLoad lasting = node.counters(0, 1_500, start);
        CounterLoad daily = lasting;
        for (long millis = start;
                millis + samples * CounterLoad.INTERVAL_MILLIS < endMillis;
                millis += samples * CounterLoad.INTERVAL_MILLIS) {
            if ((millis - start) % DAY_MILLIS == 0) {
                daily = node.counters(1_500 * (int) (1 + (millis - start) / DAY_MILLIS), 1_500, millis);
            }
            Future<Boolean> sending = beside.submit(() -> {
                lasting.send(samples);
                return true;
            });
            daily.send(samples);
            sending.get();
        }
    }
}
