package io.gossamer.network.targets.probe;

import com.google.protobuf.ByteString;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.network.targets.spec.Outcome;
import io.gossamer.network.targets.spec.TargetSpec;
import io.gossamer.network.targets.spec.TargetUrl;
import io.gossamer.text.Url;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPInputStream;

/**
 * Calls {@code grpc.health.v1.Health/Check} as one HTTP/2 request, so that it shares address fallback, proxies, TLS and phase timing
 * with the other probes.
 */
final class GrpcHealthProbe {
    /** The compression flag and message length. */
    private static final int PREFIX_BYTES = 5;

    private GrpcHealthProbe() {}

    static CompletableFuture<Outcome> probe(ProbeRun run) {
        TargetSpec target = run.target();
        return new HttpCall(run.newConnector(), Set.of(HttpCall.Option.HTTP2_ONLY, HttpCall.Option.KEEP_BODY))
                .send(request(target), target.serverName())
                .thenApply(response -> Outcome.checked(
                        problem(response, target.url().path()), run.progress().elapsedNanos()));
    }

    private static Request request(TargetSpec target) {
        TargetUrl url = target.url();
        byte[] message =
                HealthCheckRequest.newBuilder().setService(url.path()).build().toByteArray();
        ByteBuffer framed = ByteBuffer.allocate(PREFIX_BYTES + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message);
        Map<String, String> headers = new TreeMap<>(target.options().getHeadersMap());
        headers.put("content-type", "application/grpc");
        headers.put("te", "trailers");
        String scheme = url.scheme() == TargetUrl.Scheme.GRPCS ? "https" : "http";
        Url method = new Url(
                scheme, target.location().userInfo(), url.host(), url.port(), "/grpc.health.v1.Health/Check", "");
        return new Request("POST", method, headers, ByteString.copyFrom(framed.array()));
    }

    private static Optional<String> problem(Response response, String service) {
        String status = response.header("grpc-status").orElse("");
        if (!status.matches("\\d\\d?")) {
            return Optional.of("response is not gRPC (HTTP status " + response.status() + ")");
        }
        Status.Code code = Status.fromCodeValue(Integer.parseInt(status)).getCode();
        return switch (code) {
            case OK -> notServing(response);
            case NOT_FOUND -> Optional.of("unknown gRPC service '" + service + "'");
            case UNIMPLEMENTED -> Optional.of("server does not implement grpc.health.v1");
            default -> Optional.of("gRPC status " + code);
        };
    }

    private static Optional<String> notServing(Response response) {
        ByteString body = response.body();
        if (body.size() < PREFIX_BYTES) {
            return Optional.of("gRPC call ended without a response");
        }
        InputStream framed = body.substring(PREFIX_BYTES).newInput();
        try (InputStream message = body.byteAt(0) == 0 ? framed : new GZIPInputStream(framed)) {
            ServingStatus status = HealthCheckResponse.parseFrom(message.readNBytes(Response.BODY_BYTES_MAX))
                    .getStatus();
            return status == ServingStatus.SERVING ? Optional.empty() : Optional.of("health status " + status);
        } catch (IOException malformed) {
            return Optional.of("malformed gRPC health response");
        }
    }
}
