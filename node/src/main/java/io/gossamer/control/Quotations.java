package io.gossamer.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Longs;
import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Event;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.LogDeletionRecord;
import io.gossamer.proto.PastIncident;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Finds and erases what alerts quote of log lines. The replicated state depends on these rules, so a change needs a new capability. */
@NullMarked
public final class Quotations {
    private static final String ERASED = "[deleted]";

    /** A shorter text is a name. */
    private static final int LENGTH_MIN = 8;

    private Quotations() {}

    /** The texts in an alert or incident that may come from a log. */
    public static Set<String> in(Message alert) {
        Set<String> texts = new TreeSet<>();
        AlertTexts.rewrite(alert, text -> {
            texts.add(text);
            return text;
        });
        Set<String> found = new TreeSet<>();
        texts.forEach(text -> found.addAll(QuotedTexts.in(text)));
        if (texts.stream().anyMatch(text -> text.contains(QuotedTexts.LAST_LINE))) {
            found.addAll(statements(alert));
        }
        found.removeIf(text -> !mayBeLine(text));
        return found;
    }

    /** The texts in an event that may come from a log. */
    public static Set<String> in(Event event) {
        return !isOfAlert(event)
                ? Set.of()
                : QuotedTexts.in(event.getText()).stream()
                        .filter(Quotations::mayBeLine)
                        .collect(Collectors.toSet());
    }

    /** Changes what may come from a log in the sentences of an alert or incident. A label's value, as in {@code job="api"}, stays. */
    public static UnaryOperator<String> rewriter(Message alert, UnaryOperator<String> change) {
        Set<String> lines = in(alert);
        return text -> lines.contains(text)
                ? change.apply(text)
                : QuotedTexts.replace(
                        text, quoted -> text.contains("=\"" + quoted + "\"") ? quoted : change.apply(quoted));
    }

    private static boolean isOfAlert(Event event) {
        return event.getKind().startsWith("alert.");
    }

    private static boolean mayBeLine(String text) {
        return text.length() >= LENGTH_MIN && !text.equals(ERASED);
    }

    private static List<String> statements(Message alert) {
        return alert instanceof AlertRecord record
                ? record.getEvidenceList().stream()
                        .map(EvidenceRecord::getStatement)
                        .toList()
                : ((PastIncident) alert)
                        .getAlert().getEvidenceList().stream()
                                .map(evidence -> evidence.getStatement())
                                .toList();
    }

    public static long hash(String quotation) {
        return UUID.nameUUIDFromBytes(quotation.getBytes(UTF_8)).getMostSignificantBits();
    }

    /** An alert that began after a deletion quotes newer lines, even if they read the same. */
    public static <M extends Message> M erase(M alert, long beganUnixMillis, List<LogDeletionRecord> deletions) {
        Set<Long> hashes = deletions.stream()
                .filter(deletion -> beganUnixMillis <= deletion.getCreatedUnixMillis())
                .flatMap(deletion -> deletion.getQuotationsList().stream())
                .collect(Collectors.toSet());
        return hashes.isEmpty()
                ? alert
                : AlertTexts.rewrite(
                        alert,
                        text -> hashes.contains(hash(text))
                                ? ERASED
                                : QuotedTexts.replace(text, quoted -> hashes.contains(hash(quoted)) ? ERASED : quoted));
    }

    /** An event repeats its alert's summary as of a decision, which a node that catches up records much later. */
    public static Event erase(Event event, List<LogDeletionRecord> deletions) {
        Long decidedMillis = Longs.tryParse(event.getLabelsOrDefault("decided_unix_millis", ""));
        return isOfAlert(event)
                ? erase(event, decidedMillis == null ? Timestamps.toMillis(event.getAt()) : decidedMillis, deletions)
                : event;
    }

    /** Whether a stored text is a fresh one, as far as that can be told after an erasure. */
    public static boolean isSame(String stored, String fresh) {
        return stored.contains(ERASED)
                ? fresh.regionMatches(0, stored, 0, stored.indexOf(ERASED))
                : stored.equals(fresh);
    }
}
