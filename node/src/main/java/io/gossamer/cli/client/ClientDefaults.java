package io.gossamer.cli.client;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Collections;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;

/** Shortens the start of a process that makes a few calls and exits. */
@NullMarked
public final class ClientDefaults {
    private ClientDefaults() {}

    /** Call it before anything uses Netty, and never in a daemon. */
    public static void apply() {
        System.getProperties().putIfAbsent("io.netty.transport.noNative", "true");
        System.getProperties().putIfAbsent("io.netty.allocator.type", "unpooled");
        // Otherwise Netty starts Logback, which a short command never uses.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        if (Runtime.getRuntime().availableProcessors() > 1) {
            Thread.ofPlatform().name("gossamer-prepare").daemon().start(ClientDefaults::prepareConnection);
        }
    }

    /** Does the slow parts of the first connection while the arguments are parsed. Libraries stay out of it, because their initialisers have cycles. */
    private static void prepareConnection() {
        try {
            // gRPC looks for its providers in every jar.
            Collections.list(ClassLoader.getSystemResources("META-INF/services/io.grpc.NameResolverProvider"));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, null, null);
            context.createSSLEngine();
            // The first use of P-256 computes its tables.
            KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
            keys.initialize(256);
            keys.generateKeyPair();
        } catch (IOException | GeneralSecurityException _) {
            // A command that needs this fails in the same way, and reports it.
        }
    }
}
