package io.gossamer.storage.database;

import java.util.List;
import java.util.Locale;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** What a RocksDB error means for us: is it the disk's space, somebody's lock, or damage? */
enum RocksFault {
    DAMAGE,
    NO_SPACE,
    HELD,
    /** Intact, but in a format or with options that this build cannot use. */
    INCOMPATIBLE,
    OTHER;

    private static final List<String> ENVIRONMENT_ERRORS = List.of(
            "permission denied",
            "operation not permitted",
            "too many open files",
            "cannot allocate memory",
            "read-only file system");

    static RocksFault of(RocksDBException wrong) {
        Status status = wrong.getStatus();
        String text = String.valueOf(wrong.getMessage()).toLowerCase(Locale.ROOT);
        if (status != null && status.getSubCode() == Status.SubCode.NoSpace || text.contains("no space left")) {
            return NO_SPACE;
        }
        if (text.contains("while lock file") || text.contains("lock hold by")) {
            return HELD;
        }
        // RocksDB reports the next two kinds as Corruption although the data is intact.
        if (text.contains("unsupported") || text.contains("not supported")) {
            return INCOMPATIBLE;
        }
        if (status == null || ENVIRONMENT_ERRORS.stream().anyMatch(text::contains)) {
            return OTHER;
        }
        return switch (status.getCode()) {
            // A missing file is an IO error to RocksDB.
            case Corruption, NotFound -> DAMAGE;
            case InvalidArgument, NotSupported -> INCOMPATIBLE;
            case IOError -> text.contains("no such file") ? DAMAGE : OTHER;
            default -> OTHER;
        };
    }

    /** The disk gave back other bytes than it took: at run time, the only damage that is certain. */
    static boolean isCorruption(RocksDBException wrong) {
        return wrong.getStatus() != null
                && wrong.getStatus().getCode() == Status.Code.Corruption
                && of(wrong) == DAMAGE;
    }

    StorageException exception(String what, RocksDBException wrong) {
        String why = switch (this) {
            case DAMAGE -> "history is damaged (" + wrong.getMessage() + ")";
            case NO_SPACE -> "the disk is full: free some space";
            case HELD -> "another process has locked the history database: stop it (" + wrong.getMessage() + ")";
            case INCOMPATIBLE ->
                "it was written by another version and has been left unchanged: run that version, or move the directory away ("
                        + wrong.getMessage() + ")";
            case OTHER -> String.valueOf(wrong.getMessage());
        };
        return new StorageException(what + ": " + why, wrong);
    }
}
