package io.gossamer.control;

import io.gossamer.proto.MeshConfigRecord;
import io.gossamer.proto.MeshConfigState;
import org.jspecify.annotations.NullMarked;

/** Keeps the recent versions of the mesh-wide configuration. A change that does not follow the current version has no effect. */
@NullMarked
public final class MeshConfigTable {

    /** Half of the largest command. */
    public static final int DOCUMENT_BYTES_MAX = 128 << 10;

    private static final int VERSIONS_MAX = 20;
    /** The history is part of every snapshot, which each joining node is sent. */
    private static final int HISTORY_BYTES_MAX = 512 << 10;

    private MeshConfigTable() {}

    /** Version 0, with an empty document, if nothing was ever applied. */
    public static MeshConfigRecord current(MeshConfigState state) {
        int count = state.getVersionsCount();
        return count == 0 ? MeshConfigRecord.getDefaultInstance() : state.getVersions(count - 1);
    }

    /** Replaces the document of a version other than the current one. */
    static MeshConfigState redact(MeshConfigState before, MeshConfigRecord redacted) {
        MeshConfigState.Builder after = before.toBuilder();
        for (int i = 0; i < before.getVersionsCount() - 1; i++) {
            if (before.getVersions(i).getVersion() == redacted.getVersion()) {
                after.getVersionsBuilder(i).setDocument(redacted.getDocument());
            }
        }
        return after.build();
    }

    static MeshConfigState apply(MeshConfigState before, MeshConfigRecord next) {
        if (next.getVersion() != current(before).getVersion() + 1) {
            return before;
        }
        MeshConfigState after = before.toBuilder().addVersions(next).build();
        while (after.getVersionsCount() > VERSIONS_MAX
                || (after.getVersionsCount() > 1 && after.getSerializedSize() > HISTORY_BYTES_MAX)) {
            after = after.toBuilder().removeVersions(0).build();
        }
        return after;
    }
}
