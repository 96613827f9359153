package io.gossamer.workloads.kubernetes.api;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.gossamer.core.outbound.Proxy;
import io.gossamer.text.HostNames;
import io.gossamer.text.Url;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The only class that uses Fabric8, which finds the API server, sets up TLS and renews credentials. Its informers are not used, because
 * they hold each reply whole and load a class for each part of each object. Thread-safe.
 */
final class ApiClient implements AutoCloseable {
    private static final int HEADERS_SECONDS = 60;

    private final Config config;
    private final HttpClient http;

    ApiClient() {
        this(Config.autoConfigure(null), System.getenv());
    }

    ApiClient(Config config, Map<String, String> environment) {
        this.config = config;
        String proxy = proxy(config, environment).orElse(null);
        config.setHttpProxy(proxy);
        config.setHttpsProxy(proxy);
        config.setNoProxy(new String[0]);
        // With a connection for each watch, giving up on a silent one also ends its connection.
        config.setHttp2Disable(true);
        config.setRequestRetryBackoffLimit(0);
        config.setUserAgent("gossamer");
        http = new JdkHttpClientFactory().newBuilder(config).build();
    }

    /** Decides whether the proxy that Fabric8 found applies, because Fabric8 fails on common entries of {@code NO_PROXY}. */
    static Optional<String> proxy(Config config, Map<String, String> environment) {
        Url server = Url.http(config.getMasterUrl());
        String found = server.scheme().equals("http") ? config.getHttpProxy() : config.getHttpsProxy();
        if (found == null || found.isBlank()) {
            return Optional.empty();
        }
        // A proxy outside the cluster cannot reach the address of a service.
        String service = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        String exempt = String.join(
                ",",
                HostNames.isAddress(service) ? service : "",
                environment.getOrDefault("no_proxy", ""),
                String.join(",", Objects.requireNonNullElse(config.getNoProxy(), new String[0])));
        if (Proxy.isExempt(exempt, server)) {
            return Optional.empty();
        }
        // Fabric8 needs the scheme and the port.
        Url url = Url.parse(Url.hasScheme(found) ? found : "http://" + found);
        return Optional.of(url.scheme() + "://" + (url.userInfo().isEmpty() ? "" : url.userInfo() + "@")
                + NetUtil.toSocketAddressString(url.host(), url.port()));
    }

    /** Reads a reply as it arrives. */
    InputStream get(String path, Duration silenceMax) throws IOException, InterruptedException {
        BlockingQueue<Optional<List<ByteBuffer>>> chunks = new LinkedBlockingQueue<>();
        CompletableFuture<HttpResponse<AsyncBody>> pending = http.consumeBytes(
                http.newHttpRequestBuilder()
                        .uri(config.getMasterUrl() + path)
                        .timeout(HEADERS_SECONDS, TimeUnit.SECONDS)
                        .forStreaming()
                        .build(),
                (buffers, body) -> chunks.add(Optional.of(buffers)));
        try {
            HttpResponse<AsyncBody> response = pending.get(HEADERS_SECONDS, TimeUnit.SECONDS);
            if (!response.isSuccessful()) {
                response.body().cancel();
                throw new Refused(response.code());
            }
            var unused = response.body().done().handle((done, failure) -> chunks.add(Optional.empty()));
            return new Body(response.body(), chunks, silenceMax);
        } catch (ExecutionException | TimeoutException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(
                    "no reply from " + config.getMasterUrl() + " ("
                            + Objects.requireNonNullElse(
                                    cause.getMessage(), cause.getClass().getSimpleName()) + ")",
                    e);
        } finally {
            pending.cancel(true);
        }
    }

    /** Asks for more only when it has been read, so a large list is never in memory. */
    private static final class Body extends InputStream {
        private final AsyncBody body;
        private final BlockingQueue<Optional<List<ByteBuffer>>> chunks;
        private final Duration silenceMax;
        private final Deque<ByteBuffer> unread = new ArrayDeque<>();
        private boolean ended;

        Body(AsyncBody body, BlockingQueue<Optional<List<ByteBuffer>>> chunks, Duration silenceMax) {
            this.body = body;
            this.chunks = chunks;
            this.silenceMax = silenceMax;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            while (unread.isEmpty() && !ended) {
                fetch();
            }
            if (unread.isEmpty()) {
                return -1;
            }
            int count = Math.min(length, unread.element().remaining());
            if (!unread.element().get(into, offset, count).hasRemaining()) {
                unread.remove();
            }
            return count;
        }

        private void fetch() throws IOException {
            body.consume();
            try {
                Optional<List<ByteBuffer>> next = chunks.poll(silenceMax.toMillis(), TimeUnit.MILLISECONDS);
                if (next == null) {
                    throw new IOException("the API server has fallen silent");
                }
                ended = next.isEmpty();
                next.orElse(List.of()).stream().filter(ByteBuffer::hasRemaining).forEach(unread::add);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", stopping);
            }
        }

        @Override
        public void close() {
            body.cancel();
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
