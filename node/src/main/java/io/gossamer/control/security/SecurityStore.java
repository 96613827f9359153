package io.gossamer.control.security;

import io.gossamer.proto.LocalSecurityState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/** The file {@code security/state}: a CRC-32C, then a {@link LocalSecurityState}. Any thread may read; writes block on the disk. */
final class SecurityStore {
    private final Path path;
    private volatile LocalSecurityState state = LocalSecurityState.getDefaultInstance();

    /** A damaged file stops the start: ignoring it would revive a retired secret and accept plaintext again. */
    SecurityStore(Path dataDirectory) throws IOException {
        path = dataDirectory.resolve("security/state");
        if (Files.exists(path)) {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path));
            if (bytes.remaining() < Integer.BYTES || bytes.getInt() != checksum(bytes.duplicate())) {
                throw new IOException(path
                        + " is damaged: make sure network.secret is the mesh's current secret, then delete the file");
            }
            state = LocalSecurityState.parseFrom(bytes);
        }
    }

    LocalSecurityState get() {
        return state;
    }

    /** Takes effect only once it is on disk. */
    synchronized void commit(UnaryOperator<LocalSecurityState.Builder> change) throws IOException {
        LocalSecurityState next = change.apply(state.toBuilder()).build();
        if (!next.equals(state)) {
            byte[] bytes = next.toByteArray();
            PrivateFiles.write(
                    path,
                    ByteBuffer.allocate(Integer.BYTES + bytes.length)
                            .putInt(checksum(ByteBuffer.wrap(bytes)))
                            .put(bytes)
                            .array());
            state = next;
        }
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
