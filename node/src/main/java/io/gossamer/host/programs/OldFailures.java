package io.gossamer.host.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.identity.AtomicFile;
import io.gossamer.core.identity.DataDirectoryException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The units that had already failed when this node first looked, and have not worked since. They outlast reboots. For one thread. */
final class OldFailures {
    private static final Logger LOG = LoggerFactory.getLogger(OldFailures.class);

    private final AtomicFile file;
    private final Set<String> units = new TreeSet<>();
    private boolean known;

    OldFailures(Path dataDirectory) {
        file = new AtomicFile(dataDirectory.resolve("failed-units"));
        try {
            Optional<byte[]> saved = file.read();
            saved.ifPresent(bytes -> new String(bytes, UTF_8).lines().forEach(units::add));
            known = saved.isPresent();
        } catch (DataDirectoryException e) {
            LOG.warn("Units that are failed now raise no alert: {}", e.getMessage());
        }
    }

    /** Has an effect only once in a node's life. */
    void beginWith(List<UnitState> failed) {
        if (!known) {
            known = true;
            failed.stream().filter(UnitState::hasFailed).forEach(unit -> units.add(unit.name()));
            save();
        }
    }

    Set<String> units() {
        return Collections.unmodifiableSet(units);
    }

    void set(String unit, boolean old) {
        if (old ? units.add(unit) : units.remove(unit)) {
            save();
        }
    }

    private void save() {
        try {
            file.write(String.join("\n", units).getBytes(UTF_8));
        } catch (DataDirectoryException e) {
            LOG.warn("Failed to save which failed units raise no alert: {}", e.getMessage());
        }
    }
}
