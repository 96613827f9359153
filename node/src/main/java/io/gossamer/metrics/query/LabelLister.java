package io.gossamer.metrics.query;

import io.gossamer.metrics.scrape.TargetStatus;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.proto.PromQlListReply;
import io.gossamer.proto.PromQlListRequest;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Lists one node's series, label names, label values, metric descriptions or scrape targets. */
final class LabelLister {
    /** Of one node's reply, and of the merged list: over 100,000 metric names, or about 30,000 series. */
    static final int BYTES_MAX = 6 << 20;

    private final Set<List<String>> seen = new HashSet<>();
    private final PromQlListReply.Builder reply = PromQlListReply.newBuilder();
    private long bytes;

    static PromQlListReply list(
            PromQlListRequest request, LocalSeries series, SeriesSource source, BooleanSupplier expired) {
        LabelLister lister = new LabelLister();
        if (request.getKind() == PromQlListRequest.Kind.KIND_METADATA) {
            series.descriptions().stream()
                    .filter(entry ->
                            request.getName().isEmpty() || request.getName().equals(entry.get(0)))
                    .forEach(lister::add);
            return lister.result();
        }
        for (String selector : request.getSelectorsCount() == 0 ? List.of("{}") : request.getSelectorsList()) {
            source.listLabels(
                    Parser.parseMatchers(selector), request.getFromMillis(), request.getToMillis(), labels -> {
                        if (expired.getAsBoolean()) {
                            throw new QueryException(QueryException.Kind.TIMEOUT, "listing the labels timed out");
                        }
                        switch (request.getKind()) {
                            case KIND_SERIES -> lister.add(List.of(labels.toArray()));
                            case KIND_LABEL_NAMES -> labels.toMap().keySet().forEach(name -> lister.add(List.of(name)));
                            case KIND_LABEL_VALUES ->
                                Optional.of(labels.get(request.getName()))
                                        .filter(value -> !value.isEmpty())
                                        .ifPresent(value -> lister.add(List.of(value)));
                            default ->
                                throw new QueryException(QueryException.Kind.UNSUPPORTED, "this node cannot list that");
                        }
                    });
        }
        return lister.result();
    }

    static PromQlListReply list(List<TargetStatus> targets, String node) {
        LabelLister lister = new LabelLister();
        for (TargetStatus target : targets) {
            Stream<String> fields = Stream.of(
                    target.job(),
                    node,
                    target.url(),
                    target.health(),
                    target.error(),
                    Instant.ofEpochMilli(target.timeMillis()).toString(),
                    Double.toString(target.seconds()));
            lister.add(
                    Stream.concat(fields, Stream.of(target.labels().toArray())).toList());
        }
        return lister.result();
    }

    void add(PromQlListReply other) {
        other.getEntriesList().forEach(entry -> add(List.copyOf(entry.getTextsList())));
        reply.setTruncated(reply.getTruncated() || other.getTruncated());
    }

    private void add(List<String> texts) {
        if (seen.contains(texts)) {
            return;
        }
        if (bytes >= BYTES_MAX) {
            reply.setTruncated(true);
            return;
        }
        PromQlListReply.Entry entry =
                PromQlListReply.Entry.newBuilder().addAllTexts(texts).build();
        seen.add(texts);
        reply.addEntries(entry);
        bytes += entry.getSerializedSize() + 16L;
    }

    PromQlListReply result() {
        return reply.build();
    }
}
