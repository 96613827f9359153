package io.gossamer.cli.demo;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossamer.model.Endpoint;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.http.logs.OtlpHttpLogRecordExporter;
import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.export.BatchLogRecordProcessor;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A small HTTP service instrumented with the OpenTelemetry SDK. It exports traces, logs and a latency histogram by OTLP/HTTP, and its
 * {@code trace-id} response header gives the request's trace id.
 */
public final class SampleService implements AutoCloseable {
    /** What the service does for a request. An exception fails the request. */
    public interface Handler {
        void handle(SampleService service, URI request) throws IOException, InterruptedException;
    }

    private static final String SCOPE = "gossamer-demo";
    private static final Duration EXPORT_DELAY = Duration.ofMillis(300);
    private static final Duration REQUEST_PERIOD = Duration.ofMillis(250);
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final TextMapGetter<HttpExchange> HEADERS = new TextMapGetter<>() {
        @Override
        public @Nullable String get(@Nullable HttpExchange exchange, String key) {
            return exchange == null ? null : exchange.getRequestHeaders().getFirst(key);
        }
    };

    private final OpenTelemetrySdk sdk;
    private final Tracer tracer;
    private final DoubleHistogram latency;
    private final ExecutorService threads = Executors.newFixedThreadPool(8);
    private final HttpServer server;

    /** @param daemon the base URL of the daemon that receives the telemetry */
    public SampleService(String name, InetSocketAddress address, String daemon, Handler handler) throws IOException {
        server = HttpServer.create(address, 0);
        Resource resource =
                Resource.getDefault().toBuilder().put("service.name", name).build();
        sdk = OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .setResource(resource)
                        .addSpanProcessor(BatchSpanProcessor.builder(OtlpHttpSpanExporter.builder()
                                        .setEndpoint(daemon + "/v1/traces")
                                        .build())
                                .setScheduleDelay(EXPORT_DELAY)
                                .build())
                        .build())
                .setLoggerProvider(SdkLoggerProvider.builder()
                        .setResource(resource)
                        .addLogRecordProcessor(BatchLogRecordProcessor.builder(OtlpHttpLogRecordExporter.builder()
                                        .setEndpoint(daemon + "/v1/logs")
                                        .build())
                                .setScheduleDelay(EXPORT_DELAY)
                                .build())
                        .build())
                .setMeterProvider(SdkMeterProvider.builder()
                        .setResource(resource)
                        .registerMetricReader(PeriodicMetricReader.builder(OtlpHttpMetricExporter.builder()
                                        .setEndpoint(daemon + "/v1/metrics")
                                        .build())
                                .setInterval(Duration.ofSeconds(5))
                                .build())
                        .build())
                .build();
        tracer = sdk.getTracer(SCOPE);
        latency = sdk.getMeter(SCOPE)
                .histogramBuilder("http.server.request.duration")
                .setUnit("s")
                .setDescription("Duration of HTTP requests")
                .setExplicitBucketBoundariesAdvice(List.of(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5))
                .build();
        server.createContext("/", exchange -> serve(exchange, handler));
        server.setExecutor(threads);
        server.start();
    }

    public InetSocketAddress address() {
        return server.getAddress();
    }

    public static URI url(InetSocketAddress address, String path) {
        return URI.create("http://" + new Endpoint(address.getAddress().getHostAddress(), address.getPort()) + path);
    }

    private void serve(HttpExchange exchange, Handler handler) throws IOException {
        long began = System.nanoTime();
        String route = exchange.getRequestURI().getPath();
        Span span = tracer.spanBuilder("GET " + route)
                .setParent(W3CTraceContextPropagator.getInstance().extract(Context.root(), exchange, HEADERS))
                .setSpanKind(SpanKind.SERVER)
                .setAttribute("http.request.method", "GET")
                .setAttribute("http.route", route)
                .startSpan();
        int status = 500;
        try (Scope ignored = span.makeCurrent()) {
            handler.handle(this, exchange.getRequestURI());
            status = 200;
        } catch (IOException failed) {
            span.recordException(failed).setStatus(StatusCode.ERROR, String.valueOf(failed.getMessage()));
            log(span, Severity.ERROR, "Request failed: " + failed.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        span.setAttribute("http.response.status_code", status).end();
        latency.record((System.nanoTime() - began) / 1e9, Attributes.of(AttributeKey.stringKey("http.route"), route));
        try (exchange) {
            exchange.getResponseHeaders().set("trace-id", span.getSpanContext().getTraceId());
            exchange.sendResponseHeaders(status, -1);
        }
    }

    /** Calls another service as part of the current request. */
    public void call(URI url) throws IOException {
        Span span = tracer.spanBuilder("GET " + url.getPath())
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute("http.request.method", "GET")
                .setAttribute("url.full", url.toString())
                .setAttribute("server.address", url.getHost())
                .startSpan();
        try (Scope ignored = span.makeCurrent()) {
            int status = send(url).getResponseCode();
            span.setAttribute("http.response.status_code", status);
            if (status != 200) {
                throw new IOException(url.getPath() + " returned HTTP " + status);
            }
        } catch (IOException failed) {
            span.setStatus(StatusCode.ERROR, String.valueOf(failed.getMessage()));
            throw failed;
        } finally {
            span.end();
        }
    }

    /** Sends a request as an end user would, and returns its trace id. */
    public static String request(URI url) throws IOException {
        return send(url).getHeaderField("trace-id");
    }

    /** Sends a request and waits out its period, so that a loop has a steady rate. Returns its trace id. */
    static String requestPaced(URI url) throws IOException, InterruptedException {
        long end = System.nanoTime() + REQUEST_PERIOD.toNanos();
        try {
            return request(url);
        } finally {
            TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
        }
    }

    private static HttpURLConnection send(URI url) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        W3CTraceContextPropagator.getInstance()
                .inject(
                        Context.current(),
                        connection,
                        (carrier, key, value) -> connection.setRequestProperty(key, value));
        connection.getResponseCode();
        return connection;
    }

    /** Spends some time in a span of its own. */
    public void work(String name, long millis) throws InterruptedException {
        Span span = tracer.spanBuilder(name).startSpan();
        try {
            Thread.sleep(millis);
        } finally {
            span.end();
        }
    }

    /** Waits for a database that sends no spans itself, and fails if {@code error} is not empty. */
    public void query(String statement, long millis, String error) throws IOException, InterruptedException {
        Span span = tracer.spanBuilder(statement)
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute("db.system.name", "mysql")
                .startSpan();
        try {
            Thread.sleep(millis);
            if (!error.isEmpty()) {
                span.setStatus(StatusCode.ERROR, error);
                throw new IOException(error);
            }
        } finally {
            span.end();
        }
    }

    public void log(String message) {
        log(Span.current(), Severity.INFO, message);
    }

    private void log(Span span, Severity severity, String message) {
        sdk.getLogsBridge()
                .get(SCOPE)
                .logRecordBuilder()
                .setContext(Context.root().with(span))
                .setSeverity(severity)
                .setBody(message)
                .emit();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        sdk.close();
    }
}
