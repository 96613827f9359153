package io.gossamer.core.identity;

import io.gossamer.model.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The mesh that this node belongs to, kept in {@code DIR/mesh} as two lines:
 *
 * <pre>
 * mesh 0123456789abcdef0123456789abcdef
 * solo false
 * </pre>
 *
 * One caller at a time.
 */
public final class MeshFile {
    static final String FILE = "mesh";
    static final String LEFT_FILE = "mesh-left";
    private static final Pattern CONTENT = Pattern.compile("mesh ([0-9a-f]{32})\nsolo (true|false)\n(?s:.*)");
    private final AtomicFile file;
    private final AtomicFile left;

    /** @param solo made by this node for itself alone: it gives way to a larger mesh that it meets */
    public record Mesh(NodeId id, boolean solo) {}

    public MeshFile(DataDirectory directory) {
        this.file = new AtomicFile(directory.path().resolve(FILE));
        this.left = new AtomicFile(directory.path().resolve(LEFT_FILE));
    }

    /** Empty at the first start. A damaged file is an error: guessing could found a second mesh. */
    public Optional<Mesh> read() throws DataDirectoryException {
        Optional<byte[]> content = file.read();
        if (content.isEmpty()) {
            return Optional.empty();
        }
        Matcher matcher = CONTENT.matcher(new String(content.get(), StandardCharsets.US_ASCII));
        if (!matcher.matches()) {
            throw new DataDirectoryException(
                    file.path() + " is damaged: delete it and start with --join to rejoin the mesh");
        }
        return Optional.of(new Mesh(NodeId.parse(matcher.group(1)), Boolean.parseBoolean(matcher.group(2))));
    }

    /** On disk when this returns. */
    public void write(Mesh mesh) throws DataDirectoryException {
        file.write(("mesh " + mesh.id() + "\nsolo " + mesh.solo() + "\n").getBytes(StandardCharsets.US_ASCII));
        delete(left);
    }

    /** This node left its mesh: what it does next, it does as a stranger. */
    public void remove() throws DataDirectoryException {
        delete(file);
    }

    /** Records, until the next {@link #write}, that this node left a mesh which goes on, and the seeds that it had then. */
    public void markLeft(String seeds) throws DataDirectoryException {
        left.write(seeds.getBytes(StandardCharsets.UTF_8));
    }

    /** What {@link #markLeft} recorded. */
    public Optional<String> seedsWhenLeft() throws DataDirectoryException {
        return left.read().map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    public boolean hasLeft() {
        return Files.exists(left.path()) && !Files.exists(file.path());
    }

    private static void delete(AtomicFile file) throws DataDirectoryException {
        try {
            Files.deleteIfExists(file.path());
        } catch (IOException refused) {
            throw new DataDirectoryException("cannot remove " + file.path() + ": " + refused.getMessage(), refused);
        }
    }
}
