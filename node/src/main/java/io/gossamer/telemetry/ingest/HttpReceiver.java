package io.gossamer.telemetry.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.gossamer.core.http.BodyAdmission;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.rpc.Compression;
import io.gossamer.core.rpc.Permission;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.codec.OtlpJson;
import io.netty.buffer.ByteBufInputStream;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** OTLP/HTTP, Loki's push and Zipkin's {@code POST /api/v2/spans}. The event loop only admits and buffers; the rest runs on the ingest thread. */
public final class HttpReceiver {
    private static final String ZIPKIN_PATH = "/api/v2/spans";
    private static final String LOKI_PATH = "/loki/api/v1/push";
    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/x-protobuf";
    private static final String TEXT = "text/plain; charset=utf-8";

    private interface Handler {
        HttpReply handle(HttpCall call, InputStream body) throws IOException, StorageException;
    }

    private final IngestGate gate;
    private final IngestPipeline pipeline;
    private final List<String> allowedOrigins;

    public HttpReceiver(IngestGate gate, IngestPipeline pipeline, List<String> allowedOrigins) {
        this.gate = gate;
        this.pipeline = pipeline;
        this.allowedOrigins = allowedOrigins;
    }

    public void register(HttpRoutes routes) {
        for (Signal signal : Signal.values()) {
            add(
                    routes,
                    signal.otlpPath,
                    (call, body) ->
                            otlpReply(call, 200, pipeline.otlp(call.caller(), signal, body, !isProtobuf(call))));
        }
        add(routes, ZIPKIN_PATH, this::zipkin);
    }

    /** Reads an uncompressed body, in JSON or Protobuf. */
    public interface LogDecoder {
        List<LogEntry> read(byte[] body, boolean json) throws IOException;
    }

    public void registerLoki(HttpRoutes routes, LogDecoder decoder) {
        add(routes, LOKI_PATH, (call, body) -> {
            boolean json = mediaType(call).equals(JSON);
            // Protobuf is always compressed with Snappy, whether or not a header says so.
            boolean packed =
                    !json && call.content().writerIndex() > 0 && !encoding(call).contains("snappy");
            try (InputStream plain = Compression.open(packed ? "snappy" : "", body, gate.bodyBytesMax())) {
                BatchOutcome outcome = pipeline.loki(plain, json, decoder);
                return outcome.lost() == 0
                        ? reply(call, 204, TEXT, new byte[0])
                        : reply(
                                call,
                                400,
                                TEXT,
                                ("Rejected lines: " + outcome.describeLosses() + "\n").getBytes(UTF_8));
            }
        });
    }

    private void add(HttpRoutes routes, String path, Handler handler) {
        routes.add(
                        HttpMethod.POST,
                        path,
                        Permission.INGEST,
                        call -> gate.queue()
                                .submit(
                                        IngestGate.sender(call.caller()),
                                        call.content().readableBytes(),
                                        () -> handle(call, handler))
                                .exceptionally(failure -> refuse(call, failure)))
                .anyHost()
                .onEventLoop()
                .offHeap()
                .admit(this::admit);
        // A browser sends no credentials with a preflight.
        routes.add(
                        HttpMethod.OPTIONS,
                        path,
                        Permission.PUBLIC,
                        call -> CompletableFuture.completedFuture(preflight(call)))
                .anyHost()
                .onEventLoop();
    }

    /** Zipkin's protocol has no partial success: the text names rejected spans, and only a batch that is rejected whole fails. */
    private HttpReply zipkin(HttpCall call, InputStream body) throws IOException, StorageException {
        BatchOutcome outcome = pipeline.zipkin(call.caller(), body, !isProtobuf(call));
        if (outcome.lost() == 0) {
            return reply(call, 202, TEXT, new byte[0]);
        }
        boolean anyStored = outcome.services.values().stream()
                .anyMatch(counts -> counts.stored > 0 || counts.rejected.containsKey(BatchOutcome.DUPLICATE));
        return reply(
                call,
                anyStored ? 202 : 400,
                TEXT,
                ("Rejected spans: " + outcome.describeLosses() + "\n").getBytes(UTF_8));
    }

    private BodyAdmission.Permit admit(HttpCall head) {
        IngestQueue.Ticket ticket;
        try {
            checkHeaders(head);
            ticket = gate.admit(head.caller());
        } catch (Refusal refusal) {
            throw new BodyAdmission.Rejection(refuse(head, refusal));
        }
        return new BodyAdmission.Permit() {
            @Override
            public void reserve(long totalBytes) {
                try {
                    gate.reserve(ticket, totalBytes);
                } catch (Refusal refusal) {
                    throw new BodyAdmission.Rejection(refuse(head, refusal));
                }
            }

            @Override
            public void release() {
                ticket.release();
            }
        };
    }

    private void checkHeaders(HttpCall head) {
        // Any Host name is accepted, so an Origin that merely equals it proves nothing: it could be DNS rebinding.
        if (head.origin()
                .filter(origin -> allowedOrigins.stream().noneMatch(origin::equalsIgnoreCase))
                .isPresent()) {
            throw new Refusal(
                    Refusal.Reason.FORBIDDEN,
                    "Pages of this origin may not send telemetry; add it to api.allowed_origins");
        }
        // Zipkin reads an undeclared body as JSON, and clients such as curl and sendBeacon rely on that.
        boolean undeclared = head.path().equals(ZIPKIN_PATH)
                && List.of("", "text/plain", "application/x-www-form-urlencoded")
                        .contains(mediaType(head));
        undeclared |= head.path().equals(LOKI_PATH) && mediaType(head).isEmpty();
        if (!undeclared && !isProtobuf(head) && !mediaType(head).equals(JSON)) {
            throw new Refusal(Refusal.Reason.UNSUPPORTED, "Content-Type must be " + PROTOBUF + " or " + JSON);
        }
        if (!Compression.isSupported(encoding(head))) {
            throw new Refusal(
                    Refusal.Reason.UNSUPPORTED,
                    "Unsupported Content-Encoding; use gzip, zstd, snappy, deflate or no compression");
        }
    }

    private HttpReply handle(HttpCall call, Handler handler) throws IOException, StorageException {
        String encoding = call.content().isReadable() ? encoding(call) : "";
        InputStream sent = new ByteBufInputStream(call.content());
        try (InputStream body = Compression.open(encoding, sent, gate.bodyBytesMax())) {
            return handler.handle(call, body);
        }
    }

    private HttpReply refuse(HttpCall call, Throwable failure) {
        Refusal refusal = gate.refuse(call.caller(), failure);
        if (call.path().equals(ZIPKIN_PATH) || call.path().equals(LOKI_PATH)) {
            return reply(call, refusal.reason.httpStatus, TEXT, (refusal.getMessage() + "\n").getBytes(UTF_8));
        }
        return otlpReply(call, refusal.reason.httpStatus, refusal.toStatus().build());
    }

    private static HttpReply otlpReply(HttpCall call, int status, Message message) {
        return isProtobuf(call)
                ? reply(call, status, PROTOBUF, message.toByteArray())
                : reply(call, status, JSON, OtlpJson.write(message));
    }

    private static HttpReply reply(HttpCall call, int status, String type, byte[] body) {
        Map<String, String> headers = new HashMap<>();
        if (status == 429 || status == 503) {
            headers.put("retry-after", "1");
        }
        if (call.origin().isPresent()) {
            headers.put("access-control-allow-credentials", "true");
            headers.put("access-control-expose-headers", "retry-after");
        }
        return new HttpReply(status, type, body, headers);
    }

    /** The server adds {@code Access-Control-Allow-Origin} for listed origins only. */
    private static HttpReply preflight(HttpCall call) {
        return new HttpReply(
                204,
                TEXT,
                new byte[0],
                Map.of(
                        "access-control-allow-methods",
                        "POST",
                        "access-control-allow-credentials",
                        "true",
                        "access-control-max-age",
                        "7200",
                        "access-control-allow-headers",
                        call.header("access-control-request-headers").orElse("content-type")));
    }

    private static boolean isProtobuf(HttpCall call) {
        String type = mediaType(call);
        return type.equals(PROTOBUF) || type.equals("application/protobuf");
    }

    private static String mediaType(HttpCall call) {
        return call.contentType().orElse("").split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
    }

    private static String encoding(HttpCall call) {
        return call.header("content-encoding").orElse("").trim().toLowerCase(Locale.ROOT);
    }
}
