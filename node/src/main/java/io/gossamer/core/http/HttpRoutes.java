package io.gossamer.core.http;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.stream.HttpStream;
import io.gossamer.core.rpc.Permission;
import io.netty.handler.codec.http.HttpMethod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The routing table of an HTTP server. A pattern is a path whose {@code {name}} segments match any text, and one
 * {@code {name...}} segment also slashes; the first match wins.
 * Filled on the starting thread, before the server is built.
 */
public final class HttpRoutes {
    /** The pattern of the route that gets GET requests for which no other path matches. */
    public static final String FALLBACK = "/*";

    private final Map<String, HttpRoute> routes = new LinkedHashMap<>();

    private BiConsumer<HttpCall, Integer> changes = (call, status) -> {};

    record Match(HttpRoute route, Map<String, String> variables) {}

    /** Adds a route for GET and HEAD that replies at once. */
    public HttpRoute get(String pattern, Permission permission, Function<HttpCall, HttpReply> handler) {
        return add(HttpMethod.GET, pattern, permission, handler.andThen(CompletableFuture::completedFuture));
    }

    /** Adds a route that replies later. */
    public HttpRoute add(
            HttpMethod method,
            String pattern,
            Permission permission,
            Function<HttpCall, CompletableFuture<HttpReply>> handler) {
        return addUnobserved(
                method, pattern, permission, permission.isChange() ? call -> observed(call, handler) : handler);
    }

    /** Sets who sees each finished request with a changing permission, and its status. RPCs are observed in their own registry. */
    public void observeChanges(BiConsumer<HttpCall, Integer> observer) {
        changes = observer;
    }

    private CompletableFuture<HttpReply> observed(
            HttpCall call, Function<HttpCall, CompletableFuture<HttpReply>> handler) {
        return CompletableFuture.completedFuture(call)
                .thenCompose(handler)
                .exceptionally(call::failed)
                .thenApply(reply -> {
                    changes.accept(call, reply.status());
                    return reply;
                });
    }

    HttpRoute addUnobserved(
            HttpMethod method,
            String pattern,
            Permission permission,
            Function<HttpCall, CompletableFuture<HttpReply>> handler) {
        return put(new HttpRoute(
                method,
                pattern,
                permission,
                (context, call) -> handler.apply(call).thenApply(Optional::of)));
    }

    /** Adds a GET route that streams its reply. */
    public HttpRoute stream(String pattern, Permission permission, HttpStream stream) {
        return put(new HttpRoute(
                HttpMethod.GET,
                pattern,
                permission,
                (context, call) -> CompletableFuture.completedFuture(stream.open(context, call))));
    }

    private HttpRoute put(HttpRoute route) {
        String key = route.method() + " " + route.pattern();
        if (routes.putIfAbsent(key, route) != null) {
            throw new IllegalStateException("HTTP route " + key + " is registered twice");
        }
        return route;
    }

    /** All routes, in order of registration. */
    public List<HttpRoute> all() {
        return List.copyOf(routes.values());
    }

    /** A table of only the routes that need this permission, and CORS preflights. */
    public HttpRoutes only(Permission permission) {
        HttpRoutes subset = new HttpRoutes();
        routes.values().stream()
                .filter(route ->
                        route.permission() == permission || route.method().equals(HttpMethod.OPTIONS))
                .forEach(subset::put);
        return subset;
    }

    /** Finds the route, or throws a rejection with status 404 or 405. */
    Match find(HttpCall call) {
        HttpMethod method = call.isGet() ? HttpMethod.GET : call.method();
        String[] path = call.path().split("/", -1);
        Set<String> allowed = new TreeSet<>();
        for (HttpRoute route : routes.values()) {
            Optional<Map<String, String>> variables = route.match(path);
            if (variables.isEmpty()) {
                continue;
            }
            if (route.method().equals(method)) {
                return new Match(route, variables.get());
            }
            allowed.add(
                    route.method().equals(HttpMethod.GET)
                            ? "GET, HEAD"
                            : route.method().name());
        }
        if (!allowed.isEmpty()) {
            throw new BodyAdmission.Rejection(wrongMethod(String.join(", ", allowed)));
        }
        HttpRoute fallback = routes.get(method + " " + FALLBACK);
        if (fallback == null) {
            throw new BodyAdmission.Rejection(notFound(call.path()));
        }
        return new Match(fallback, Map.of());
    }

    private static HttpReply wrongMethod(String allowed) {
        return HttpReply.error(
                405,
                "this path accepts only " + allowed,
                "use GET to read and POST to make changes",
                Map.of("allow", allowed));
    }

    static HttpReply notFound(String path) {
        String shown = path.length() > 100 ? path.substring(0, 100) + "…" : path;
        return HttpReply.error(404, "no route matches " + shown, "GET " + JsonApi.PREFIX + " lists the routes");
    }
}
