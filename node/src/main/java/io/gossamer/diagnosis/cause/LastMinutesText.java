package io.gossamer.diagnosis.cause;

import com.google.protobuf.util.Timestamps;
import io.gossamer.text.Escape;
import io.gossamer.topology.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Puts the observations of a lost host's last minutes into sentences, each of which fits an alert's evidence. */
public final class LastMinutesText {
    /** A share that moved less was at its level all along. */
    private static final double RISE_MIN = 0.05;

    private static final Duration RECENT = Duration.ofMinutes(15);

    private LastMinutesText() {}

    /** For the summary of a page, which has named the host. An old error is left to the evidence. Empty if nothing is known. */
    public static String clauses(List<Observation> seen) {
        return Escape.line(seen.stream()
                .filter(each -> each.is(Observation.Kind.LOST))
                .findFirst()
                .map(lost -> "it stopped answering" + Phrases.at(Timestamps.fromMillis(lost.lastMillis()))
                        + resources(seen) + recentError(seen, lost.lastMillis()))
                .orElse(""));
    }

    /** An error without its age would be read as the host's last words. */
    private static String recentError(List<Observation> seen, long lostMillis) {
        return seen.stream()
                .filter(each -> each.is(Observation.Kind.ERROR) && lostMillis - each.lastMillis() <= RECENT.toMillis())
                .map(each -> {
                    long minutes =
                            Duration.ofMillis(lostMillis - each.lastMillis()).toMinutes();
                    return "; its last error was " + Phrases.quote(each.quotation())
                            + (minutes > 0 ? ", " + minutes + " min earlier" : "");
                })
                .collect(Collectors.joining());
    }

    private static String resources(List<Observation> seen) {
        return seen.stream()
                .filter(each -> each.is(Observation.Kind.STEP))
                .map(each -> "; " + usage(each))
                .collect(Collectors.joining());
    }

    public static List<String> sentences(List<Observation> seen) {
        List<String> sentences = new ArrayList<>();
        for (Observation each : seen) {
            String at = Phrases.at(Timestamps.fromMillis(each.lastMillis()));
            switch (each.kind()) {
                case LOST -> sentences.add(each.entity().label() + " stopped answering" + at + resources(seen));
                case ERROR ->
                    sentences.add("Its last error was " + Phrases.quote(each.quotation()) + ", from "
                            + Phrases.name(each.entity().name()) + at);
                case CHANGED -> sentences.add("Its last change was" + at + ": " + each.quotation());
                default -> {}
            }
        }
        return sentences.stream().map(Escape::line).toList();
    }

    private static String usage(Observation seen) {
        return seen.quotation()
                + (seen.value() - seen.usual() >= RISE_MIN ? " had risen to " : " was at ")
                + Phrases.percent(seen.value())
                + seen.pointsAt()
                        .map(program -> ", mostly " + Phrases.name(program.name()))
                        .orElse("");
    }
}
