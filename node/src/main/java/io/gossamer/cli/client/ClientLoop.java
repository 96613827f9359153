package io.gossamer.cli.client;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The thread that serves this process's connections to daemons. Thread-safe. */
@NullMarked
public final class ClientLoop {
    private static final long STOP_MILLIS_MAX = 100;

    private static @Nullable EventLoopGroup group;

    private ClientLoop() {}

    static synchronized EventLoopGroup group() {
        if (group == null) {
            group = new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("gossamer-client", true), NioIoHandler.newFactory());
        }
        return group;
    }

    /** Call it before the exit, at which the JVM would wait 300 ms for a thread that sleeps in a system call. */
    public static synchronized void stop() {
        if (group != null) {
            group.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS).awaitUninterruptibly(STOP_MILLIS_MAX);
            group = null;
        }
    }
}
