package io.gossamer.lab.stock;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Sends requests with Poisson arrivals and no instrumentation, whether or not earlier ones were answered, and logs each outcome.
 *
 * <p>Each file in a directory is a stream of requests, with the lines {@code rate PER_SECOND}, {@code header NAME: VALUE} and
 * {@code request WEIGHT METHOD URL [BODY]}. In the last two, {@code {N}} stands for a random number from 1 to N.
 */
final class LoadGenerator implements Closeable {
    private static final int PERIOD_MS = 200;
    private static final double RATE_MAX = 200;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern RANDOM_NUMBER = Pattern.compile("\\{(\\d+)}");
    private static final List<String> BROWSERS = List.of(
            "Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0",
            "Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/138.0",
            "Mozilla/5.0 (iPhone; CPU iPhone OS 18_5) Safari/604.1");

    private final Path streams;
    private final PrintStream log;
    private final Progress progress;
    private final Random random = new Random();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    LoadGenerator(Path streams, Path logFile, Progress progress) throws IOException {
        this.streams = streams;
        this.log = new PrintStream(Files.newOutputStream(logFile), true, StandardCharsets.UTF_8);
        this.progress = progress;
        log.println(RequestLog.HEADER);
    }

    /** @param trustStore holds the authority of the application's certificates */
    void start(Path trustStore) throws IOException, GeneralSecurityException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(trustStore.toFile(), (char[]) null));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(tls)
                .build();
        var unused = timer.scheduleAtFixedRate(() -> planPeriod(client), 0, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    private void planPeriod(HttpClient client) {
        try (Stream<Path> files = Files.list(streams)) {
            files.forEach(file -> plan(client, file));
        } catch (IOException unreadable) {
            progress.say("Cannot list the streams of requests: " + unreadable);
        }
    }

    private void plan(HttpClient client, Path file) {
        String name = String.valueOf(file.getFileName());
        try {
            double rate = 0;
            Map<String, String> headers = new LinkedHashMap<>();
            List<String[]> requests = new ArrayList<>();
            for (String line : Files.readAllLines(file)) {
                String[] words = line.split(" ", 3);
                switch (words[0]) {
                    case "rate" -> rate = Math.min(Double.parseDouble(words[1]), RATE_MAX);
                    case "header" -> headers.put(words[1].replace(":", ""), words[2]);
                    case "request" -> {
                        for (int i = Integer.parseInt(words[1]); i > 0; i--) {
                            requests.add(words[2].split(" ", 2));
                        }
                    }
                    default -> throw new IllegalArgumentException("unknown line: " + line);
                }
            }
            for (double atMs = gapMs(rate); atMs < PERIOD_MS; atMs += gapMs(rate)) {
                String[] chosen = requests.get(random.nextInt(requests.size()));
                HttpRequest request = request(chosen[0], chosen[1], headers);
                var unused =
                        timer.schedule(() -> send(client, name, request), (long) (atMs * 1000), TimeUnit.MICROSECONDS);
            }
        } catch (IOException | RuntimeException invalid) {
            if (!timer.isShutdown()) {
                progress.say("Cannot send the requests of " + name + ": " + invalid);
            }
        }
    }

    private double gapMs(double rate) {
        return rate > 0 ? 1000 * random.nextExponential() / rate : Double.POSITIVE_INFINITY;
    }

    private HttpRequest request(String method, String template, Map<String, String> headers) {
        String[] urlAndBody = RANDOM_NUMBER
                .matcher(template)
                .replaceAll(match -> String.valueOf(1 + random.nextInt(Integer.parseInt(match.group(1)))))
                .split(" ", 2);
        int user = 1 + random.nextInt(250);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(urlAndBody[0]))
                .method(
                        method,
                        urlAndBody.length == 1
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(urlAndBody[1]))
                .timeout(TIMEOUT)
                .setHeader("User-Agent", BROWSERS.get(user % BROWSERS.size()))
                .setHeader("X-Forwarded-For", "198.51.100." + user);
        headers.forEach(request::setHeader);
        return request.build();
    }

    private void send(HttpClient client, String stream, HttpRequest request) {
        long atMs = System.currentTimeMillis();
        long began = System.nanoTime();
        var unused = client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .whenComplete((response, failure) -> log.println(new RequestLog.Request(
                                atMs,
                                stream,
                                response == null ? 0 : response.statusCode(),
                                (System.nanoTime() - began) / 1_000_000)
                        .toCsv()));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        log.close();
    }
}
