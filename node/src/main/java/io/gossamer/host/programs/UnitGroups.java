package io.gossamer.host.programs;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the systemd service of a control group's id, also after the group is gone. A timer's script gets a new group for each run, which may
 * end long before the next scan, so the kernel is asked to announce each group. Thread-safe.
 */
final class UnitGroups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UnitGroups.class);
    private static final int REMEMBERED_MAX = 4_096;

    /** Enough for the services of a template in a user's manager. */
    private static final int DEPTH_MAX = 6;

    /** The least recently used first. */
    private final Map<Long, String> units = new LinkedHashMap<>(16, 0.75f, true);

    private final Set<String> created = new HashSet<>();

    private @Nullable WatchService events;

    /** @param root of the version 2 hierarchy */
    synchronized void watch(Path root) {
        try {
            WatchService opened = root.getFileSystem().newWatchService();
            events = opened;
            addSlice(root, root, opened);
            created.clear();
            // At a lower priority, it would come too late for a short script on a busy host.
            Thread thread = new Thread(() -> follow(root, opened), "gossamer-units");
            thread.setDaemon(true);
            thread.start();
        } catch (IOException e) {
            LOG.warn("Failed to watch control groups, so the calls of short jobs have no name: {}", e.getMessage());
        }
    }

    private void follow(Path root, WatchService opened) {
        try {
            while (true) {
                WatchKey key = opened.take();
                Path slice = (Path) key.watchable();
                for (WatchEvent<?> event : key.pollEvents()) {
                    if (event.context() instanceof Path name) {
                        add(root, slice.resolve(name), opened);
                    } else {
                        addSlice(root, slice, opened); // events were lost
                    }
                }
                key.reset();
            }
        } catch (InterruptedException | ClosedWatchServiceException stopping) {
            LOG.trace("Control groups are no longer watched", stopping);
        }
    }

    private void addSlice(Path root, Path slice, WatchService opened) {
        try (DirectoryStream<Path> groups = Files.newDirectoryStream(slice, "*.{slice,service}")) {
            slice.register(opened, ENTRY_CREATE);
            groups.forEach(group -> add(root, group, opened));
        } catch (IOException | DirectoryIteratorException removed) {
            LOG.trace("Failed to watch {}", slice, removed);
        }
    }

    private void add(Path root, Path group, WatchService opened) {
        String name = String.valueOf(group.getFileName());
        if (name.endsWith(".slice") || name.startsWith("user@")) {
            // Pods have their own names, and a slice each.
            if (group.getNameCount() - root.getNameCount() < DEPTH_MAX && !name.startsWith("kubepods")) {
                addSlice(root, group, opened);
            }
        } else if (name.endsWith(".service")) {
            try {
                remember((Long) Files.getAttribute(group, "unix:ino"), name, "/" + root.relativize(group));
            } catch (IOException removed) {
                LOG.trace("{} has ended already", name, removed);
            }
        }
    }

    private synchronized void remember(long id, String unit, String path) {
        if (units.put(id, unit) == null && created.size() < REMEMBERED_MAX) {
            created.add(path);
        }
        if (units.size() > REMEMBERED_MAX) {
            units.remove(units.keySet().iterator().next());
        }
    }

    /** The paths of the services' groups that were created since the last call. */
    synchronized List<String> takeCreated() {
        List<String> paths = List.copyOf(created);
        created.clear();
        return paths;
    }

    synchronized Optional<String> unitOf(long id) {
        return Optional.ofNullable(units.get(id));
    }

    @Override
    public synchronized void close() {
        try {
            if (events != null) {
                events.close();
            }
        } catch (IOException e) {
            LOG.debug("Failed to stop watching control groups", e);
        }
    }
}
