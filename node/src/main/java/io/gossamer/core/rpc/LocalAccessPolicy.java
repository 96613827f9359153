package io.gossamer.core.rpc;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a changing call through if it comes from this very host, or if the configuration allows others.
 *
 * <p>This host: the caller's address is a loopback address, or the same as the address it connected to; the kernel carries
 * both over its loopback interface only, so no other host can pretend it over TCP.
 */
public final class LocalAccessPolicy implements AccessPolicy {
    private final BooleanSupplier allowRemoteChanges;

    /** @param allowRemoteChanges {@code api.allow_remote_changes}, read at each call so that a reload takes effect */
    public LocalAccessPolicy(BooleanSupplier allowRemoteChanges) {
        this.allowRemoteChanges = allowRemoteChanges;
    }

    @Override
    public Caller authorize(Caller caller, Permission permission) {
        if (permission.isChange()) {
            check(caller.remote(), caller.local());
        }
        return caller;
    }

    /** Throws {@link CallFailure} (FORBIDDEN) for a caller that may only read; either address may be null: unknown. */
    public void check(@Nullable SocketAddress caller, @Nullable SocketAddress called) {
        if (!isThisHost(caller, called) && !allowRemoteChanges.getAsBoolean()) {
            throw new CallFailure(
                    CallFailure.Kind.FORBIDDEN,
                    "changes are accepted from this node's own host only; this request came from " + worded(caller),
                    "run it on that host, or set api.allow_remote_changes: true in its configuration");
        }
    }

    static boolean isThisHost(@Nullable SocketAddress caller, @Nullable SocketAddress called) {
        byte[] from = addressOf(caller);
        return from.length > 0 && (isLoopback(from) || Arrays.equals(from, addressOf(called)));
    }

    private static boolean isLoopback(byte[] address) {
        if (address.length == 4) {
            return address[0] == 127;
        }
        for (int i = 0; i < 15; i++) {
            if (address[i] != 0) {
                return false;
            }
        }
        return address[15] == 1;
    }

    /** The raw address, an IPv4-mapped IPv6 address (RFC 4291 §2.5.5.2) as the IPv4 address that it is. */
    private static byte[] addressOf(@Nullable SocketAddress socket) {
        if (!(socket instanceof InetSocketAddress internet) || internet.getAddress() == null) {
            return new byte[0];
        }
        byte[] raw = internet.getAddress().getAddress();
        boolean mapped = raw.length == 16 && raw[10] == -1 && raw[11] == -1 && allZero(raw, 10);
        return mapped ? Arrays.copyOfRange(raw, 12, 16) : raw;
    }

    private static boolean allZero(byte[] bytes, int length) {
        for (int i = 0; i < length; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    private static String worded(@Nullable SocketAddress caller) {
        if (caller instanceof InetSocketAddress internet) {
            InetAddress address = internet.getAddress();
            return address == null ? internet.getHostString() : address.getHostAddress();
        }
        return "an unknown address";
    }
}
