package io.gossamer.diagnosis.cause;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.services.Loss;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.text.Escape;
import io.gossamer.text.Quotation;
import io.gossamer.text.VisitorText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Parts of sentences. Everything is bounded, because an explanation is replicated with its alert. */
public final class Phrases {
    /** The length of an alert's summary. */
    public static final int SUMMARY_MAX = 240;

    private static final int QUOTATION_MIN = 80;

    private static final Pattern ID = Pattern.compile("\\b[0-9a-fA-F]{16,}\\b");
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final DateTimeFormatter PRECISE_CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Phrases() {}

    /** Sets the summary from the suspect's other fields. */
    public static CauseSuspect.Builder summarise(CauseSuspect.Builder suspect) {
        boolean unclear = suspect.getKind().equals(Cause.UNKNOWN);
        // A program and its service may differ only in case.
        Set<String> listed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        return suspect.setSummary(summary(
                suspect.getDescription(),
                (unclear || !suspect.getMechanism().isEmpty() ? "," : "")
                        + since(Timestamps.toNanos(suspect.getOnset()))
                        + (suspect.getOnsetMayBeEarlier() ? " or earlier" : ""),
                suspect.getAffectedSubjectsList().stream().filter(listed::add).toList(),
                unclear ? "" : suspect.getLoss()));
    }

    /** A sentence that fits an alert. The list of services is shortened before the cause is. {@code loss} may be empty. */
    private static String summary(String cause, String since, List<String> affected, String loss) {
        String ending = "";
        for (int named = affected.size() <= 4 ? affected.size() : 3; named >= 0; named--) {
            ending = since
                    + (affected.isEmpty() ? "" : "; affects " + list(affected, named))
                    + (loss.isEmpty() ? "" : "; " + loss)
                    + ".";
            if (cause.length() + ending.length() <= SUMMARY_MAX) {
                break;
            }
        }
        int room = Math.max(SUMMARY_MAX / 3, SUMMARY_MAX - ending.length());
        // A long quotation gives up a little for the clause that follows it.
        String whole = withShorterQuotation(cause, room, QUOTATION_MIN);
        return shorten(whole.length() <= room ? whole : cause, room) + ending;
    }

    /** Leaves out the last clauses that do not fit. A first clause that is too long by itself loses words, from its quotation if it has one. */
    public static String shorten(String text, int lengthMax) {
        int end = text.length();
        boolean quoted = false;
        for (int i = 0;
                i < text.length() && text.length() > lengthMax && (i <= lengthMax || end == text.length());
                i++) {
            quoted ^= text.charAt(i) == '"';
            end = !quoted && text.startsWith("; ", i) ? i : end;
        }
        String clause = withShorterQuotation(text.substring(0, end), lengthMax, QUOTATION_MIN / 3);
        if (clause.length() <= lengthMax) {
            return clause;
        }
        // What is at fault stands first, and is kept. A colon leads to its reason, and a comma to a mere addition.
        int reason = clause.indexOf(": ") + 2;
        int addition = clause.lastIndexOf(", ", lengthMax);
        if (addition > lengthMax / 2 && clause.indexOf('"') < 0) {
            // Half of a contrast is no reason.
            boolean contrast = clause.startsWith(", but ", addition) && reason > 1 && reason < addition;
            return clause.substring(0, contrast ? reason - 2 : addition);
        }
        return reason > 1 && lengthMax - reason >= QUOTATION_MIN / 3 && clause.lastIndexOf('"', reason) < 0
                ? clause.substring(0, reason)
                        + ErrorMeaning.shorten(clause.substring(reason).replace('"', '\''), lengthMax - reason)
                : Quotation.cut(clause, lengthMax);
    }

    /** The text unchanged, unless it is too long and would fit with a quotation of at least {@code quotationMin} characters. */
    private static String withShorterQuotation(String text, int lengthMax, int quotationMin) {
        int start = text.indexOf('"') + 1;
        int end = text.indexOf("\"; ", start) < 0 ? text.lastIndexOf('"') : text.indexOf("\"; ", start);
        int room = end - start - (text.length() - lengthMax);
        boolean single = text.indexOf('"', start) == end || text.startsWith("; ", end + 1) || end == text.length() - 1;
        return text.length() <= lengthMax || room < quotationMin || !single
                ? text
                : text.substring(0, start)
                        + ErrorMeaning.shorten(text.substring(start, end).replace('"', '\''), room)
                        + text.substring(end);
    }

    /** The same suspect with an onset that is known from an earlier analysis. */
    public static CauseSuspect withOnset(CauseSuspect suspect, Timestamp onset) {
        return summarise(suspect.toBuilder().setOnset(onset)).build();
    }

    /** The same suspect, whose fault may have begun before the range that was examined. */
    public static CauseSuspect withOpenOnset(CauseSuspect suspect) {
        return summarise(suspect.toBuilder().setOnsetMayBeEarlier(true)).build();
    }

    /** Names the first {@code named} services and counts the rest. There must be at least one. */
    public static String list(List<String> services, int named) {
        List<String> parts = new ArrayList<>(services.stream().limit(named).toList());
        int rest = services.size() - named;
        if (rest > 0) {
            parts.add(rest + (named > 0 ? " other" : "") + (rest == 1 ? " service" : " services"));
        }
        String last = parts.remove(parts.size() - 1);
        return parts.isEmpty() ? last : String.join(", ", parts) + " and " + last;
    }

    /** The subject and identity of a link, from the sorted names of its ends. */
    public static String link(List<String> ends) {
        return String.join(" ↔ ", ends);
    }

    /** @param cause of a call's attribution */
    public static String linkCondition(String cause) {
        return switch (cause) {
            case "loss" -> "the link has packet loss";
            case "down" -> "the link is down";
            case "delay" -> "the link's latency has risen";
            default -> "the link is congested";
        };
    }

    /** Such as " at 14:02:07 UTC". */
    public static String at(Timestamp time) {
        return " at " + PRECISE_CLOCK.format(Instant.ofEpochSecond(time.getSeconds())) + " UTC";
    }

    /** The text with a full stop, and bounded. */
    public static String sentence(String text) {
        return Quotation.cut(text.endsWith(".") ? text : text + ".", 400);
    }

    private static String since(long nanos) {
        return " since " + CLOCK.format(Instant.ofEpochSecond(nanos / 1_000_000_000)) + " UTC";
    }

    public static String quote(String text) {
        return '"'
                + ErrorMeaning.shorten(
                        ID.matcher(Quotation.withoutHeader(VisitorText.removeSentencesFrom(text)))
                                .replaceAll("…")
                                .replaceAll("\\s+", " ")
                                .strip(),
                        100)
                + '"';
    }

    public static String name(String text) {
        return Escape.truncate(text, 64);
    }

    /** What users lose by a symptom, such as "80% of requests to shop fail". */
    public static String loss(Symptom symptom) {
        if (!symptom.details().getLostCalls().isEmpty()) {
            return symptom.details().getLostCalls();
        }
        boolean jobs = symptom.details().getJobs();
        if (symptom.rule() == ServiceRule.ABSENT) {
            return symptom.subject()
                    + (jobs
                            ? " finishes no jobs"
                            : symptom.share() < 1 ? " serves few requests" : " serves no requests");
        }
        Loss loss = symptom.loss();
        return (loss.operation().isEmpty()
                        ? percent(symptom.share()) + " of"
                        : percent(loss.operationShare()) + " of " + name(loss.operation()))
                + (jobs ? " jobs of " : " requests to ")
                + symptom.subject()
                + (symptom.rule() == ServiceRule.LATENCY ? " are slow" : " fail");
    }

    public static String percent(double share) {
        return String.format(Locale.ROOT, share > 0 && share < 0.01 ? "%.1f%%" : "%.0f%%", 100 * share);
    }

    public static String time(double millis) {
        return millis >= 1000
                ? String.format(Locale.ROOT, "%.1f s", millis / 1000)
                : String.format(Locale.ROOT, millis >= 10 ? "%.0f ms" : millis >= 0.1 ? "%.1f ms" : "%.2f ms", millis);
    }
}
