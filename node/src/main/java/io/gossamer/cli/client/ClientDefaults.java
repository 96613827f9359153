package io.gossamer.cli.client;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import org.jspecify.annotations.NullMarked;

/** Settings that shorten Netty's start-up in a process that makes a few calls and exits. */
@NullMarked
public final class ClientDefaults {
    private ClientDefaults() {}

    /** Call it before anything uses Netty, and never in a daemon. */
    public static void apply() {
        System.getProperties().putIfAbsent("io.netty.transport.noNative", "true");
        System.getProperties().putIfAbsent("io.netty.allocator.type", "unpooled");
        // Otherwise Netty starts Logback, which a short command never uses.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    }
}
