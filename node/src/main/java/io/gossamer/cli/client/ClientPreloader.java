package io.gossamer.cli.client;

import io.grpc.LoadBalancerRegistry;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Initialises gRPC and Netty on a second core while the command line is parsed. It opens no connection. */
@NullMarked
public final class ClientPreloader implements Runnable {
    private static volatile @Nullable Thread thread;

    private ClientPreloader() {}

    /** Only for a process that is a client and nothing else: it changes Netty's defaults. */
    public static void start() {
        System.getProperties().putIfAbsent("io.netty.machineId", "02:00:00:00:00:01");
        System.getProperties().putIfAbsent("io.netty.transport.noNative", "true");
        System.getProperties().putIfAbsent("io.netty.allocator.type", "unpooled");
        Thread started = new Thread(new ClientPreloader(), "client-preload");
        started.setDaemon(true);
        thread = started;
        started.start();
    }

    /** Two threads that initialise the same classes in different orders can deadlock, so a client waits here first. */
    public static void await() {
        Thread started = thread;
        try {
            if (started != null) {
                started.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void run() {
        // Otherwise Netty starts Logback, which a short command never uses.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        LoadBalancerRegistry.getDefaultRegistry();
        NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))
                .usePlaintext()
                .build()
                .shutdownNow();
        ByteBufAllocator.DEFAULT.directBuffer(1).release();
        new DefaultHttp2Connection(false).local();
        new DefaultHttp2FrameReader().close();
        new DefaultHttp2FrameWriter().close();
    }
}
