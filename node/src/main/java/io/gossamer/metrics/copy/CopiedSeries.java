package io.gossamer.metrics.copy;

import io.gossamer.metrics.series.StoredSeries;
import io.gossamer.mirror.Copy;
import io.gossamer.mirror.CopyHolder;
import io.gossamer.mirror.Presence;
import io.gossamer.promql.model.MergedSource;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.proto.CopyCoverage;
import io.gossamer.proto.LocalTargets;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.SeriesCopy;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the copies of missing nodes to this node's series. A sample that several nodes answer for counts once, as after a target has moved.
 *
 * @param orphaned whether a scrape job has no running node
 */
public record CopiedSeries(
        SeriesSource own, CopyHolder holder, Presence presence, Predicate<String> orphaned, Clock clock) {
    /** By then, the series of a node that is gone have ended with the lookback. */
    private static final long ENDED_AFTER_MILLIS = Duration.ofMinutes(10).toMillis();

    private static final Logger LOG = LoggerFactory.getLogger(CopiedSeries.class);

    /** Also stands in for the nodes that this one misses or that are just returning. Two calls may differ, so it suits only work that takes one round. */
    public SeriesView currentView(Collection<String> missing) {
        return view(Stream.concat(
                        missing.stream(),
                        holder.all().stream()
                                .filter(copy -> presence.isMissing(copy.id()) || presence.isReturning(copy))
                                .map(copy -> copy.origin().getId()))
                .toList());
    }

    /** {@code missing} has the ids of the nodes that the caller cannot ask. May wait for the disk. */
    public SeriesView view(Collection<String> missing) {
        List<SeriesSource> live = new ArrayList<>();
        List<SeriesSource> frozen = new ArrayList<>();
        List<CopyCoverage> coverage = new ArrayList<>();
        for (Copy copy : holder.standingIn(missing)) {
            boolean gone = presence.isGone(copy.id(), copy.origin().getName());
            try {
                Optional<SeriesCopy> stored = SeriesFeed.stored(copy);
                if (stored.isPresent()) {
                    (gone ? live : frozen).add(new StoredSeries(stored.get().readable()));
                }
                if (!copy.isAdopted()) {
                    (gone ? live : frozen).add(SeriesFeed.hostSeries(copy, clock));
                }
                lostTargets(copy, gone).ifPresent(live::add);
                if (!gone || !copy.isAdopted()) {
                    coverage.addAll(
                            coverage(copy, stored.isPresent() ? stored.get().completeSinceMillis() : 0));
                }
            } catch (StorageException e) {
                // The caller reports the origin as missing, and this node's own series still count.
                if (!copy.isClosed()) {
                    LOG.warn(
                            "Failed to read the copy of {}: {}",
                            Escape.line(copy.origin().getName()),
                            e.getMessage());
                }
            }
        }
        holder.adopted()
                .forEach(id -> coverage.add(CopyCoverage.newBuilder().setId(id).build()));
        SeriesSource current = live.stream().reduce(own, MergedSource::new);
        return new SeriesView(
                frozen.stream().reduce(current, MergedSource::new),
                frozen.isEmpty() ? Optional.empty() : Optional.of(current),
                coverage);
    }

    private Optional<LostTargets> lostTargets(Copy copy, boolean gone) throws StorageException {
        // A successor goes on with the series of its name.
        boolean ended = gone
                && clock.wallMillis() - copy.receivedMillis() < ENDED_AFTER_MILLIS
                && presence.view().members().stream()
                        .noneMatch(member -> member.state().isCounted()
                                && member.name().equals(copy.origin().getName()));
        if (!(ended || presence.isLost(copy)) || !presence.wasInUse(copy)) {
            return Optional.empty();
        }
        return copy.newest(LostTargets.FEED, LocalTargets.parser())
                .map(all -> new LostTargets(
                        all.getTargetsList().stream()
                                .filter(target ->
                                        target.getRemoteJob().isEmpty() || orphaned.test(target.getRemoteJob()))
                                .toList(),
                        copy.receivedMillis(),
                        clock.wallMillis(),
                        ended));
    }

    private static List<CopyCoverage> coverage(Copy copy, long sinceMillis) {
        return copy.ageMillis(SeriesFeed.NAME).stream()
                .flatMap(age -> Stream.concat(Stream.of(copy.origin().getId()), copy.origin().getAdoptedList().stream())
                        .map(id -> CopyCoverage.newBuilder()
                                .setId(id)
                                .setAgeMillis(age)
                                .setSinceMillis(sinceMillis)
                                .build()))
                .toList();
    }
}
