package example;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.gossamer.notify.Notifier;
import io.gossamer.proto.AlertNotification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A plug-in receiver that appends one line per alert to the file named by its option {@code path}. */
public final class FileReceiver implements Notifier {
    private final Path path;

    public FileReceiver() {
        this(Path.of("alerts.txt"));
    }

    private FileReceiver(Path path) {
        this.path = path;
    }

    @Override
    public String name() {
        return "file";
    }

    @Override
    public Notifier configure(Map<String, String> options) {
        return options.containsKey("path") ? new FileReceiver(Path.of(options.get("path"))) : this;
    }

    @Override
    public boolean sendsResolved() {
        return true;
    }

    @Override
    public CompletableFuture<Delivery> send(AlertNotification alert) {
        String line = String.join(" ", alert.getSender(), alert.getStatus(), alert.getRule(), alert.getSubject());
        try {
            Files.writeString(path, line + "\n", CREATE, APPEND);
            return CompletableFuture.completedFuture(new Delivery.Delivered());
        } catch (IOException e) {
            return CompletableFuture.completedFuture(Delivery.failed(e.toString()));
        }
    }

    @Override
    public void close() {}
}
