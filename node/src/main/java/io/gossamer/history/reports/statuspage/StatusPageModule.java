package io.gossamer.history.reports.statuspage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.environment.StartupException;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.HttpServer;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.BindFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.model.Endpoint;
import io.gossamer.model.Tally;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Serves the status page to anyone. Its port has no other route, and its own event loop, so that visitors delay no probe. A request only
 * gets the bytes that a timer has prepared.
 */
public final class StatusPageModule implements NodeModule {
    private static final Duration REFRESH = Duration.ofSeconds(10);
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(10);
    private static final int CONNECTIONS_MAX = 512;

    private static final Map<String, String> HEADERS = Map.of(
            "content-security-policy",
            StatusPageHtml.POLICY,
            "cache-control",
            "public, max-age=" + REFRESH.toSeconds(),
            "vary",
            "accept-encoding");
    private static final HttpReply NOT_FOUND = HttpReply.error(404, "there is no such page", "");
    private static final HttpReply STARTING =
            HttpReply.error(503, "the page is not ready yet", "try again shortly", Map.of("retry-after", "5"));

    private record Replies(HttpReply plain, HttpReply packed) {}

    private final NodeContext context;
    private final StatusPageSource source;
    private final Tally tally = new Tally("status_page");
    private final HttpServer server;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Niceness.threads("gossamer-status-page"));
    private volatile Replies replies = new Replies(STARTING, STARTING);

    public StatusPageModule(NodeContext context, Endpoint listen, StatusPageSource source) {
        this.context = context;
        this.source = source;
        HttpRoutes routes = new HttpRoutes();
        routes.get(HttpRoutes.FALLBACK, Permission.PUBLIC, this::reply)
                .anyHost()
                .onEventLoop();
        // Without TLS, because the node's certificate would name the host.
        server = new HttpServer(
                new HttpServer.Settings(
                        Optional.of(listen.host()),
                        listen.port(),
                        List.of(),
                        List.of(),
                        CONNECTIONS_MAX,
                        CLIENT_TIMEOUT,
                        CLIENT_TIMEOUT),
                context.scheduler().loops(),
                context.scheduler().httpWorkers(),
                routes,
                (caller, permission) -> caller,
                tally);
    }

    private HttpReply reply(HttpCall call) {
        if (!call.path().equals("/") && !call.path().equals("/index.html")) {
            return NOT_FOUND;
        }
        return call.acceptsGzip() ? replies.packed : replies.plain;
    }

    @Override
    public void register(Registry registry) {
        registry.metrics().add(tally);
        registry.addProblems(source::problems);
        registry.limits()
                .watch(
                        CONNECTIONS_MAX + " connections to the status page",
                        "connections refused",
                        "put a caching proxy in front of it",
                        () -> tally.value("connections_refused", "too_many"));
    }

    @Override
    public void start() throws StartupException {
        try {
            server.start("status_page.listen");
        } catch (BindFailure taken) {
            throw new StartupException(taken);
        }
        context.scheduler().after(thread, Duration.ZERO, "status page", this::refresh);
        context.scheduler().every(thread, REFRESH, "status page", this::refresh);
    }

    private void refresh() {
        HttpReply page =
                new HttpReply(200, "text/html; charset=utf-8", source.html().getBytes(UTF_8), HEADERS);
        replies = new Replies(page, page.packed());
    }

    @Override
    public void close() {
        server.close();
        thread.shutdownNow();
    }
}
