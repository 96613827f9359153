package io.gossamer.diagnosis;

import io.gossamer.diagnosis.source.CallFigureSource;
import io.gossamer.diagnosis.source.CallSource;
import io.gossamer.diagnosis.source.ErrorFloods;
import io.gossamer.diagnosis.source.ExitReasons;
import io.gossamer.diagnosis.source.LinkLossSource;
import io.gossamer.diagnosis.source.LogSource;
import io.gossamer.diagnosis.source.RequestSource;
import io.gossamer.diagnosis.source.SocketSource;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.TopologyPart;
import io.gossamer.proto.TopologyRequest;
import io.gossamer.time.Clock;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Source;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sources of one node, which together make its part of the topology. Thread-safe. */
public final class LocalSources {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSources.class);

    private final Clock clock;
    public final SocketSource sockets;
    public final CallSource calls;
    public final CallFigureSource figures;
    public final RequestSource requests;
    public final LogSource logs;
    public final LinkLossSource links;

    private final ErrorFloods floods;
    private final ExitReasons exits;
    private final List<Source> sources = new CopyOnWriteArrayList<>();

    /** @param withoutLogHeader gives the message of a line in any known format */
    public LocalSources(String node, Clock clock, UnaryOperator<String> withoutLogHeader) {
        this.clock = clock;
        sockets = add(new SocketSource(node));
        calls = add(new CallSource(node));
        figures = add(new CallFigureSource(node));
        requests = add(new RequestSource(node, clock));
        logs = add(new LogSource(node, clock, withoutLogHeader));
        links = add(new LinkLossSource(node));
        floods = new ErrorFloods(node, logs, clock.wallMillis());
        exits = new ExitReasons(logs);
    }

    /** Adds what the logs show to the conditions of a scan of the host. */
    public synchronized List<HostCondition> complete(List<HostCondition> scanned, Supplier<List<HostCondition>> open) {
        return Stream.concat(
                        exits.addTo(scanned, clock.wallMillis()).stream(),
                        floods.find(clock.wallMillis(), open).stream())
                .toList();
    }

    /** The programs without a listener that have ended after an error, with the time at which each last ran. */
    public Map<String, Long> crashes() {
        Map<String, Long> ended = sockets.endedWorkers();
        ended.entrySet().removeIf(each -> !exits.endedWithError(each.getKey(), each.getValue()));
        return ended;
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
        facts.removeIf(seen -> calls.supersedes(seen, now));
        return facts.toPart(now);
    }
}
