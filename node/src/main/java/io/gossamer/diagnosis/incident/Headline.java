package io.gossamer.diagnosis.incident;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.CauseSuspect;
import java.util.Optional;

/** States an incident's impact and cause in about a dozen words, for a subject line or a phone's screen. */
final class Headline {
    static final int LENGTH_MAX = 140;

    /** A description of up to this many words is its own best short form. */
    private static final int SHORT_WORDS_MAX = 9;

    private Headline() {}

    /** The suspect with its {@code headline}. */
    static CauseSuspect addTo(CauseSuspect suspect) {
        String description = suspect.getDescription();
        return suspect.toBuilder()
                .setHeadline(Phrases.shorten(of(suspect, description), LENGTH_MAX))
                .build();
    }

    private static String of(CauseSuspect suspect, String description) {
        String loss = suspect.getLoss();
        if (suspect.getKind().equals(Cause.UNKNOWN)) {
            return (loss.isEmpty() ? suspect.getSubject() + " " + predicate(suspect) : loss) + "; cause unclear";
        }
        String cause = description.split(" ", -1).length <= SHORT_WORDS_MAX
                        || !suspect.getMechanism().isEmpty()
                ? description
                : cause(suspect);
        if (loss.isEmpty()) {
            return cause;
        }
        boolean restated = suspect.getLossSubject().equals(suspect.getSubject()) && !cause.equals(description);
        return change(suspect)
                .map(change -> loss + " since " + change)
                .orElseGet(() -> restated ? loss : join(loss, cause));
    }

    /** A long loss is left to the summary if the cause would break off before its reason. */
    private static String join(String loss, String cause) {
        String fitted = Phrases.shorten(cause, Math.max(LENGTH_MAX / 3, LENGTH_MAX - loss.length() - 2));
        return fitted.endsWith("…") && loss.length() > LENGTH_MAX / 2 ? cause : loss + ": " + fitted;
    }

    /** The release or flag that set the trouble off. */
    private static Optional<String> change(CauseSuspect suspect) {
        if (suspect.getKind().equals(Cause.VERSION)) {
            return Optional.of(Phrases.name(suspect.getService()) + " "
                    + Phrases.name(suspect.getAttributesOrDefault("service.version", "")));
        }
        return suspect.getAttributesMap().entrySet().stream()
                .filter(attribute -> attribute.getKey().startsWith(Cause.FLAG))
                .map(flag -> flag.getKey() + "=" + flag.getValue() + " in " + suspect.getService())
                .findFirst();
    }

    private static String cause(CauseSuspect suspect) {
        String subject = suspect.getSubject();
        return switch (suspect.getKind()) {
            case Cause.LOAD -> "too much " + subject;
            case Cause.NETWORK -> "the link " + subject + " is at fault";
            case Cause.HOST -> "the host " + subject + " is at fault";
            case Cause.DEPENDENCY ->
                "calls to " + subject + (suspect.getSymptom().equals("latency") ? " are slow" : " fail");
            default ->
                suspect.getSymptom().equals("absence") ? suspect.getDescription() : subject + " " + predicate(suspect);
        };
    }

    private static String predicate(CauseSuspect suspect) {
        return switch (suspect.getSymptom()) {
            case "errors" -> "is failing";
            case "absence" -> "handles no requests";
            default -> "is slow";
        };
    }
}
