package io.gossamer.storage.trace;

import io.gossamer.storage.database.PrivateDirectory;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One file per {@link SummaryBlock}: its links and its body, each after its length and checksum. Files are not synced, since a damaged
 * one is deleted and built again. They are outside RocksDB because earlier releases cannot open a new column family, and compaction
 * would rewrite them again and again in an existing one. Thread-safe.
 */
final class SummaryFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SummaryFiles.class);

    private final Path directory;
    private final Map<String, Long> sizes = new ConcurrentHashMap<>();
    private volatile boolean failing;

    SummaryFiles(Path directory) {
        this.directory = directory;
        for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            sizes.put(file.getName(), file.length());
        }
    }

    boolean has(String name) {
        return sizes.containsKey(name);
    }

    long bytes() {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns null if the file is absent or damaged. Without {@code withBody}, the block's body is empty. */
    @Nullable
    SummaryBlock read(String name, boolean withBody) {
        if (!has(name)) {
            return null;
        }
        try (DataInputStream in = new DataInputStream(Files.newInputStream(directory.resolve(name)))) {
            return new SummaryBlock(readSection(in), withBody ? readSection(in) : new byte[0]);
        } catch (IOException e) {
            LOG.info("Span summary {} is unreadable and will be rebuilt: {}", name, e.toString());
            delete(name);
            return null;
        }
    }

    private static byte[] readSection(DataInputStream in) throws IOException {
        long header = in.readLong();
        int length = (int) (header >>> 32);
        if (length < 0 || length > in.available()) {
            throw new IOException("truncated");
        }
        byte[] section = new byte[length];
        in.readFully(section);
        if (header(section) != header) {
            throw new IOException("checksum mismatch");
        }
        return section;
    }

    /** The checksum is inverted so that a file of zeros is not valid. */
    private static long header(byte[] section) {
        CRC32C checksum = new CRC32C();
        checksum.update(section);
        return (long) section.length << 32 | (checksum.getValue() ^ 0xffffffffL);
    }

    /** Returns false if the file could not be written; queries then summarize the segments each time. */
    boolean write(String name, SummaryBlock block) {
        Path temporary = null;
        try {
            // A temporary file is readable only by its owner.
            temporary = Files.createTempFile(PrivateDirectory.create(directory), "new", "");
            try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(temporary))) {
                out.writeLong(header(block.links()));
                out.write(block.links());
                out.writeLong(header(block.body()));
                out.write(block.body());
            }
            Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            sizes.put(name, 2L * Long.BYTES + block.links().length + block.body().length);
            failing = false;
        } catch (IOException e) {
            if (temporary != null) {
                delete(temporary.getFileName().toString());
            }
            if (!failing) {
                LOG.warn("Failed to write a span summary in {}; statistics will be slow: {}", directory, e.toString());
            }
            failing = true;
        }
        return !failing;
    }

    void deleteAllBut(Set<String> names) {
        sizes.keySet().stream().filter(name -> !names.contains(name)).forEach(this::delete);
    }

    private void delete(String name) {
        sizes.remove(name);
        try {
            Files.deleteIfExists(directory.resolve(name));
        } catch (IOException e) {
            LOG.warn("Failed to delete span summary {}: {}", name, e.toString());
        }
    }
}
