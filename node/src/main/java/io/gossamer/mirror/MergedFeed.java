package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import io.gossamer.model.NodeId;
import io.gossamer.storage.database.StorageException;
import java.time.Duration;
import java.util.Set;

/**
 * A feed whose records join the recipient's own store at once, instead of a {@link Copy}. Releases without copies take them too, and
 * keep no cursor, so the origin stores it. One thread calls these methods.
 */
public interface MergedFeed extends Feed {
    /** How far the records have been sent, and the nodes that hold some of them. */
    record Progress(ByteString cursor, Set<NodeId> holders) {}

    Progress load() throws StorageException;

    /** An empty cursor means that everything is to be sent again. */
    void save(Progress progress) throws StorageException;

    /** The request for a page's data. Sending it twice must do no harm. */
    Parcel<?, ?> parcel(ByteString data) throws StorageException;

    /** How long a holder may be away before everything is sent again. */
    Duration absenceMax();
}
