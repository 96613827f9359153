package io.gossamer.metrics.copy;

import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.CopyCoverage;
import java.util.List;
import java.util.Optional;

/**
 * The series for which a node answers at one moment.
 *
 * @param live the same without the copies of nodes that may return, if any such copy is read
 * @param copies those that were up to date at some time
 */
public record SeriesView(SeriesSource all, Optional<SeriesSource> live, List<CopyCoverage> copies) {}
