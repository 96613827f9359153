package io.gossamer.core.http.message;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request, copied out of Netty's buffers so that it can move to a worker thread.
 *
 * @param path decoded, with a leading slash
 * @param parameters the query parameters, in order
 * @param variables the values of the route's {@code {name}} segments
 * @param content the body as sent, without decompression; on an off-heap route, valid only until the handler completes
 */
public record HttpCall(
        HttpMethod method,
        String path,
        Map<String, List<String>> parameters,
        Map<String, String> variables,
        Caller caller,
        ByteBuf content) {
    static final int PARAMETERS_MAX = 64;
    private static final Logger LOG = LoggerFactory.getLogger(HttpCall.class);

    /** Reads a request's head. Throws IllegalArgumentException if the target cannot be decoded. */
    public static HttpCall of(HttpRequest request, Channel channel) {
        QueryStringDecoder target =
                new QueryStringDecoder(request.uri(), StandardCharsets.UTF_8, true, PARAMETERS_MAX, false);
        HttpHeaders headers = request.headers();
        Caller caller = new Caller(
                channel.remoteAddress(),
                channel.localAddress(),
                name -> Optional.ofNullable(headers.get(name)),
                Optional.ofNullable(channel.pipeline().get(SslHandler.class))
                        .map(tls -> tls.engine().getSession()),
                Optional.empty());
        return new HttpCall(
                request.method(), target.path(), target.parameters(), Map.of(), caller, Unpooled.EMPTY_BUFFER);
    }

    /** A GET that this process makes up for itself. Like a browser, it accepts gzip. */
    public static HttpCall local(Map<String, String> parameters) {
        Map<String, List<String>> lists = new LinkedHashMap<>();
        parameters.forEach((name, value) -> lists.put(name, List.of(value)));
        Caller caller = new Caller(
                null,
                null,
                name -> name.equals("accept-encoding") ? Optional.of("gzip") : Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return new HttpCall(HttpMethod.GET, "/", lists, Map.of(), caller, Unpooled.EMPTY_BUFFER);
    }

    public HttpCall routed(Map<String, String> values, Caller authorized) {
        return new HttpCall(method, path, parameters, values, authorized, content);
    }

    public HttpCall withContent(ByteBuf bytes) {
        return new HttpCall(method, path, parameters, variables, caller, bytes);
    }

    /** The value of the route's {@code {name}} segment. */
    public String variable(String name) {
        return Objects.requireNonNull(variables.get(name), name);
    }

    /** The first value of a query parameter. */
    public Optional<String> parameter(String name) {
        return parameters.getOrDefault(name, List.of()).stream().findFirst();
    }

    public Optional<String> header(String name) {
        return caller.header(name);
    }

    public Optional<String> host() {
        return header("host");
    }

    public Optional<String> origin() {
        return header("origin");
    }

    public Optional<String> contentType() {
        return header("content-type");
    }

    public Optional<String> ifNoneMatch() {
        return header("if-none-match");
    }

    public Optional<String> lastEventId() {
        return header("last-event-id");
    }

    public boolean acceptsGzip() {
        return header("accept-encoding").orElse("").contains("gzip");
    }

    /** Whether the body is declared as JSON, which a cross-site form cannot do. */
    public boolean isJson() {
        String type = contentType().orElse("").toLowerCase(Locale.ROOT);
        return type.equals("application/json") || type.startsWith("application/json;");
    }

    /** The body as UTF-8 text. */
    public String body() {
        return content.toString(StandardCharsets.UTF_8);
    }

    public boolean isGet() {
        return HttpMethod.GET.equals(method) || HttpMethod.HEAD.equals(method);
    }

    /** What it is answered with when that was thrown; a bug is logged. */
    public HttpReply failed(Throwable thrown) {
        CallFailure failure = CallFailure.of(thrown);
        if (failure.kind() == CallFailure.Kind.INTERNAL) {
            LOG.warn("{} {} failed", method, path, thrown);
        }
        return HttpReply.of(failure);
    }
}
