package io.gossamer.diagnosis.render;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.checks.Checks;
import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.diagnosis.checks.Finding.Gauge;
import io.gossamer.diagnosis.checks.Finding.Topic;
import io.gossamer.diagnosis.checks.Situation;
import io.gossamer.diagnosis.locate.Located;
import io.gossamer.diagnosis.locate.Reason;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.text.Escape;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the findings of an outage, the most telling first, so that a reader finds its cause even if the guess is wrong. */
public final class Page {
    /** An incident keeps this many in its replicated record. */
    private static final int LINES_MAX = 16;

    private static final int BYTES_MAX = 2_800;
    private static final int LINE_LENGTH_MAX = 320;
    private static final int USUAL_NAMED = 4;

    /** What a finding gains by being about a suspect, or about a component on the way to one. */
    private static final double OF_SUSPECT = 4;

    private static final double ON_TRAIL = 2;

    /** What it loses for each earlier line of its kind, and if no abnormal call leads to it. */
    private static final double REPEATED = 2.5;

    private static final double ELSEWHERE = 3;

    /** What began this long before the trouble did no harm at first. */
    private static final long OLD_MILLIS = 60_000;

    /** A job that holds fewer further connections crowds nobody out. */
    private static final int HELD_CONNECTIONS = 10;

    private final Located located;
    private final Situation situation;
    private final List<Finding> taken = new ArrayList<>();
    private final Set<Component> suspects = new HashSet<>();
    private final Set<Component> trail = new HashSet<>();

    private Page(Located located, List<Component> culprits, List<Component> path) {
        this.located = located;
        situation = located.situation();
        suspects.addAll(culprits);
        located.reason().map(Reason::culprit).ifPresent(suspects::add);
        trail.addAll(path);
        trail.addAll(suspects);
        located.reason().ifPresent(reason -> trail.addAll(reason.trail()));
    }

    /**
     * @param culprits what the page blames; none if its cause is unclear
     * @param path from the victim to them
     */
    public static CauseSuspect.Page.Builder of(Located located, List<Component> culprits, List<Component> path) {
        Page page = new Page(located, culprits, path);
        List<String> lines = page.lines();
        return CauseSuspect.Page.newBuilder()
                .setStart(Timestamps.fromMillis(page.situation.startMillis()))
                .setEnd(Timestamps.fromMillis(page.situation.inquiry().nowMillis()))
                .addAllLines(lines)
                .addAllComponents(page.taken.stream()
                        .flatMap(finding -> Stream.concat(Stream.of(finding.subject()), finding.callee().stream()))
                        .map(component -> Escape.line(Figures.name(component)))
                        .distinct()
                        .limit(LINES_MAX)
                        .toList())
                .setAsUsual(Escape.line(page.asUsual()));
    }

    private List<String> lines() {
        List<Finding> open = new ArrayList<>(situation.findings());
        open.removeIf(finding -> worth(finding) <= 0 || (finding instanceof Finding.Judged && hasFigures(finding)));
        List<String> lines = new ArrayList<>();
        int bytes = 0;
        while (!open.isEmpty() && lines.size() < LINES_MAX && bytes < BYTES_MAX) {
            Finding next = open.stream()
                    .max(Comparator.comparingDouble((Finding finding) -> worth(finding)
                                    - REPEATED
                                            * taken.stream()
                                                    .mapToDouble(each -> likeness(each, finding))
                                                    .sum())
                            .thenComparingDouble(Finding::weight))
                    .orElseThrow();
            open.remove(next);
            String line = Escape.truncate(
                    Escape.line(FindingText.of(next, situation.inquiry().nowMillis())), LINE_LENGTH_MAX);
            if (taken.stream().noneMatch(each -> repeats(each, next)) && !lines.contains(line)) {
                taken.add(next);
                lines.add(line);
                bytes += line.getBytes(StandardCharsets.UTF_8).length;
            }
        }
        return lines;
    }

    private boolean hasFigures(Finding ofPair) {
        return situation.findings().stream()
                .anyMatch(other -> other instanceof Finding.OfCall
                        && other.subject().getNode().equals(ofPair.subject().getNode())
                        && other.callee().equals(ofPair.callee()));
    }

    /** One change may concern several programs, and starts each. A pair's first figure says more than its further ones, or its sockets. */
    private static boolean repeats(Finding earlier, Finding later) {
        boolean samePair =
                earlier.subject().equals(later.subject()) && earlier.callee().equals(later.callee());
        if (earlier instanceof Finding.Changed one && later instanceof Finding.Changed other) {
            return (samePair && other.isStart())
                    || (!one.change().getSummary().isEmpty()
                            && one.change().getSummary().equals(other.change().getSummary()));
        }
        return samePair
                && earlier instanceof Finding.OfCall
                && (later instanceof Finding.Risen risen
                        ? risen.gauge() != Gauge.HELD
                        : later instanceof Finding.OfCall);
    }

    /** From 0 to 2. A second caller or replica with the same trouble adds little. */
    private static double likeness(Finding one, Finding other) {
        if (one instanceof Finding.Logged first && other instanceof Finding.Logged second) {
            return first.pattern().getText().equals(second.pattern().getText())
                    ? 2
                    : one.subject().getName().equals(other.subject().getName()) ? 1 : 0.2;
        }
        boolean samePlace = one.callee()
                .orElse(one.subject())
                .getName()
                .equals(other.callee().orElse(other.subject()).getName());
        boolean sameKind = one.getClass() == other.getClass()
                || (one instanceof Finding.OfCall && other instanceof Finding.OfCall);
        return sameKind ? (samePlace ? 1.4 : 0.3) : 0;
    }

    /** A host counts with its programs. */
    private double worth(Finding finding) {
        Component place =
                finding instanceof Finding.OfCall ? finding.callee().orElse(finding.subject()) : finding.subject();
        boolean ofSuspect =
                Stream.concat(Stream.of(place), finding.callee().stream()).anyMatch(each -> includes(suspects, each))
                        || located.reason()
                                .filter(reason -> reason.proof().equals(finding))
                                .isPresent();
        boolean onTrail = includes(trail, place) || includes(trail, finding.subject());
        boolean reached = onTrail || includes(located.reached(), finding.subject());
        if (finding instanceof Finding.Changed changed
                && (!trail.contains(place) || place.equals(Finding.host(place.getNode())))) {
            // A host has many files, and a program many dependencies.
            return reached && !isOld(changed) && !changed.isStart() ? telling(finding) - 1 : 0;
        }
        boolean closed = finding instanceof Finding.Down down && down.isOfAddress();
        if ((isOld(finding) && !onTrail) || (closed && (!ofSuspect || isOld(finding)))) {
            return 0;
        }
        return telling(finding) + (ofSuspect ? OF_SUSPECT : onTrail ? ON_TRAIL : reached ? 0 : -ELSEWHERE);
    }

    private boolean isOld(Finding finding) {
        return finding.sinceMillis() > 0 && situation.inquiry().earliestMillis() - finding.sinceMillis() > OLD_MILLIS;
    }

    private static boolean includes(Set<Component> components, Component wanted) {
        return components.contains(wanted)
                || (wanted.equals(Finding.host(wanted.getNode()))
                        && components.stream().anyMatch(each -> each.getNode().equals(wanted.getNode())));
    }

    /** States and limits say most, then what gives a reason, and then figures that may be effects. */
    private double telling(Finding finding) {
        boolean old = isOld(finding);
        return switch (finding) {
            case Finding.Down down -> (down.isOfAddress() ? 5 : 9) - (old ? 4 : 0);
            case Finding.Shortage _, Finding.FullDisk _ -> old ? 4 : 8;
            case Finding.Locked locked -> locked.waiting() > 0 ? 8 : 2.5;
            case Finding.BadLink _ -> 7;
            case Finding.Changed changed -> changed.isStart() ? (old ? -OF_SUSPECT : 4.5) : old ? 2 : 7;
            case Finding.Logged logged ->
                (logged.topic() == Topic.WARNING ? 3 : logged.topic() == Topic.LIMIT ? 8 : 6.5)
                        - (logged.lasting() ? 0 : 1.5);
            case Finding.Failing failing ->
                failing.call().getNow().getCommonestError().getText().isEmpty() ? 5.5 : 7.5;
            case Finding.Judged judged -> judged.topic() == Topic.SILENT ? 3 : 6;
            case Finding.Slow slow -> slow.holdsUp() ? 6 : 2;
            case Finding.Backlog _ -> 6;
            case Finding.Silent _, Finding.Busier _, Finding.Probed _ -> 3;
            case Finding.Risen risen ->
                switch (risen.gauge()) {
                    case REQUESTS, HOST_SHARE -> 7;
                    case UNANSWERED, RESENT, LOOKUPS, UNSENT_BYTES, SERIES -> 5.5;
                    case HELD ->
                        risen.weight() >= HELD_CONNECTIONS
                                        && situation.neighbours().isJob(risen.subject())
                                ? 7
                                : -ON_TRAIL;
                    case WAITING, OWED, CORES -> 4.5;
                    case LINGERING -> risen.value() > 1 ? 3 : -ON_TRAIL;
                    case QUEUED, OVERFLOWED, FAILED_REQUESTS -> 3;
                };
        };
    }

    /** The servers that the trail's components call as usual, and about which nothing was found. */
    private String asUsual() {
        Set<Component> troubled = new HashSet<>(trail);
        situation.findings().forEach(finding -> {
            finding.callee().ifPresent(troubled::add);
            if (!(finding instanceof Finding.OfCall)) {
                troubled.add(finding.subject());
            }
        });
        Map<Component, Boolean> showsErrors = new LinkedHashMap<>();
        situation.healthy().stream()
                .filter(call -> trail.contains(call.getCaller())
                        && !call.getCaller().getNode().isEmpty()
                        && !troubled.contains(call.getCallee()))
                .sorted(Comparator.comparingLong((Call call) -> -call.getNow().getCalls()))
                .forEach(call -> showsErrors.merge(call.getCallee(), Checks.showsErrors(call), Boolean::logicalAnd));
        return Figures.list(
                showsErrors.entrySet().stream()
                        .map(each -> Figures.name(each.getKey()) + (each.getValue() ? "" : " (speed only)"))
                        .toList(),
                USUAL_NAMED);
    }
}
