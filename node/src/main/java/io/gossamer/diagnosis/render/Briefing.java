package io.gossamer.diagnosis.render;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.checks.Checks;
import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.proto.BriefingReply;
import io.gossamer.proto.MeshSnapshot;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Gap;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists what differs from the usual and what does not. With its heading, a briefing has at most 40 lines. */
public final class Briefing {
    private static final int LINES_MAX = 33;
    private static final int UNSEEN_MAX = 3;
    private static final int LINE_LENGTH_MAX = 400;
    private static final int HEALTHY_NAMED = 12;
    private static final int GAPS_NAMED = 5;

    /** In the order of the lines: states and changes, then symptoms, then their effects. */
    private enum Kind {
        DOWN,
        AT_LIMIT,
        CHANGED,
        FAILING,
        SLOW,
        LOGGED,
        BAD_LINK,
        BACKLOG,
        SILENT,
        BUSIER
    }

    private Briefing() {}

    public static BriefingReply.Builder of(MeshSnapshot snapshot) {
        Checks checks = Checks.of(snapshot);
        BriefingReply.Builder reply = BriefingReply.newBuilder()
                .setStart(Timestamps.fromMillis(snapshot.getStartMillis()))
                .setEnd(Timestamps.fromMillis(snapshot.getEndMillis()));
        if (snapshot.getUsualEndMillis() > 0) {
            reply.setUsualStart(Timestamps.fromMillis(snapshot.getUsualStartMillis()))
                    .setUsualEnd(Timestamps.fromMillis(snapshot.getUsualEndMillis()));
        }
        chosen(checks.findings())
                .forEach((kind, findings) -> findings.forEach(finding -> reply.addLinesBuilder()
                        .setKind(kind.name().toLowerCase(Locale.ROOT))
                        .setText(line(FindingText.of(finding, snapshot.getEndMillis())))));
        List<String> healthy = checks.healthy().stream()
                .sorted(Comparator.comparingLong((Call call) -> -call.getNow().getCalls()))
                .map(call -> Figures.name(call) + (Checks.showsErrors(call) ? "" : " (speed only)"))
                .distinct()
                .toList();
        return reply.setOmitted(checks.findings().size() - reply.getLinesCount())
                .setAsUsual(Escape.line(Figures.list(healthy, HEALTHY_NAMED)))
                .addAllUnseen(unseen(snapshot.getGapsList()));
    }

    /** The kinds take turns, so that a flood of one hides no other. */
    private static Map<Kind, List<Finding>> chosen(List<Finding> findings) {
        Map<Kind, List<Finding>> all = findings.stream()
                .sorted(Comparator.comparingDouble(Finding::weight).reversed())
                .collect(Collectors.groupingBy(Briefing::kind, () -> new EnumMap<>(Kind.class), Collectors.toList()));
        Map<Kind, List<Finding>> chosen = new EnumMap<>(Kind.class);
        int room = Math.min(LINES_MAX, findings.size());
        for (int rank = 0; room > 0; rank++) {
            for (Map.Entry<Kind, List<Finding>> kind : all.entrySet()) {
                if (rank < kind.getValue().size() && room > 0) {
                    chosen.computeIfAbsent(kind.getKey(), first -> new ArrayList<>())
                            .add(kind.getValue().get(rank));
                    room--;
                }
            }
        }
        return chosen;
    }

    private static Kind kind(Finding finding) {
        return switch (finding) {
            case Finding.Down _ -> Kind.DOWN;
            case Finding.Shortage _, Finding.FullDisk _, Finding.Locked _ -> Kind.AT_LIMIT;
            case Finding.Changed _ -> Kind.CHANGED;
            case Finding.Failing _, Finding.Judged _, Finding.Probed _ -> Kind.FAILING;
            case Finding.Slow _ -> Kind.SLOW;
            case Finding.Logged _ -> Kind.LOGGED;
            case Finding.BadLink _ -> Kind.BAD_LINK;
            case Finding.Backlog _ -> Kind.BACKLOG;
            case Finding.Silent _ -> Kind.SILENT;
            case Finding.Busier _, Finding.Risen _ -> Kind.BUSIER;
        };
    }

    /** The last line takes all further kinds. */
    private static List<String> unseen(List<Gap> gaps) {
        List<String> lines = new ArrayList<>();
        gaps.stream()
                .collect(Collectors.groupingBy(
                        Gap::getKind,
                        () -> new EnumMap<>(Gap.Kind.class),
                        Collectors.mapping(gap -> Figures.name(gap.getSubject()), Collectors.toList())))
                .forEach((kind, subjects) -> {
                    String text = unseen(kind, Figures.list(subjects, GAPS_NAMED));
                    lines.add(Escape.line(lines.size() < UNSEEN_MAX ? text : lines.removeLast() + "; " + text));
                });
        return lines;
    }

    private static String unseen(Gap.Kind kind, String subjects) {
        return switch (kind) {
            case NO_ANSWER -> "the figures of " + subjects + ", which did not answer";
            case NO_CALLS -> "the calls on " + subjects + ", which are not measured";
            case UNREADABLE_LOG -> "a log of " + subjects + ", which cannot be read";
            case PARTIAL_SOURCE -> "the rarest " + subjects + ", because there are too many";
            case PAST_STATES -> "the past states of hosts, programs, databases, targets and links";
            case FAILED_SOURCE, UNRECOGNIZED -> subjects + ", because the query failed";
        };
    }

    private static String line(String text) {
        return Escape.truncate(Escape.line(text), LINE_LENGTH_MAX);
    }
}
