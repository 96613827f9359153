package io.gossamer.notify.template;

import io.gossamer.model.Finding;
import io.gossamer.notify.Message;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.text.Quotation;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The variables of the default message: what is wrong, one line that infers, and at most five that were measured. Each fact stands once. */
@NullMarked
final class PageModel {
    static final List<String> NAMES =
            List.of("statement", "likelyCause", "opinion", "seen", "lines", "also", "asUsual");

    private static final int LINES_MAX = 5;

    private static final int STATEMENT_LENGTH_MAX = 120;
    private static final int AFFECTED_MAX = 8;

    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final AlertNotification alert;
    private final CauseSuspect cause;

    /** The alert's own text, as its first clause and the rest. */
    private final String clause;

    private final String rest;

    PageModel(AlertNotification alert) {
        this.alert = alert;
        cause = alert.getCause();
        String text = withoutStop(alert.hasCondition() ? alert.getCondition() : alert.getSummary());
        String first = Quotation.firstClause(text);
        clause = first.isBlank()
                ? alert.getRule() + ": " + alert.getSubject()
                : Quotation.cut(first, STATEMENT_LENGTH_MAX);
        rest = first.length() > STATEMENT_LENGTH_MAX
                ? text
                : text.substring(Math.min(text.length(), first.length() + 2));
    }

    private static String withoutStop(String sentence) {
        return sentence.replaceFirst("\\.$", "");
    }

    /** What users lose, or else what the alert is about. An update leads with its news. */
    String statement() {
        if (IncidentModel.announcesFailures(alert) && Message.isFiring(alert)) {
            return "Also: " + alert.getLateFailures(0);
        }
        if (IncidentModel.isIncident(alert)
                && alert.hasRecoveredAt()
                && !cause.getLossSubject().isEmpty()) {
            return cause.getLossSubject() + " has recovered";
        }
        // The end of a host's or a program's trouble need not be that of its victims'.
        return impact().filter(any -> Message.isFiring(alert) || IncidentModel.isIncident(alert))
                .orElseGet(() -> Stream.of(alert.getSubject().split("[^\\p{L}\\p{N}]+"))
                                .allMatch((clause + " " + rest)::contains)
                        ? clause
                        : clause + " (" + alert.getSubject() + ")");
    }

    private Optional<String> impact() {
        return Stream.of(cause.getPage().getTitle(), cause.getLoss(), cause.getHeadline())
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    Map<String, Object> variables(int evidenceMax) {
        List<String> lines = lines().stream()
                .map(PageModel::withoutStop)
                .filter(line -> !line.isBlank()
                        && !line.equals(statement())
                        && !likelyCause().endsWith(line))
                .distinct()
                .limit(Math.min(evidenceMax, LINES_MAX + alert.getAnnotationsCount()))
                .toList();
        return Map.of(
                "statement",
                statement(),
                "likelyCause",
                likelyCause(),
                "opinion",
                opinion(),
                "seen",
                seen(),
                "lines",
                lines,
                "also",
                also(),
                "asUsual",
                cause.getPage().getAsUsual());
    }

    /** An alert about a host, a program or a link that leads an incident is itself the cause of what users lose. */
    private String likelyCause() {
        if (IncidentModel.isIncident(alert)) {
            return cause.hasPage() ? cause.getPage().getCause() : cause.getDescription();
        }
        boolean explains = impact().isPresent() || (alert.hasCause() && IncidentModel.announcesFailures(alert));
        return explains ? "Likely cause: " + clause : statement().startsWith(clause) ? "" : clause;
    }

    private List<String> lines() {
        List<String> measured = cause.getPage().getLinesList();
        List<String> lines = new ArrayList<>();
        if (!IncidentModel.isIncident(alert)) {
            lines.add(rest);
            alert.getEvidenceList().stream()
                    .limit(measured.isEmpty() ? Long.MAX_VALUE : 1L + alert.getAnnotationsCount())
                    .filter(line -> !line.endsWith(Finding.Evidence.BARE))
                    .filter(line -> rest.isEmpty() || !line.contains(rest))
                    .forEach(lines::add);
        } else if (measured.isEmpty()) {
            cause.getEvidenceList()
                    .forEach(evidence -> lines.add(IncidentModel.withoutRepeatedError(evidence, likelyCause())));
        }
        // Only the message of another alert has that alert's own text.
        measured.stream()
                .filter(line -> IncidentModel.isIncident(alert) || !line.startsWith(clause))
                .forEach(lines::add);
        return lines;
    }

    private String opinion() {
        CauseSuspect.Opinion opinion = cause.getPage().getOpinion();
        return opinion.getComponent().isEmpty()
                ? ""
                : "The model " + opinion.getModel() + " suspects " + opinion.getComponent()
                        + (opinion.getSentence().isEmpty() ? "" : ", and says: \"" + opinion.getSentence() + '"');
    }

    private String seen() {
        CauseSuspect.Page page = cause.getPage();
        return page.getLinesCount() == 0
                ? ""
                : CLOCK.format(Instant.ofEpochSecond(page.getStart().getSeconds())) + "–"
                        + CLOCK.format(Instant.ofEpochSecond(page.getEnd().getSeconds())) + " UTC";
    }

    /** Whoever else is hurt. Their own alerts are not sent, so none is left out. */
    private List<String> also() {
        String said = String.join(" ", statement(), likelyCause(), String.join(" ", alert.getLateFailuresList()));
        List<String> affected = Stream.concat(Stream.of(cause.getService()), cause.getAffectedServicesList().stream())
                .filter(name -> !name.isEmpty()
                        && !Pattern.compile("(?<![\\w/.-])" + Pattern.quote(name) + "(?![\\w/-])")
                                .matcher(said)
                                .find())
                .distinct()
                .toList();
        return Stream.concat(
                        alert.getLateFailuresList().stream()
                                .filter(text -> !statement().endsWith(text)),
                        Stream.of(affected.stream().limit(AFFECTED_MAX).collect(Collectors.joining(", "))
                                        + (affected.size() > AFFECTED_MAX
                                                ? " and " + (affected.size() - AFFECTED_MAX) + " more"
                                                : "")
                                        + (affected.size() == 1 ? " is" : " are") + " affected")
                                .filter(text -> !affected.isEmpty()))
                .toList();
    }
}
