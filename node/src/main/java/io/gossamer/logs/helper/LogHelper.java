package io.gossamer.logs.helper;

import io.gossamer.core.os.UnitFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * {@code gossamer logs-helper}: lists the logs of programs, and passes on descriptors for them. It reads none itself. systemd starts it with
 * the listener as its standard input. A connection carries one request.
 */
public final class LogHelper {
    static final String LIST = "list";
    static final String END = "end";
    static final String OPEN = "open ";

    /** The daemon asks only when a log is new, so the helper seldom takes memory. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final Path root;
    private final UnitFiles units;

    LogHelper(Path root, UnitFiles units) {
        this.root = root;
        this.units = units;
    }

    public static void main(String[] arguments) {
        try (MessageSocket listener = new MessageSocket(new Descriptor(0))) {
            new LogHelper(LogHelperClient.ROOT, new UnitFiles(Path.of("/"))).serve(listener, IDLE);
        } catch (IOException e) {
            System.err.println("gossamer logs-helper: " + e.getMessage() + "; start it with gossamer-logs.socket");
            System.exit(1);
        }
    }

    /** Returns once nobody has asked for that long. */
    void serve(MessageSocket listener, Duration idle) throws IOException {
        for (Optional<MessageSocket> next = listener.accept(idle); next.isPresent(); next = listener.accept(idle)) {
            try (MessageSocket daemon = next.get()) {
                answer(daemon);
            } catch (IOException e) {
                System.err.println("gossamer logs-helper: failed to answer the daemon: " + e.getMessage());
            }
        }
    }

    private void answer(MessageSocket daemon) throws IOException {
        String request = daemon.receive(false).text();
        LogDirectory directory = new LogDirectory(root, new LogPolicy(units.names("service")));
        if (request.equals(LIST)) {
            for (OfferedLog log : directory.list()) {
                daemon.send(log.encode());
            }
            daemon.send(END);
        } else if (request.startsWith(OPEN)) {
            try (Descriptor file = directory.open(request.substring(OPEN.length()))) {
                daemon.send(new MessageSocket.Message(END, Optional.of(file)));
            } catch (IOException refused) {
                daemon.send(String.valueOf(refused.getMessage()));
            }
        }
    }
}
