package io.gossamer.linkstate;

import io.gossamer.model.NodeId;
import java.util.AbstractList;
import java.util.RandomAccess;
import org.jspecify.annotations.NullMarked;

/** Rows that {@link #get} decodes on every call. A reader that keeps what it decoded can use the other methods to skip unchanged rows. */
@NullMarked
public abstract class RowList extends AbstractList<LinkStateTable.Received> implements RandomAccess {
    /** What is known of a row without decoding it. A higher {@code order} replaces a lower one. */
    public record Header(NodeId origin, long order, long receivedAtNanos) {}

    public abstract Header header(int index);
}
