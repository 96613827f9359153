package io.gossamer.lab.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToLongFunction;

/** Stands for a database: a TCP server that sends no telemetry and answers each line after a while. */
final class Database implements AutoCloseable {
    private final ServerSocket server = new ServerSocket();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** @param millis how long a statement takes */
    Database(InetSocketAddress address, ToLongFunction<String> millis) throws IOException {
        server.bind(address);
        threads.execute(() -> {
            try {
                while (true) {
                    Socket connection = server.accept();
                    threads.execute(() -> serve(connection, millis));
                }
            } catch (IOException closed) {
                // the database is stopping
            }
        });
    }

    private static void serve(Socket connection, ToLongFunction<String> millis) {
        try (connection) {
            BufferedReader in = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
            for (String statement = in.readLine(); statement != null; statement = in.readLine()) {
                Thread.sleep(millis.applyAsLong(statement));
                connection.getOutputStream().write('\n');
            }
        } catch (IOException | InterruptedException gone) {
            // the client opens another connection
        }
    }

    InetSocketAddress address() {
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }

    /** A connection pool. Thread-safe. */
    static final class Client {
        private final Queue<Socket> idle = new ConcurrentLinkedQueue<>();

        void execute(InetSocketAddress database, String statement) throws IOException {
            Socket pooled = idle.poll();
            Socket connection = pooled == null ? new Socket() : pooled;
            try {
                if (pooled == null) {
                    connection.connect(database, ShopService.TIMEOUT_MILLIS);
                    connection.setSoTimeout(ShopService.TIMEOUT_MILLIS);
                }
                connection.getOutputStream().write((statement + "\n").getBytes(UTF_8));
                if (connection.getInputStream().read() < 0) {
                    throw new IOException("the database closed the connection");
                }
                idle.add(connection);
            } catch (IOException failed) {
                connection.close();
                throw failed;
            }
        }
    }
}
