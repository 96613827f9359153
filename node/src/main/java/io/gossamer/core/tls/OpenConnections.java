package io.gossamer.core.tls;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The accepted connections, so that one can be closed when its certificate, token or anonymous access stops being valid. Thread-safe. */
public final class OpenConnections {
    /** Lets the reply to the request that invalidated a token reach its sender. */
    private static final long TOKEN_GRACE_NANOS = Duration.ofSeconds(1).toNanos();

    private record Ends(
            @Nullable SocketAddress remote, @Nullable SocketAddress local) {}

    private static final class Connection {
        final BooleanSupplier trusted;
        final Runnable close;
        final Map<String, BooleanSupplier> tokens = new ConcurrentHashMap<>();
        OptionalLong invalidSinceNanos = OptionalLong.empty();

        Connection(BooleanSupplier trusted, Runnable close) {
            this.trusted = trusted;
            this.close = close;
        }
    }

    private final Map<Ends, Connection> open = new ConcurrentHashMap<>();

    /** Run the result when the connection has closed. */
    public Runnable add(SocketAddress remote, SocketAddress local, BooleanSupplier trusted, Runnable close) {
        Ends ends = new Ends(remote, local);
        Connection connection = new Connection(trusted, close);
        open.put(ends, connection);
        return () -> open.remove(ends, connection);
    }

    /** Makes a connection depend on a token that was used on it. The empty token stands for anonymous access. */
    public void require(
            @Nullable SocketAddress remote, @Nullable SocketAddress local, String token, BooleanSupplier valid) {
        Connection connection = open.get(new Ends(remote, local));
        if (connection != null) {
            connection.tokens.putIfAbsent(token, valid);
        }
    }

    /** To be called periodically, and whenever trust is withdrawn. */
    public synchronized void recheck() {
        long now = System.nanoTime();
        for (Connection connection : open.values()) {
            if (connection.invalidSinceNanos.isEmpty()
                    && !connection.tokens.values().stream().allMatch(BooleanSupplier::getAsBoolean)) {
                connection.invalidSinceNanos = OptionalLong.of(now);
            }
            if (!connection.trusted.getAsBoolean()
                    || now - connection.invalidSinceNanos.orElse(now) > TOKEN_GRACE_NANOS) {
                connection.close.run();
            }
        }
    }
}
