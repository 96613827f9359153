package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import io.gossamer.proto.CopyPage;
import io.gossamer.storage.database.StorageException;

/** Holds the pages of one feed of one origin. Thread-safe. */
public interface PageStore extends AutoCloseable {
    /** That of the last page that was stored. It is stored with the page, so a crash leaves no gap. */
    ByteString cursor() throws StorageException;

    /** The page's data is {@linkplain Pages#pack packed}. */
    void append(CopyPage page) throws StorageException;

    /** Deletes some of the oldest records, and returns false if only the newest are left. */
    boolean shrink() throws StorageException;

    @Override
    default void close() {}
}
