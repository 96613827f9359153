package io.gossamer.cluster.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A mail server on loopback whose replies a test chooses. */
final class ScriptedSmtpServer implements AutoCloseable {

    /** Every command, and for each accepted mail "MAIL TO" with its recipients. */
    final List<String> log = new CopyOnWriteArrayList<>();

    final List<String> headers = new CopyOnWriteArrayList<>();
    /** The reply to a command or to the final dot; null for the usual one. It may block. */
    volatile Script script = command -> null;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    interface Script {
        String reply(String command) throws Exception;
    }

    ScriptedSmtpServer() throws IOException {
        var unused = threads.submit(this::serve);
    }

    String receiver(String to) {
        return "type: email, smtp: 'smtp://127.0.0.1:" + listener.getLocalPort() + "', from: mesh@example.org, to: ["
                + to + "]";
    }

    List<String> mails() {
        return log.stream()
                .filter(line -> line.startsWith("MAIL TO "))
                .map(line -> line.substring(8))
                .toList();
    }

    private Void serve() throws Exception {
        try (Socket socket = listener.accept()) {
            var unused = threads.submit(this::serve);
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            List<String> recipients = new ArrayList<>();
            socket.getOutputStream().write("220 ready\r\n".getBytes(UTF_8));
            boolean data = false;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (data && !line.equals(".")) {
                    headers.add(line);
                    continue;
                }
                log.add(data ? "MAIL TO " + String.join(" ", recipients) : line);
                String reply = Objects.requireNonNullElse(script.reply(line), usual(line));
                if (line.startsWith("RCPT") && reply.startsWith("250")) {
                    recipients.add(line.replaceAll(".*<|>.*", ""));
                }
                data = reply.startsWith("354");
                socket.getOutputStream().write((reply + "\r\n").getBytes(UTF_8));
            }
        }
        return null;
    }

    private static String usual(String command) {
        return switch (command.split(" ", 2)[0]) {
            case "EHLO" -> "250-hello\r\n250-SMTPUTF8\r\n250 AUTH LOGIN XOAUTH2";
            case "AUTH" -> "235 accepted";
            case "DATA" -> "354 go on";
            default -> "250 ok";
        };
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
