package io.gossamer.cli.analysis;

import com.google.protobuf.Timestamp;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Style;
import io.gossamer.proto.BriefingReply;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Prints a briefing. Its times are in UTC, as those in its lines are. */
@NullMarked
public final class BriefingPrinter {
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ISO_LOCAL_DATE.withZone(ZoneOffset.UTC);

    private BriefingPrinter() {}

    public static void print(BriefingReply briefing, Page page) {
        page.line(
                Style.Tone.HEAD,
                "Seen " + range(briefing.getStart(), briefing.getEnd(), page.now())
                        + (briefing.hasUsualEnd()
                                ? ", against " + range(briefing.getUsualStart(), briefing.getUsualEnd(), page.now())
                                : ", with no earlier calls or logs to compare"));
        briefing.getLinesList().forEach(line -> page.line("• " + line.getText()));
        if (briefing.getOmitted() > 0) {
            page.line("• and " + briefing.getOmitted() + " smaller differences");
        }
        if (briefing.getLinesCount() == 0) {
            page.line(briefing.hasUsualEnd() ? "Nothing that is measured differs." : "Nothing was found.");
        }
        if (!briefing.getAsUsual().isEmpty()) {
            page.line("As usual: " + briefing.getAsUsual());
        }
        briefing.getUnseenList().forEach(unseen -> page.line("Not seen: " + unseen));
    }

    private static String range(Timestamp start, Timestamp end, Instant now) {
        Instant from = Instant.ofEpochSecond(start.getSeconds());
        String day = DAY.format(from);
        return (day.equals(DAY.format(now)) ? "" : day + " ") + CLOCK.format(from) + "–"
                + CLOCK.format(Instant.ofEpochSecond(end.getSeconds())) + " UTC";
    }
}
