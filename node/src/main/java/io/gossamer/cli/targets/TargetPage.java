package io.gossamer.cli.targets;

import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style.Tone;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.model.Renewal;
import io.gossamer.proto.TargetStatus;
import io.gossamer.proto.TargetVantage;
import io.gossamer.proto.TargetVerdict;
import io.gossamer.proto.TargetsReply;
import io.gossamer.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** How targets are shown: the list, and one with each of its vantage points. */
final class TargetPage {
    private static final List<String> PHASES = List.of("lookup", "connect", "proxy", "tls", "first_byte", "body");

    private TargetPage() {}

    static void list(TargetsReply reply, Page page) {
        Table table = new Table().left("TARGET", "STATE", "FROM").right("RTT").left("CERTIFICATE");
        for (TargetStatus target : reply.getTargetsList()) {
            table.row(
                    Cell.of(target.getName()),
                    verdict(target.getVerdict()),
                    Cell.of(from(target)),
                    rtt(target),
                    certificate(target, page.now()));
        }
        if (table.isEmpty()) {
            page.line("No targets. Add one with `gossamer target add URL`.");
        } else {
            page.table(table);
        }
        reply.getTargetsList().stream()
                .filter(target -> target.getVerdict() == TargetVerdict.TARGET_DOWN
                        || target.getVerdict() == TargetVerdict.TARGET_PARTLY)
                .forEach(target -> page.line("  " + page.paint(Tone.BAD, "! ") + target.getText()));
        unreached(reply, page);
    }

    static void unreached(TargetsReply reply, Page page) {
        Words.unreached(reply.getUnreachedList(), page);
    }

    static void one(TargetStatus target, Page page) {
        boolean well = target.getVerdict() == TargetVerdict.TARGET_ANSWERS;
        boolean unknown = target.getVerdict() == TargetVerdict.TARGET_UNKNOWN;
        page.line(
                well ? Tone.GOOD : unknown ? Tone.WARN : Tone.BAD,
                (well ? "● " : unknown ? "? " : "✗ ") + target.getName() + ": " + target.getText());
        page.blank();
        Table facts = new Table().left("", "");
        facts.row(Cell.faint("probe"), Cell.of(target.getUrl()));
        facts.row(
                Cell.faint("from"),
                Cell.of(target.getFrom() + ", every " + Units.delay(target.getEverySeconds()) + ", timeout "
                        + Units.delay(target.getTimeoutSeconds())));
        if (!target.getExpectStatus().isEmpty()) {
            facts.row(Cell.faint("expects"), Cell.of("status " + target.getExpectStatus()));
        }
        if (target.hasRttSecondsMax()) {
            facts.row(Cell.faint("expects"), Cell.of("a response within " + Units.delay(target.getRttSecondsMax())));
        }
        new TreeMap<>(target.getOptionsMap()).forEach((name, value) -> facts.row(Cell.faint(name), Cell.of(value)));
        new TreeMap<>(target.getLabelsMap())
                .forEach((name, value) -> facts.row(Cell.faint("label"), Cell.of(name + "=" + value)));
        Cell certificate = certificate(target, page.now());
        if (!certificate.text().isEmpty()) {
            facts.row(Cell.faint("certificate"), certificate);
        }
        if (!target.getCreatedBy().isEmpty()) {
            facts.row(Cell.faint("added by"), Cell.of(target.getCreatedBy()));
        }
        page.table(facts);
        page.blank();
        Table table = new Table()
                .left("FROM", "STATE", "ZONE")
                .right("LOST", "MIN", "P50", "MAX", "AGE")
                .left("PHASES", "ERROR");
        target.getVantagesList()
                .forEach(vantage -> table.row(
                        Cell.of(Words.name(vantage.getNode())),
                        reach(vantage),
                        Cell.faint(vantage.getZone()),
                        vantage.hasAgeSeconds() ? Cell.of(vantage.getLost() + "/" + vantage.getSent()) : Cell.unknown(),
                        vantage.hasRttSecondsMin() ? Cell.of(Units.delay(vantage.getRttSecondsMin())) : Cell.unknown(),
                        vantage.hasRttSecondsP50() ? Cell.of(Units.delay(vantage.getRttSecondsP50())) : Cell.unknown(),
                        vantage.hasRttSecondsMax() ? Cell.of(Units.delay(vantage.getRttSecondsMax())) : Cell.unknown(),
                        vantage.hasAgeSeconds() ? Cell.of(Units.age(vantage.getAgeSeconds())) : Cell.unknown(),
                        Cell.of(phases(vantage.getPhaseSecondsMap())),
                        Cell.of(vantage.getNote().isEmpty() ? vantage.getError() : vantage.getNote())));
        page.table(table);
    }

    static String phases(Map<String, Double> seconds) {
        StringBuilder text = new StringBuilder();
        for (String phase : PHASES) {
            if (seconds.containsKey(phase)) {
                text.append(text.isEmpty() ? "" : ", ")
                        .append(phase.replace('_', ' '))
                        .append(' ')
                        .append(Units.delay(seconds.get(phase)));
            }
        }
        return text.toString();
    }

    private static Cell reach(TargetVantage vantage) {
        if (vantage.getSelfImpaired()) {
            return Cell.of("overloaded", Tone.WARN);
        }
        return switch (vantage.getReach()) {
            case "answers" -> Cell.of("up", Tone.GOOD);
            case "fails" -> Cell.of("down", Tone.BAD);
            default -> Cell.of(vantage.hasAgeSeconds() ? "unknown" : "pending", Tone.WARN);
        };
    }

    private static Cell verdict(TargetVerdict verdict) {
        return switch (verdict) {
            case TARGET_ANSWERS -> Cell.of("up", Tone.GOOD);
            case TARGET_PARTLY -> Cell.of("partial", Tone.BAD);
            case TARGET_DOWN -> Cell.of("down", Tone.BAD);
            default -> Cell.of("unknown", Tone.WARN);
        };
    }

    private static String from(TargetStatus target) {
        long answers = target.getVantagesList().stream()
                .filter(vantage -> vantage.getReach().equals("answers"))
                .count();
        return answers + " of " + target.getVantagesCount() + " (" + target.getFrom() + ")";
    }

    /** The middle of what the vantage points measured. */
    private static Cell rtt(TargetStatus target) {
        double[] sorted = target.getVantagesList().stream()
                .filter(TargetVantage::hasRttSecondsP50)
                .mapToDouble(TargetVantage::getRttSecondsP50)
                .sorted()
                .toArray();
        OptionalDouble middle =
                sorted.length == 0 ? OptionalDouble.empty() : OptionalDouble.of(sorted[(sorted.length - 1) / 2]);
        return middle.isPresent() ? Cell.of(Units.delay(middle.getAsDouble())) : Cell.unknown();
    }

    private static Cell certificate(TargetStatus target, Instant now) {
        Optional<TargetVantage> first = target.getVantagesList().stream()
                .filter(TargetVantage::hasCertificateEnds)
                .min(Comparator.comparing(vantage -> Units.instant(vantage.getCertificateEnds())));
        if (first.isEmpty()) {
            return Cell.of("");
        }
        Instant ends = Units.instant(first.get().getCertificateEnds());
        Duration left = Duration.between(now, ends);
        long startMillis = Units.instant(first.get().getCertificateStarts()).toEpochMilli();
        boolean soon =
                left.toMillis() < Renewal.leadMillis(Duration.ofDays(14).toMillis(), startMillis, ends.toEpochMilli());
        return left.isNegative()
                ? Cell.of("expired", Tone.BAD)
                : Cell.of("expires in " + Durations.about(left), soon ? Tone.WARN : Tone.GOOD);
    }
}
