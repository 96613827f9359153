package io.gossamer.diagnosis;

import io.gossamer.proto.TopologyPart;
import io.gossamer.proto.TopologyRequest;
import io.gossamer.time.Clock;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Source;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sources of one node, which together make its part of the topology. Thread-safe. */
public final class LocalSources {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSources.class);

    private final Clock clock;
    private final List<Source> sources = new CopyOnWriteArrayList<>();

    public LocalSources(Clock clock) {
        this.clock = clock;
    }

    public <S extends Source> S add(S source) {
        sources.add(source);
        return source;
    }

    public TopologyPart read(TopologyRequest request) {
        long now = clock.wallMillis();
        Inquiry inquiry =
                new Inquiry(now - Math.max(0, Math.min(Inquiry.HISTORY_MILLIS, request.getOnsetAgeMillis())), now);
        Facts facts = new Facts();
        for (Source source : sources) {
            try {
                source.observe(inquiry, facts);
            } catch (RuntimeException failed) {
                LOG.warn(
                        "{} failed; incidents are explained without it",
                        source.getClass().getSimpleName(),
                        failed);
            }
        }
        return facts.toPart(now);
    }
}
