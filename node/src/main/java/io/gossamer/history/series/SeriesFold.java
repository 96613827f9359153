package io.gossamer.history.series;

import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSlice;
import io.gossamer.proto.SeriesSums;

/** Figures that can be computed per measuring node and then added up. Each node's history must arrive one way or the other, not both. */
public interface SeriesFold {
    /** Adds one slice. Slices arrive ordered by measuring node, link and time. */
    void add(SeriesEnd from, SeriesSlice slice);

    /** Adds the whole history of one or more nodes. */
    void add(SeriesSums sums);

    /** Everything that was added. Throws if that cannot be added to other sums exactly. */
    SeriesSums sums();
}
