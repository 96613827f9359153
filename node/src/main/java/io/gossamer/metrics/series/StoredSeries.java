package io.gossamer.metrics.series;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.promql.Wire;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.PromQlHistogram;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.Condition;
import io.gossamer.storage.series.Points;
import io.gossamer.storage.series.SeriesStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A series store as PromQL sees it. Its methods throw a {@code CallFailure} if the store fails. */
public record StoredSeries(SeriesStore store) implements SeriesSource {
    @Override
    public void select(List<Matcher> matchers, long fromMillis, long toMillis, BiConsumer<Labels, Samples> visitor) {
        Samples buffer = new Samples();
        try {
            store.select(
                    conditions(matchers),
                    fromMillis,
                    toMillis,
                    (labels, points) -> visitor.accept(Labels.wrap(labels), wrap(points, buffer)));
        } catch (StorageException e) {
            throw LocalSeries.unavailable(e);
        }
    }

    @Override
    public Samples read(Labels labels, long fromMillis, long toMillis) {
        try {
            return wrap(store.read(labels.toArray(), fromMillis, toMillis), new Samples());
        } catch (StorageException e) {
            throw LocalSeries.unavailable(e);
        }
    }

    @Override
    public void selectLabels(List<Matcher> matchers, long fromMillis, long toMillis, Consumer<Labels> visitor) {
        try {
            store.selectLabels(
                    conditions(matchers), fromMillis, toMillis, labels -> visitor.accept(Labels.wrap(labels)));
        } catch (StorageException e) {
            throw LocalSeries.unavailable(e);
        }
    }

    /** Makes the buffer show the points, and returns it. */
    public static Samples wrap(Points points, Samples buffer) {
        buffer.wrap(points.times(), points.values(), points.size());
        buffer.setRolledUpUntil(points.rolledUpUntil());
        for (int i = 0; points.mayHavePayloads() && i < points.size(); i++) {
            byte[] payload = points.payload(i);
            try {
                if (payload != null) {
                    buffer.set(i, Wire.histogram(PromQlHistogram.parseFrom(payload)));
                }
            } catch (InvalidProtocolBufferException damaged) {
                throw LocalSeries.unavailable(new StorageException("a stored histogram is damaged", damaged));
            }
        }
        buffer.deriveResetHints();
        return buffer;
    }

    private static List<Condition> conditions(List<Matcher> matchers) {
        List<Condition> conditions = new ArrayList<>();
        matchers.forEach(
                matcher -> conditions.add(new Condition(matcher.name(), matcher.onlyValues(), matcher::matches)));
        conditions.add(new Condition(Labels.NAME, Optional.empty(), name -> !name.equals(LocalSeries.HIDDEN)));
        return conditions;
    }
}
