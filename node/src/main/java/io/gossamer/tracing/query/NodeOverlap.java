package io.gossamer.tracing.query;

import io.gossamer.proto.CopiedService;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.SpanFingerprints;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Which spans of a metrics query several nodes counted, as far as their {@link SpanSampler samples} show. */
@NullMarked
final class NodeOverlap {
    /** Fewer common hashes say too little about the spans outside the sample. */
    private static final int EVIDENCE_MIN = 32;

    private record Held(String node, SpanFingerprints sample) {}

    /** Services whose spans on one node are all on another as well. */
    final List<CopiedService> copies = new ArrayList<>();
    /** Services of which only some spans are on several nodes. */
    final SortedSet<String> partlyCopied = new TreeSet<>();
    /** As counted, with copies. */
    final long spans;

    NodeOverlap(Map<String, ShardReply> replies) {
        Map<String, List<Held>> byService = new TreeMap<>();
        replies.forEach((node, reply) -> reply.getAggregate()
                .getFingerprintsList()
                .forEach(sample -> byService
                        .computeIfAbsent(sample.getService(), first -> new ArrayList<>())
                        .add(new Held(node, sample))));
        spans = byService.values().stream()
                .flatMap(List::stream)
                .mapToLong(held -> held.sample().getSpans())
                .sum();
        byService.forEach(this::compare);
    }

    boolean isEmpty() {
        return copies.isEmpty() && partlyCopied.isEmpty();
    }

    /** The node with the most spans is taken first. */
    private void compare(String service, List<Held> nodes) {
        nodes.sort(Comparator.comparingLong(held -> -held.sample().getSpans()));
        Map<Long, Held> holders = new HashMap<>();
        for (Held held : nodes) {
            List<Long> hashes = held.sample().getLeastHashesList();
            List<Held> others =
                    hashes.stream().map(holders::get).filter(Objects::nonNull).toList();
            if (!others.isEmpty() && isWithin(held.sample(), others.get(0).sample())) {
                copies.add(CopiedService.newBuilder()
                        .setNode(held.node())
                        .setService(service)
                        .build());
            } else {
                if (!others.isEmpty()) {
                    partlyCopied.add(service);
                }
                hashes.forEach(hash -> holders.putIfAbsent(hash, held));
            }
        }
    }

    private static boolean isWithin(SpanFingerprints part, SpanFingerprints whole) {
        List<Long> known = whole.getLeastHashesList();
        long bound = known.size() < SpanSampler.HASHES_MAX ? Long.MAX_VALUE : known.get(known.size() - 1);
        List<Long> comparable =
                part.getLeastHashesList().stream().filter(hash -> hash <= bound).toList();
        return comparable.size() >= Math.min(EVIDENCE_MIN, part.getSpans())
                && Set.copyOf(known).containsAll(comparable);
    }
}
