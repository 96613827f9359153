package io.gossamer.diagnosis.render;

import static io.gossamer.diagnosis.render.Figures.count;
import static io.gossamer.diagnosis.render.Figures.duration;
import static io.gossamer.diagnosis.render.Figures.name;
import static io.gossamer.diagnosis.render.Figures.number;
import static io.gossamer.diagnosis.render.Figures.percent;
import static io.gossamer.diagnosis.render.Figures.quote;
import static io.gossamer.diagnosis.render.Figures.time;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.Change;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.State;
import java.util.Locale;

/** Words one finding. */
final class FindingText {
    private static final int NODES_NAMED = 3;

    private FindingText() {}

    /** @param endMillis of the range */
    static String of(Finding finding, long endMillis) {
        long fromMillis = finding instanceof Finding.OfCall each ? each.call().getFromMillis() : 0;
        return clause(finding, endMillis)
                + (fromMillis == 0 ? "" : " (counted from " + time(fromMillis, endMillis) + ")");
    }

    private static String clause(Finding finding, long endMillis) {
        return switch (finding) {
            case Finding.Down down -> down(down.state(), endMillis);
            case Finding.Shortage each -> each.shortage().getSummary().replaceFirst("\\.$", "");
            case Finding.FullDisk full ->
                "%s on %s has %s of its %s in use"
                        .formatted(
                                name(full.disk().getPath()),
                                name(full.disk().getNode()),
                                percent(full.disk().getUsed()),
                                full.disk().getInodes() ? "inodes" : "space");
            case Finding.Changed changed -> changed(changed.change(), endMillis);
            case Finding.Failing failing -> name(failing.call()) + ": " + failing(failing);
            case Finding.Slow slow -> name(slow.call()) + ": " + slow(slow);
            case Finding.Silent silent -> rate(silent.call());
            case Finding.Busier busier -> rate(busier.call());
            case Finding.Logged logged -> logged(logged, endMillis);
            case Finding.BadLink bad ->
                "The link %s → %s: %s"
                        .formatted(
                                name(bad.link().getFrom()),
                                name(bad.link().getTo()),
                                bad.link().getReason());
            case Finding.Backlog queue ->
                "%s took in %s and gave out %s"
                        .formatted(name(queue.broker()), count(queue.in(), "message"), queue.out());
        };
    }

    private static String down(State state, long endMillis) {
        String subject = switch (state.getKind()) {
            case HOST -> "The host ";
            case TARGET -> "The target ";
            default -> "";
        };
        String condition = switch (state.getState()) {
            case "suspect", "unreachable", "dead" -> "does not answer";
            case "stopped" -> state.getKind() == State.Kind.HOST ? "has stopped its daemon" : "was stopped";
            case "failed" -> "has failed";
            case "crash_loop" -> "keeps crashing";
            case "out_of_descriptors" -> "has no file descriptors left";
            case "partly" -> "is down from some hosts";
            default -> "is " + state.getState();
        };
        return subject + name(state.getComponent()) + " " + condition
                + (state.getSinceMillis() > 0 ? ", since " + time(state.getSinceMillis(), endMillis) : "")
                + (state.getError().isEmpty() ? "" : ": " + quote(state.getError()));
    }

    private static String changed(Change change, long endMillis) {
        return time(Timestamps.toMillis(change.getAt()), endMillis) + ": " + change.getSummary();
    }

    private static String noun(Call call) {
        return call.hasCaller() ? "call" : "request";
    }

    private static String failing(Finding.Failing failing) {
        CallPairStats now = failing.call().getNow();
        String outcome = switch (failing.outcome()) {
            case FAILED -> "failed";
            case REJECTED -> "were rejected";
            case ABANDONED -> "were given up before the reply";
        };
        String usual = failing.usualShare().stream()
                .mapToObj(share -> ", usually " + (share == 0 ? "none" : percent(share)))
                .findFirst()
                .orElse("");
        return failing.count() + " of " + count(now.getCalls(), noun(failing.call())) + " " + outcome + usual
                + reason(now.getCommonestError(), failing);
    }

    /** The commonest error is left out if it is about other calls, and has its own count if it is not about most. */
    private static String reason(CallPairStats.Error error, Finding.Failing failing) {
        Finding.Outcome outcome = switch (error.getOutcome()) {
            case "rejected" -> Finding.Outcome.REJECTED;
            case "abandoned" -> Finding.Outcome.ABANDONED;
            default -> Finding.Outcome.FAILED;
        };
        String words = switch (error.getOutcome()) {
            case "refused" -> "the connection was refused";
            case "unreachable" -> "no answer";
            case "handshake" -> "in the TLS handshake";
            case "dropped" -> "closed without a reply";
            default -> "";
        };
        String code = error.getText().contains(error.getCode()) ? "" : name(error.getCode());
        String reason = String.join(" ", words, code, error.getText().isEmpty() ? "" : quote(error.getText()))
                .replaceAll("^ +| +$|(?<= ) ", "");
        if (outcome != failing.outcome() || reason.isEmpty()) {
            return "";
        }
        return ": " + reason + (error.getOperation().isEmpty() ? "" : " for " + name(error.getOperation()))
                + (2 * error.getCount() > failing.count() ? "" : " (" + error.getCount() + " of them)");
    }

    private static String slow(Finding.Slow slow) {
        String noun = noun(slow.call());
        String figure = duration(slow.seconds());
        long waiting = slow.call().getNow().getWaiting();
        return switch (slow.measure()) {
                    case MEDIAN -> "the median " + noun + " took " + figure;
                    case P95 -> "1 in 20 " + noun + "s took " + figure + " or more";
                    case WAITED -> noun + "s waited " + figure + " in each second";
                }
                + ", usually " + duration(slow.usualSeconds())
                + (waiting == 0 ? "" : "; " + waiting + (waiting == 1 ? " is" : " are") + " waiting now");
    }

    private static String rate(Call call) {
        CallPairStats now = call.getNow();
        return name(call) + ": "
                + (now.getCalls() == 0
                        ? "no " + noun(call) + "s"
                        : number(now.getPerSecond()) + " " + noun(call) + "s a second")
                + ", usually "
                + (call.getUsual().getCalls() == 0
                        ? "none"
                        : number(call.getUsual().getPerSecond()) + (now.getCalls() == 0 ? " a second" : ""));
    }

    private static String logged(Finding.Logged logged, long endMillis) {
        LogPattern pattern = logged.pattern();
        String usual = logged.usualRecords().stream()
                .mapToObj(records -> ", usually " + (records == 0 ? "never" : number(records)))
                .findFirst()
                .orElse("");
        String level = pattern.getSeverity().toLowerCase(Locale.ROOT);
        return name(pattern.getService())
                + (pattern.getNodesCount() == 0 ? "" : " on " + Figures.list(pattern.getNodesList(), NODES_NAMED))
                + " logged " + (level.isEmpty() ? "" : "(" + name(level) + ") ")
                + (pattern.getRecords() == 1 ? "once at " : pattern.getRecords() + " times from ")
                + time(Timestamps.toMillis(pattern.getFirst()), endMillis) + usual + ": " + quotation(pattern);
    }

    /** A visitor's path may reach to the end of the message, but not into its exception. */
    private static String quotation(LogPattern pattern) {
        String text = pattern.getText();
        String exception = pattern.getException();
        return exception.isEmpty() || !text.endsWith(exception)
                ? quote(text)
                : quote(text.substring(0, text.length() - exception.length()).replaceFirst(": $", "")) + " with "
                        + quote(exception);
    }
}
