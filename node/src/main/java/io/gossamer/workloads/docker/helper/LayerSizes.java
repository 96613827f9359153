package io.gossamer.workloads.docker.helper;

import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Copies to the table how much each container has written into its own file system. The engine has to walk all those files, so it is
 * asked only while the disk is filling up, and on another thread. For one thread.
 */
final class LayerSizes {
    private static final double USE_MIN = 0.75;

    /** The share of the disk by which its use must change before the engine is asked again. */
    private static final double STEP = 0.01;

    private final Engine engine;
    private final File disk;
    private final Runnable wake;
    private final AtomicBoolean asking = new AtomicBoolean();
    private final AtomicReference<@Nullable Map<String, Long>> reply = new AtomicReference<>();
    private double askedUse;

    /**
     * @param disk a file on the file system that holds the containers
     * @param wake is called on another thread when an {@link #update} is due
     */
    LayerSizes(Engine engine, File disk, Runnable wake) {
        this.wake = wake;
        this.engine = engine;
        this.disk = disk;
    }

    void update(ContainerTable table) {
        Map<String, Long> sizes = reply.getAndSet(null);
        if (sizes != null) {
            table.setLayerBytes(sizes);
        }
        double used = disk.getTotalSpace() - disk.getFreeSpace();
        double use = used / Math.max(1, used + disk.getUsableSpace());
        if (use < USE_MIN) {
            askedUse = 0;
            table.setLayerBytes(Map.of());
        } else if (Math.abs(use - askedUse) >= STEP && asking.compareAndSet(false, true)) {
            askedUse = use;
            DockerHelper.thread("sizes", this::ask).start();
        }
    }

    private void ask() {
        try {
            reply.set(engine.layerBytes());
            wake.run();
        } catch (IOException | RuntimeException e) {
            DockerHelper.warn("Failed to get the sizes of the containers: " + DockerHelper.reason(e));
        } finally {
            asking.set(false);
        }
    }
}
