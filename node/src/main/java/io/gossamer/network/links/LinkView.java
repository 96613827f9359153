package io.gossamer.network.links;

import io.gossamer.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** All links one by one, and their counts, which are made at most a few times a second however many ask. Any thread. */
public final class LinkView {
    private static final long FRESH_NANOS = 250_000_000L;

    /** Counting takes about a microsecond per link, so a large mesh is counted less often. */
    private static final long FRESH_NANOS_PER_LINK = 30_000;

    private final Clock clock;
    private final LinkPicture picture;
    private final Supplier<LinkPicture.Heard> heard;
    private Optional<Counted> counted = Optional.empty();

    private record Counted(LinkTotals totals, List<KnownLink> worst, long atNanos) {}

    public LinkView(Clock clock, LinkPicture picture, Supplier<LinkPicture.Heard> heard) {
        this.clock = clock;
        this.picture = picture;
        this.heard = heard;
    }

    /** Ordered by link. */
    public void forEach(Consumer<KnownLink> consumer) {
        picture.forEach(heard.get(), consumer);
    }

    /** At most a quarter of a second old; five seconds with 5,000 nodes. */
    public synchronized LinkTotals totals() {
        long now = clock.monotonicNanos();
        if (counted.isEmpty()
                || now - counted.get().atNanos()
                        > Math.max(
                                FRESH_NANOS,
                                FRESH_NANOS_PER_LINK
                                        * counted.get().totals().counts().getTotal())) {
            LinkPicture.Heard latest = heard.get();
            LinkTotals.Sum sum = new LinkTotals.Sum(latest.view().self());
            WorstLinks worst = new WorstLinks(node -> latest.view()
                    .member(node)
                    .filter(member -> member.state().isCounted())
                    .isPresent());
            picture.forEach(latest, link -> {
                sum.add(link);
                worst.add(link);
            });
            // Dated at its end, or callers that waited for a slow count would each begin another.
            counted = Optional.of(new Counted(sum.totals(), worst.list(), clock.monotonicNanos()));
        }
        return counted.get().totals();
    }

    /** The worst few links that are down or degraded, worst first, as of the latest {@link #totals}. */
    synchronized List<KnownLink> worst() {
        return counted.map(Counted::worst).orElse(List.of());
    }
}
