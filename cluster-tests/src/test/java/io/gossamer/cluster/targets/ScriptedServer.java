package io.gossamer.cluster.targets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends exact bytes in reply to HTTP requests, for behaviour that a correct server cannot be configured to show. */
final class ScriptedServer implements AutoCloseable {
    /** In a script: send what precedes it as a separate packet. */
    static final String PAUSE = "<pause>";
    /** At the end of a script: keep the connection open until the client closes it. */
    static final String HOLD = "<hold>";
    /** At the end of a script: reset the connection. */
    static final String RESET = "<reset>";

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<String> scripts = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile String lastRequest = "";

    ScriptedServer() throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket socket = listener.accept();
                threads.submit(() -> serve(socket));
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Returns a URL that is answered with the script. Any other path gets 204. */
    String replying(String script) {
        scripts.add(script);
        return "http://127.0.0.1:" + port() + "/script/" + (scripts.size() - 1);
    }

    /** The request line, the headers that users control in sorted order, and the body. */
    String takeRequest() {
        String taken = lastRequest;
        lastRequest = "";
        return taken;
    }

    private Void serve(Socket socket) throws IOException, InterruptedException {
        try (socket) {
            socket.setSoTimeout(60_000);
            socket.setTcpNoDelay(true);
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            String request = read(in);
            lastRequest = request;
            Matcher number = Pattern.compile("/script/(\\d+)").matcher(request);
            String script =
                    number.find() ? scripts.get(Integer.parseInt(number.group(1))) : "HTTP/1.1 204 No Content\r\n\r\n";
            for (String piece : script.replace(HOLD, "").replace(RESET, "").split(PAUSE, -1)) {
                socket.getOutputStream().write(piece.getBytes(ISO_8859_1));
                Thread.sleep(5);
            }
            socket.setSoLinger(script.endsWith(RESET), 0);
            if (script.endsWith(HOLD)) {
                in.transferTo(Writer.nullWriter());
            }
        }
        return null;
    }

    private static String read(BufferedReader in) throws IOException {
        StringBuilder request = new StringBuilder(in.readLine()).append('\n');
        List<String> headers = in.lines().takeWhile(line -> !line.isEmpty()).toList();
        int length = 0;
        for (String header : new TreeSet<>(headers)) {
            if (header.startsWith("Content-Length: ")) {
                length = Integer.parseInt(header.replaceAll("\\D", ""));
            } else if (!header.matches("(User-Agent|Connection|Accept):.*")) {
                request.append(header).append('\n');
            }
        }
        for (int i = 0; i < length; i++) {
            request.append((char) in.read());
        }
        return request.toString();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
