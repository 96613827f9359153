package io.gossamer.host.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the established servers across restarts of the daemon, but not across a reboot, which stops them all. For one thread. */
@NullMarked
final class ServerFile {
    private static final Logger LOG = LoggerFactory.getLogger(ServerFile.class);

    /** @param group the path of its control group */
    record Entry(String id, String name, String command, String group, List<Integer> ports) {}

    private record Content(int version, String boot, List<Entry> servers) {}

    private static final int VERSION = 1;

    private final AtomicFile file;
    private final String boot;
    private List<Entry> saved = List.of();

    /** @param boot differs after each reboot */
    ServerFile(Path dataDirectory, String boot) {
        file = new AtomicFile(dataDirectory.resolve("servers"));
        this.boot = boot;
    }

    List<Entry> load() {
        try {
            saved = file.read()
                    .map(bytes -> new Gson().fromJson(new String(bytes, UTF_8), Content.class))
                    .filter(content ->
                            content.version() == VERSION && boot.equals(content.boot()) && content.servers() != null)
                    .map(content -> content.servers().stream()
                            .filter(ServerFile::isWhole)
                            .toList())
                    .orElse(List.of());
        } catch (DataDirectoryException | JsonParseException e) {
            LOG.warn("Servers that ended while the daemon was stopped raise no alert: {}", e.getMessage());
        }
        return saved;
    }

    private static boolean isWhole(Entry entry) {
        return entry != null
                && Stream.of(entry.id(), entry.name(), entry.command(), entry.group(), entry.ports())
                        .allMatch(Objects::nonNull)
                && entry.ports().stream().allMatch(Objects::nonNull);
    }

    /** Writes only after a change. */
    void save(List<Entry> servers) {
        if (servers.equals(saved)) {
            return;
        }
        saved = servers;
        try {
            file.write(new Gson().toJson(new Content(VERSION, boot, servers)).getBytes(UTF_8));
        } catch (DataDirectoryException e) {
            LOG.warn("Failed to save the established servers: {}", e.getMessage());
        }
    }
}
