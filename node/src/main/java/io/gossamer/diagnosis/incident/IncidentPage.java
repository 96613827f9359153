package io.gossamer.diagnosis.incident;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.diagnosis.locate.Located;
import io.gossamer.diagnosis.render.CauseText;
import io.gossamer.diagnosis.render.Page;
import io.gossamer.diagnosis.snapshot.Neighbours;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.text.Quotation;
import io.gossamer.topology.Entity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives an incident the parts of its default message: the line that infers, and the measured ones. */
final class IncidentPage {
    private static final int CAUSE_LENGTH_MAX = 180;
    private static final int SPAN_LINES_MAX = 3;

    private IncidentPage() {}

    /**
     * @param blamed the explanation that the suspect states or guesses, while an analysis still gives it
     * @param located empty if the lines that are stored should stay
     */
    static CauseSuspect.Page of(
            CauseSuspect suspect, Optional<Cause> blamed, Optional<Located> located, CauseSuspect.Page stored) {
        CauseSuspect.Page.Builder page = located.map(found -> {
                    Neighbours neighbours = found.situation().neighbours();
                    return Page.of(
                            found,
                            components(
                                    blamed.stream().map(cause -> cause.locus().entity()), neighbours),
                            components(blamed.stream().flatMap(cause -> cause.locus().path().stream()), neighbours));
                })
                .map(fresh -> withSpanEvidence(fresh, suspect))
                .filter(fresh -> fresh.getLinesCount() > 0 || stored.getLinesCount() == 0)
                .orElseGet(stored::toBuilder);
        if (stored.hasOpinion()) {
            page.setOpinion(stored.getOpinion());
        }
        boolean unclear = suspect.getKind().equals(Cause.UNKNOWN);
        return page.setCause(
                        unclear
                                ? "Cause unclear"
                                        + blamed.map(Cause::suspect)
                                                .filter(guess ->
                                                        !guess.getSubject().equals(suspect.getSubject()))
                                                .map(guess -> "; the trail leads to " + guess.getSubject())
                                                .orElse("")
                                : "Likely cause: " + cause(suspect))
                .build();
    }

    /** The analysis of spans words its own measurements. They come first, because they follow single requests. */
    private static CauseSuspect.Page.Builder withSpanEvidence(CauseSuspect.Page.Builder page, CauseSuspect suspect) {
        if (!suspect.getMechanism().isEmpty() || suspect.getExampleTracesCount() == 0) {
            return page;
        }
        List<String> lines = Stream.concat(
                        suspect.getEvidenceList().stream()
                                .limit(page.getLinesCount() == 0 ? Long.MAX_VALUE : SPAN_LINES_MAX)
                                .map(each -> !each.getBrief().isEmpty()
                                                && cause(suspect).contains(each.getQuotation())
                                        ? each.getBrief()
                                        : each.getText()),
                        page.getLinesList().stream())
                .toList();
        List<String> components = Stream.of(
                        Stream.of(suspect.getSubject()),
                        suspect.getAffectedServicesList().stream(),
                        page.getComponentsList().stream())
                .flatMap(names -> names)
                .distinct()
                .sorted()
                .toList();
        return page.clearLines().addAllLines(lines).clearComponents().addAllComponents(components);
    }

    /** Spans, hosts and platforms have their own words. Whoever holds a lock or the connections is the cause behind a server's trouble. */
    private static String cause(CauseSuspect suspect) {
        if (suspect.getMechanism().isEmpty()) {
            return Phrases.shorten(suspect.getDescription(), CAUSE_LENGTH_MAX);
        }
        if (List.of("lost", "halted").contains(suspect.getMechanism())) {
            return Phrases.shorten(Quotation.firstClause(suspect.getDescription()), CAUSE_LENGTH_MAX);
        }
        return CauseText.of(suspect.getSubject(), suspect.getMechanism())
                + suspect.getEvidenceList().stream()
                        .filter(evidence -> evidence.getSignal().equals(Cause.HOLDER_SIGNAL))
                        .map(holder -> "; " + holder.getText().replaceFirst("( \\(.*)?\\.$", ""))
                        .findFirst()
                        .orElse("");
    }

    private static List<Component> components(Stream<Entity> entities, Neighbours neighbours) {
        return entities.flatMap(entity -> neighbours.topology().resolve(entity).stream())
                .map(neighbours::component)
                .toList();
    }
}
