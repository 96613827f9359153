package io.gossamer.daemon.config;

import io.gossamer.config.ConfigException;
import io.gossamer.config.RuleFiles;
import io.gossamer.config.SharedConfig;
import io.gossamer.control.MeshConfigTable;
import io.gossamer.proto.MeshConfigRecord;
import io.gossamer.proto.MeshConfigState;
import java.util.List;

/**
 * Restores the sections that a node of an earlier release leaves out of the versions that it writes. A section that such a version does not
 * list as changed keeps its earlier value. This happens on reading, so the replicated state stays the same on voters of both releases.
 * Thread-safe.
 */
final class KeptSections {
    /** The format of the records that this release writes. */
    static final int FORMAT = 3;

    /** The last result, because the current version is asked for at every change of the replicated state. */
    private MeshConfigState lastHistory = MeshConfigState.getDefaultInstance();

    private MeshConfigRecord lastCurrent = MeshConfigRecord.getDefaultInstance();

    /** The newest version, completed. */
    synchronized MeshConfigRecord current(MeshConfigState history) {
        if (!history.equals(lastHistory)) {
            lastCurrent = complete(MeshConfigTable.current(history), history);
            lastHistory = history;
        }
        return lastCurrent;
    }

    /** A version with the sections that its writer left out, or the same record if none is known to be missing. */
    static MeshConfigRecord complete(MeshConfigRecord record, MeshConfigState history) {
        List<MeshConfigRecord> versions = sinceLastComplete(history, record.getVersion());
        if (versions.size() < 2) {
            return record;
        }
        List<String> changed = versions.stream()
                .skip(1)
                .flatMap(version -> version.getChangedList().stream())
                .toList();
        try {
            SharedConfig kept =
                    SharedConfig.stored(versions.get(0).getDocument()).without(changed);
            SharedConfig written = SharedConfig.stored(record.getDocument());
            SharedConfig whole = written.with(kept);
            return whole.yaml().equals(written.yaml())
                    ? record
                    : record.toBuilder()
                            .setDocument(RuleFiles.pack(whole))
                            .setFormat(versions.get(0).getFormat())
                            .build();
        } catch (ConfigException unreadable) {
            return record;
        }
    }

    /** A node that has just been upgraded holds the current version without the missing sections. */
    static boolean supersedes(MeshConfigRecord offered, MeshConfigRecord held) {
        return offered.getVersion() > held.getVersion()
                || (offered.getVersion() == held.getVersion() && offered.getFormat() > held.getFormat());
    }

    /** The versions up to the given one, from the last of the newest format; empty if release 0.3 wrote all of them. */
    private static List<MeshConfigRecord> sinceLastComplete(MeshConfigState history, long version) {
        List<MeshConfigRecord> versions = history.getVersionsList().stream()
                .filter(record -> record.getVersion() <= version)
                .toList();
        int newest = Math.min(
                FORMAT,
                versions.stream().mapToInt(MeshConfigRecord::getFormat).max().orElse(0));
        for (int first = versions.size() - 1; first >= 0 && newest > 0; first--) {
            if (versions.get(first).getFormat() >= newest) {
                return versions.subList(first, versions.size());
            }
        }
        return List.of();
    }
}
