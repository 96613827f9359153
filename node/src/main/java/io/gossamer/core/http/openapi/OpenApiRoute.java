package io.gossamer.core.http.openapi;

import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.Operation;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.rpc.Permission;
import org.jspecify.annotations.Nullable;

/** Serves the OpenAPI document. The first request builds it, so a node that is never asked loads none of its classes. */
public final class OpenApiRoute {
    private final HttpRoutes routes;
    private @Nullable HttpReply document;

    private OpenApiRoute(HttpRoutes routes) {
        this.routes = routes;
    }

    public static void add(HttpRoutes routes) {
        routes.get(JsonApi.PREFIX + "/openapi.json", Permission.READ, new OpenApiRoute(routes)::reply)
                .serves(Operation.other("This document.", Operation.Reply.OBJECT));
    }

    private synchronized HttpReply reply(HttpCall call) {
        if (document == null) {
            document = HttpReply.json(OpenApiDocument.print(routes.all()));
        }
        return call.acceptsGzip() ? document.packed() : document;
    }
}
