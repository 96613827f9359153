package io.gossamer.metrics.query;

import io.gossamer.mirror.Presence;
import io.gossamer.model.Member;
import io.gossamer.promql.QueryResult;
import io.gossamer.proto.CopyCoverage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The members that one query cannot ask, and the copies that answer for them. Copies may be noted by any thread. */
final class MissingNodes {
    private final Presence presence;
    private final List<Member> others;
    private final Map<Member, String> reasons = new LinkedHashMap<>();
    private final Map<String, List<CopyCoverage>> copiesByHolder = new ConcurrentHashMap<>();

    MissingNodes(Presence presence, List<Member> others) {
        this.presence = presence;
        this.others = others;
        others.stream()
                .filter(member -> !member.state().isCounted())
                .forEach(member ->
                        reasons.put(member, "it is " + member.state().name().toLowerCase(Locale.ROOT)));
    }

    List<Member> toAsk() {
        return others.stream().filter(member -> !reasons.containsKey(member)).toList();
    }

    List<String> ids() {
        return Stream.concat(
                        others.stream()
                                .filter(member -> reasons.containsKey(member) || presence.isAlone())
                                .map(member -> member.id().toString()),
                        presence.justDeparted().stream())
                .toList();
    }

    void noteCopies(String holder, List<CopyCoverage> copies) {
        copiesByHolder.put(holder, copies);
    }

    /** Takes the reasons of the nodes that did not answer, by name. Returns whether asking again may find a copy of one. */
    boolean addFailures(Map<String, String> failures) {
        copiesByHolder.keySet().removeAll(failures.keySet());
        List<Member> failed = toAsk().stream()
                .filter(member -> failures.containsKey(member.name()))
                .toList();
        failed.forEach(member -> reasons.put(member, failures.getOrDefault(member.name(), "")));
        return !failed.isEmpty();
    }

    private Optional<CopyCoverage> copyOf(Member member) {
        return copiesByHolder.values().stream()
                .flatMap(List::stream)
                .filter(copy -> copy.getId().equals(member.id().toString()) && presence.isCoveredBy(copy))
                .min(Comparator.comparingLong(CopyCoverage::getSinceMillis));
    }

    /** The failures and the wanted nodes that were not asked, without those for which a copy has answered. */
    Map<String, String> unreached(Map<String, String> failures, Predicate<String> wanted) {
        Map<String, String> unreached = new TreeMap<>(failures);
        reasons.forEach((member, reason) -> {
            // A query that asked nobody reads no series. A reinstalled host is listed twice for a while.
            if (!copiesByHolder.isEmpty()
                    && wanted.test(member.name())
                    && copyOf(member).isEmpty()
                    && !presence.isGone(member.id(), member.name())) {
                unreached.put(member.name(), reason);
            }
        });
        return unreached;
    }

    /** Adds what is missing, and what came from a copy. */
    QueryResult annotate(QueryResult result, Predicate<String> wanted) {
        List<String> warnings = new ArrayList<>(result.warnings());
        List<String> infos = new ArrayList<>(result.infos());
        reasons.keySet()
                .forEach(member -> copyOf(member).ifPresent(copy -> {
                    infos.add("node " + member.name() + " does not answer, so its copy was read");
                    if (copy.getSinceMillis() > 0) {
                        warnings.add("the copy of node " + member.name() + " has no samples before "
                                + Instant.ofEpochMilli(copy.getSinceMillis()));
                    }
                }));
        return new QueryResult(
                result.type(),
                result.series(),
                result.string(),
                warnings,
                infos,
                unreached(result.unreached(), wanted));
    }
}
