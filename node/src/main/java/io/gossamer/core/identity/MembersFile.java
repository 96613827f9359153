package io.gossamer.core.identity;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.proto.KnownMembers;
import java.util.Optional;

/**
 * Whom this node knew, in {@code DIR/members}: their records as they signed them, and the mesh that they were of. Only a hint: what cannot
 * be read is as good as not there. One caller at a time.
 */
public final class MembersFile {
    /** So that the file is one that can be read back. */
    public static final int BYTES_MAX = AtomicFile.BYTES_MAX;

    static final String FILE = "members";
    private final AtomicFile file;
    private Optional<KnownMembers> written = Optional.empty();

    public MembersFile(DataDirectory directory) {
        this.file = new AtomicFile(directory.path().resolve(FILE));
    }

    public Optional<KnownMembers> read() throws DataDirectoryException {
        Optional<byte[]> content = file.read();
        if (content.isEmpty()) {
            return Optional.empty();
        }
        try {
            written = Optional.of(KnownMembers.parseFrom(content.get()));
            return written;
        } catch (InvalidProtocolBufferException damaged) {
            return Optional.empty();
        }
    }

    /** What is on disk already costs nothing. */
    public void write(KnownMembers members) throws DataDirectoryException {
        if (!written.equals(Optional.of(members))) {
            file.write(members.toByteArray());
            written = Optional.of(members);
        }
    }
}
