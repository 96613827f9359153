package io.gossamer.storage.trace;

import io.gossamer.storage.database.StorageException;
import java.util.Map;

/** One application metric with one set of attributes from one resource. Its id is the same on every node. */
public record MetricSeries(
        long id,
        String service,
        String name,
        String unit,
        String description,
        Type type,
        boolean cumulative,
        boolean monotonic,
        Map<String, String> attributes,
        Map<String, String> resource) {
    /** Receives series. */
    public interface Visitor {
        void visit(MetricSeries series) throws StorageException;
    }

    /** Exponential histograms are read as {@link #HISTOGRAM}. */
    public enum Type {
        GAUGE,
        SUM,
        HISTOGRAM,
        SUMMARY
    }
}
