package io.gossamer.core.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The address by which the mesh knows this node, in {@code DIR/address}. It is only a hint, so an unreadable file counts as absent. */
@NullMarked
public final class AddressFile {
    private final AtomicFile file;

    public AddressFile(Path dataDirectory) {
        file = new AtomicFile(dataDirectory.resolve("address"));
    }

    public Optional<String> read() {
        try {
            return file.read().map(content -> new String(content, UTF_8).strip());
        } catch (DataDirectoryException unreadable) {
            return Optional.empty();
        }
    }

    public void write(String address) throws DataDirectoryException {
        file.write((address + "\n").getBytes(UTF_8));
    }
}
