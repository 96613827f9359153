package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The claim that one place is at fault, with the bad requests that it covers and the evidence gathered so far. */
final class Hypothesis {
    final Entity place;

    /** Where requests were seen to go wrong at this place. Several bad requests of one trace share a charge. */
    final List<Charge> charges = new ArrayList<>();

    /** Every bad request that it accounts for, also those that went wrong elsewhere because of it. */
    final List<BadRequest> covered = new ArrayList<>();

    /** Services that fell silent because of it. */
    final List<Absent> absent = new ArrayList<>();

    final List<CauseSuspect.Evidence> notes = new ArrayList<>();
    final Set<String> nodes = new TreeSet<>();

    /** What is wrong with the place, if a source other than spans tells. It completes "SUBJECT: …". */
    String condition = "";

    /** How unlikely its bad requests are by chance. */
    double surprise;

    /** Probes confirm it, so it does not rest on the comparison with the baseline alone. */
    boolean measured;

    /** The evidence also fits another explanation. */
    boolean ambiguous;

    Hypothesis(Entity place) {
        this.place = place;
    }

    void note(String signal, String text) {
        CauseSuspect.Evidence note = CauseSuspect.Evidence.newBuilder()
                .setSignal(signal)
                .setText(text)
                .build();
        if (!notes.contains(note)) {
            notes.add(note);
        }
    }

    /** Takes over the other's requests whose charges meet the condition, as effects of this place. Returns those charges. */
    List<Charge> absorb(Hypothesis other, Predicate<Charge> condition) {
        List<Charge> taken = other.charges.stream().filter(condition).toList();
        other.charges.removeIf(condition);
        // What followed from those charges goes with most of them.
        Predicate<BadRequest> moved = taken.size() > other.charges.size()
                ? bad -> !bad.charge().place().equals(other.place) || condition.test(bad.charge())
                : bad -> bad.charge().place().equals(other.place) && condition.test(bad.charge());
        other.covered.stream().filter(moved).forEach(covered::add);
        other.covered.removeIf(moved);
        return taken;
    }

    double share(Predicate<Charge> condition) {
        return (double) charges.stream().filter(condition).count() / Math.max(1, charges.size());
    }

    /** Whether it looks like a place that is busy or stuck, rather than broken. */
    boolean isWaiting() {
        return share(Charge::isWaiting) >= 0.5;
    }

    /** Whether its typical failure is only that a client gave up. */
    boolean isAbandoned() {
        List<Charge> typical = typical();
        return 2 * typical.stream().filter(Charge::isAbandoned).count() > typical.size();
    }

    /** The median time that it adds. */
    double millis() {
        return charges.isEmpty()
                ? 0
                : Series.quantile(
                        charges.stream().mapToDouble(Charge::millis).sorted().toArray(), 0.5);
    }

    /** The charges that describe it best: those of the most common kind, and failures unless they are rare. */
    List<Charge> typical() {
        boolean failing = share(Charge::failed) >= CauseThresholds.SHARE_MIN;
        return charges.stream()
                .filter(charge -> charge.failed() == failing)
                .collect(Collectors.groupingBy(Charge::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /** When its trouble began. Earlier bad requests that stand far apart from the rest are chance. */
    long onsetNanos() {
        long[] starts = Stream.concat(
                        covered.stream().map(bad -> bad.charge().span()),
                        charges.stream().map(Charge::span))
                .filter(span -> span.inPeriod)
                .distinct()
                .mapToLong(span -> span.startNanos)
                .sorted()
                .toArray();
        long silent = absent.stream().mapToLong(Absent::onsetNanos).min().orElse(Long.MAX_VALUE);
        if (starts.length == 0) {
            return silent == Long.MAX_VALUE
                    ? covered.stream()
                            .mapToLong(bad -> bad.span().startNanos)
                            .min()
                            .orElse(0)
                    : silent;
        }
        int quarter = starts.length / 4;
        double usualGap = (double) (starts[starts.length - 1] - starts[quarter]) / (starts.length - quarter);
        int first = quarter;
        while (first > 0
                && starts[first] - starts[first - 1] <= Math.max(CauseThresholds.SPREAD_NANOS_MIN, 8 * usualGap)) {
            first--;
        }
        return Math.min(silent, starts[first]);
    }
}
