package io.gossamer.cli.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpServerSession;
import io.modelcontextprotocol.spec.McpServerTransport;
import io.modelcontextprotocol.spec.McpServerTransportProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * MCP's stdio transport: one JSON-RPC message per line. The SDK's own stops at the first malformed line, and drops the replies that are
 * outstanding when the input ends.
 */
final class LineTransport implements McpServerTransportProvider {
    static final int LINE_BYTES_MAX = 1 << 20;

    /** While this many messages are being handled, no more are read. */
    private static final int PENDING_MAX = 64;

    private static final int DRAIN_SECONDS = 30;

    private final McpJsonMapper json;
    private final PrintStream out;
    private final Semaphore pending = new Semaphore(PENDING_MAX);
    private @Nullable McpServerSession session;

    LineTransport(McpJsonMapper json, PrintStream out) {
        this.json = json;
        this.out = out;
    }

    /** Handles messages until the input ends, and then waits for their replies. */
    void read(InputStream in) throws IOException, InterruptedException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = 0; next >= 0; ) {
            next = in.read();
            if (next < 0 || next == '\n') {
                handle(line);
                line.reset();
            } else if (line.size() <= LINE_BYTES_MAX) {
                line.write(next);
            }
        }
        if (!pending.tryAcquire(PENDING_MAX, DRAIN_SECONDS, TimeUnit.SECONDS)) {
            LoggerFactory.getLogger(LineTransport.class).warn("The input ended; some requests remain unanswered");
        }
    }

    private void handle(ByteArrayOutputStream line) throws InterruptedException {
        if (line.size() > LINE_BYTES_MAX) {
            refuse(McpSchema.ErrorCodes.INVALID_REQUEST, "a message may have at most " + LINE_BYTES_MAX + " bytes");
            return;
        }
        String text = line.toString(UTF_8);
        if (text.isBlank()) {
            return;
        }
        McpSchema.JSONRPCMessage message;
        try {
            message = McpSchema.deserializeJsonRpcMessage(json, text);
        } catch (IOException | RuntimeException malformed) {
            refuse(McpSchema.ErrorCodes.PARSE_ERROR, "each line must be one JSON-RPC message");
            return;
        }
        pending.acquire();
        Mono.defer(() -> Objects.requireNonNull(session).handle(message))
                .doFinally(signal -> pending.release())
                .subscribe(
                        null,
                        failure -> LoggerFactory.getLogger(LineTransport.class)
                                .warn("Failed to handle a message", failure));
    }

    private void refuse(int code, String reason) {
        write("{\"jsonrpc\":\"2.0\",\"id\":null,\"error\":{\"code\":" + code + ",\"message\":\"" + reason + "\"}}");
    }

    private synchronized void write(String message) {
        out.print(message + "\n");
        out.flush();
    }

    @Override
    public void setSessionFactory(McpServerSession.Factory factory) {
        session = factory.create(new Replies());
    }

    @Override
    public Mono<Void> notifyClients(String method, Object params) {
        return Objects.requireNonNull(session).sendNotification(method, params);
    }

    @Override
    public Mono<Void> closeGracefully() {
        return Mono.empty();
    }

    private final class Replies implements McpServerTransport {
        @Override
        public Mono<Void> sendMessage(McpSchema.JSONRPCMessage message) {
            return Mono.fromCallable(() -> json.writeValueAsString(message))
                    .doOnNext(LineTransport.this::write)
                    .then();
        }

        @Override
        public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
            return json.convertValue(data, type);
        }

        @Override
        public Mono<Void> closeGracefully() {
            return Mono.empty();
        }
    }
}
