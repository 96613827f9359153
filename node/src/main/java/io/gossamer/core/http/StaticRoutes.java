package io.gossamer.core.http;

import io.gossamer.core.http.message.Gzip;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.page.StaticFiles;
import io.gossamer.core.rpc.Permission;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the files of the web UI. */
public final class StaticRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(StaticRoutes.class);

    private StaticRoutes() {}

    public static void addRoutes(StaticFiles files, HttpRoutes routes) {
        // Busy workers refuse requests, and one refused script keeps the whole UI from starting. The files are small.
        routes.get("/", Permission.PUBLIC, call -> file(files, call)).onEventLoop();
        routes.get(HttpRoutes.FALLBACK, Permission.PUBLIC, call -> file(files, call))
                .onEventLoop();
    }

    private static HttpReply file(StaticFiles files, HttpCall call) {
        if (isTraversal(call.path())) {
            return HttpRoutes.notFound(call.path());
        }
        Optional<StaticFiles.Asset> found = files.find(call.path());
        if (found.isEmpty()) {
            return call.path().equals("/") ? HttpReply.text(pointer()) : HttpRoutes.notFound(call.path());
        }
        return asset(call, found.get());
    }

    private static HttpReply asset(HttpCall call, StaticFiles.Asset asset) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("etag", asset.etag());
        headers.put("cache-control", asset.lasting() ? "public, max-age=31536000, immutable" : "no-cache");
        headers.put("vary", "accept-encoding");
        if (call.ifNoneMatch().filter(tag -> tag.contains(asset.etag())).isPresent()) {
            return new HttpReply(304, asset.contentType(), new byte[0], headers);
        }
        try {
            byte[] packed = asset.gzip().read();
            if (!call.acceptsGzip()) {
                return new HttpReply(200, asset.contentType(), Gzip.unpack(packed), headers);
            }
            headers.put("content-encoding", "gzip");
            return new HttpReply(200, asset.contentType(), packed, headers);
        } catch (IOException unreadable) {
            LOG.warn("{} cannot be read", call.path(), unreadable);
            return HttpReply.error(500, "this web UI file cannot be read", "restart the daemon if it was updated");
        }
    }

    static boolean isTraversal(String path) {
        return path.contains("..") || path.contains("\\") || path.contains("//") || path.indexOf('\0') >= 0;
    }

    private static String pointer() {
        return """
                This is a Gossamer node.

                GET /api/v1          list of routes, as JSON
                GET /api/v1/status   node and mesh health
                GET /api/v1/events   events, as Server-Sent Events
                GET /metrics         Prometheus
                GET /livez, /readyz  for a supervisor

                The same on the command line: gossamer status
                """;
    }
}
