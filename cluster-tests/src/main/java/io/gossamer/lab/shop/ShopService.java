package io.gossamer.lab.shop;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.http.logs.OtlpHttpLogRecordExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.export.BatchLogRecordProcessor;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** One HTTP server of the shop, instrumented with the OpenTelemetry SDK according to the semantic conventions. */
final class ShopService implements AutoCloseable {
    static final int TIMEOUT_MILLIS = 3_000;

    private static final String SCOPE = "shop";
    private static final Duration EXPORT_DELAY = Duration.ofSeconds(2);
    private static final TextMapGetter<HttpExchange> HEADERS = new TextMapGetter<>() {
        @Override
        public @Nullable String get(@Nullable HttpExchange exchange, String key) {
            return exchange == null ? null : exchange.getRequestHeaders().getFirst(key);
        }
    };

    /** An exception fails the request. */
    interface Handler {
        void handle(ShopService service, String route) throws IOException;
    }

    private interface Work {
        void run(Span span) throws IOException;
    }

    final Instance instance;
    private final Shop.Host host;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Database.Client database = new Database.Client();
    private volatile OpenTelemetrySdk sdk;
    private volatile String version;

    ShopService(Instance instance, Shop.Host host, InetSocketAddress address, String version, Handler handler)
            throws IOException {
        this.instance = instance;
        this.host = host;
        this.version = version;
        sdk = sdk(instance, host, version);
        server = HttpServer.create(address, 128);
        server.createContext("/", exchange -> serve(exchange, handler));
        server.setExecutor(threads);
        server.start();
    }

    private static OpenTelemetrySdk sdk(Instance instance, Shop.Host host, String version) {
        Resource resource = Resource.getDefault().toBuilder()
                .put("service.name", instance.service())
                .put("service.instance.id", instance.id())
                .put("service.version", version)
                .put("host.name", host.name())
                .put("process.pid", ProcessHandle.current().pid())
                .build();
        return OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .setResource(resource)
                        .addSpanProcessor(BatchSpanProcessor.builder(OtlpHttpSpanExporter.builder()
                                        .setEndpoint(host.daemon() + "/v1/traces")
                                        .build())
                                .setScheduleDelay(EXPORT_DELAY)
                                .build())
                        .build())
                .setLoggerProvider(SdkLoggerProvider.builder()
                        .setResource(resource)
                        .addLogRecordProcessor(BatchLogRecordProcessor.builder(OtlpHttpLogRecordExporter.builder()
                                        .setEndpoint(host.daemon() + "/v1/logs")
                                        .build())
                                .setScheduleDelay(EXPORT_DELAY)
                                .build())
                        .build())
                .build();
    }

    /** Reports another {@code service.version} from now on. */
    void deploy(String newVersion) {
        if (!newVersion.equals(version)) {
            OpenTelemetrySdk old = sdk;
            sdk = sdk(instance, host, newVersion);
            version = newVersion;
            old.close();
        }
    }

    String version() {
        return version;
    }

    InetSocketAddress address() {
        return server.getAddress();
    }

    private void serve(HttpExchange exchange, Handler handler) throws IOException {
        String route = exchange.getRequestURI().getPath();
        SpanBuilder builder = span("GET " + route, SpanKind.SERVER)
                .setParent(W3CTraceContextPropagator.getInstance().extract(Context.root(), exchange, HEADERS))
                .setAttribute("http.request.method", "GET")
                .setAttribute("http.route", route);
        int status = 200;
        try {
            run(builder, span -> {
                try {
                    handler.handle(this, route);
                    span.setAttribute("http.response.status_code", 200);
                } catch (IOException failed) {
                    span.setAttribute("http.response.status_code", 500);
                    log(Severity.ERROR, "Request failed: " + failed.getMessage());
                    throw failed;
                }
            });
        } catch (IOException failed) {
            status = 500;
        }
        try (exchange) {
            exchange.sendResponseHeaders(status, -1);
        }
    }

    void call(InetSocketAddress callee, String route) throws IOException {
        run(client("GET " + route, callee).setAttribute("http.request.method", "GET"), span -> {
            int status = get(callee, route);
            span.setAttribute("http.response.status_code", status);
            if (status != 200) {
                throw new IOException(route + " returned HTTP " + status);
            }
        });
    }

    /** Sends a request in the current context, and returns its status. */
    static int get(InetSocketAddress server, String route) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create("http://" + server.getHostString() + ":" + server.getPort() + route)
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        W3CTraceContextPropagator.getInstance()
                .inject(
                        Context.current(),
                        connection,
                        (carrier, key, value) -> connection.setRequestProperty(key, value));
        return connection.getResponseCode();
    }

    void query(InetSocketAddress address, String operation, String table) throws IOException {
        run(
                client(operation + " " + table, address)
                        .setAttribute("db.system.name", "postgresql")
                        .setAttribute("db.namespace", "shop")
                        .setAttribute("db.operation.name", operation)
                        .setAttribute("db.collection.name", table),
                span -> database.execute(address, operation + " " + table));
    }

    void log(Severity severity, String message) {
        sdk.getLogsBridge()
                .get(SCOPE)
                .logRecordBuilder()
                .setSeverity(severity)
                .setBody(message)
                .emit();
    }

    private SpanBuilder span(String name, SpanKind kind) {
        return sdk.getTracer(SCOPE).spanBuilder(name).setSpanKind(kind);
    }

    private SpanBuilder client(String name, InetSocketAddress server) {
        return span(name, SpanKind.CLIENT)
                .setAttribute("server.address", server.getHostString())
                .setAttribute("server.port", server.getPort());
    }

    private static void run(SpanBuilder builder, Work work) throws IOException {
        Span span = builder.startSpan();
        try (Scope ignored = span.makeCurrent()) {
            work.run(span);
        } catch (IOException failed) {
            span.setStatus(StatusCode.ERROR, String.valueOf(failed.getMessage()));
            throw failed;
        } finally {
            span.end();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        sdk.close();
    }
}
