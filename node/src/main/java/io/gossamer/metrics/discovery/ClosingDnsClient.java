package io.gossamer.metrics.discovery;

import io.gossamer.core.os.Niceness;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.xbill.DNS.ExtendedResolver;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.io.DefaultIoClientFactory;
import org.xbill.DNS.io.TcpIoClient;

/** Closes a TCP connection after its answer. The library's client keeps it open, which ties up a small name server. */
final class ClosingDnsClient extends DefaultIoClientFactory {
    private static final Resolver SYSTEM = newSystemResolver();

    /** This host's name servers. */
    static Resolver systemResolver() {
        return SYSTEM;
    }

    private static Resolver newSystemResolver() {
        ExtendedResolver all = new ExtendedResolver();
        for (Resolver server : all.getResolvers()) {
            ((SimpleResolver) server).setIoClientFactory(new ClosingDnsClient());
        }
        return all;
    }

    /** Each lookup waits for its exchange, so the pool of lookups bounds these threads. */
    @Override
    public TcpIoClient createOrGetTcpClient() {
        return (local, server, message, query, timeout) -> CompletableFuture.supplyAsync(
                () -> exchange(server, query, (int) Math.max(1, timeout.toMillis())),
                task -> Niceness.threads("gossamer-scrape-dns-tcp")
                        .newThread(task)
                        .start());
    }

    private static byte[] exchange(InetSocketAddress server, byte[] query, int timeoutMillis) {
        try (Socket socket = new Socket()) {
            socket.connect(server, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Short.BYTES + query.length)
                            .putShort((short) query.length)
                            .put(query)
                            .array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readUnsignedShort()];
            in.readFully(answer);
            return answer;
        } catch (IOException failed) {
            throw new CompletionException(failed);
        }
    }
}
