package io.gossamer.aggregate.link;

import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * The evidence on all links at one moment, ordered by link. Taking one costs a step per node, not per link: the evidence on a healthy
 * link is built when it is read. Immutable.
 */
@NullMarked
public final class LinkSnapshot extends AbstractList<LinkEvidence> {
    private final List<OriginLinks> rows;
    private final NodeId[] origins;

    /** The index of each row's first link, and then the size. */
    private final int[] offsets;

    private final List<LinkEvidence> detailed;

    /** @param rows ordered by origin; none is empty */
    LinkSnapshot(List<OriginLinks> rows) {
        this.rows = rows;
        this.origins = new NodeId[rows.size()];
        this.offsets = new int[rows.size() + 1];
        List<LinkEvidence> inFull = new ArrayList<>();
        for (int i = 0; i < origins.length; i++) {
            OriginLinks row = rows.get(i);
            origins[i] = row.origin();
            offsets[i + 1] = offsets[i] + row.size();
            inFull.addAll(row.detailed());
        }
        this.detailed = Collections.unmodifiableList(inFull);
    }

    /** The links that were reported in full. Their measuring nodes judge all others healthy. */
    public List<LinkEvidence> detailed() {
        return detailed;
    }

    public Optional<LinkEvidence> find(LinkId link) {
        int row = Arrays.binarySearch(origins, link.from());
        return row < 0 ? Optional.empty() : Optional.ofNullable(rows.get(row).find(link.to()));
    }

    /** The first links, up to {@code limit}, whose source and destination are accepted. */
    public List<LinkEvidence> select(BiPredicate<NodeId, NodeId> wanted, int limit) {
        List<LinkEvidence> selected = new ArrayList<>();
        for (OriginLinks row : rows) {
            for (int i = 0; i < row.size() && selected.size() < limit; i++) {
                if (wanted.test(row.origin(), row.peer(i))) {
                    selected.add(row.get(i));
                }
            }
        }
        return selected;
    }

    @Override
    public LinkEvidence get(int index) {
        int found = Arrays.binarySearch(offsets, index);
        int row = found >= 0 ? found : -found - 2;
        return rows.get(row).get(index - offsets[row]);
    }

    @Override
    public int size() {
        return offsets[rows.size()];
    }
}
