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
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.proto.MeshSnapshot.State;
import java.util.Locale;
import java.util.Optional;

/** Words one finding. */
final class FindingText {
    private static final int NODES_NAMED = 3;

    private FindingText() {}

    /** @param endMillis of the range */
    static String of(Finding finding, long endMillis) {
        Call call = finding instanceof Finding.OfCall each ? each.call() : Call.getDefaultInstance();
        String counted = (call.getFromMillis() == 0 ? "" : " from " + time(call.getFromMillis(), endMillis))
                + (call.getUntilMillis() == 0 ? "" : " until " + time(call.getUntilMillis(), endMillis));
        return clause(finding, endMillis) + (counted.isEmpty() ? "" : " (counted" + counted + ")");
    }

    private static String clause(Finding finding, long endMillis) {
        return switch (finding) {
            case Finding.Down down ->
                down.statement().isEmpty() ? down(down.state(), endMillis) : withoutStop(down.statement());
            case Finding.Shortage each -> withoutStop(each.statement());
            case Finding.Probed probed -> "Probes of " + name(probed.subject()) + " fail: " + quote(probed.error());
            case Finding.Risen risen -> risen(risen);
            case Finding.Locked locked -> locked(locked, endMillis);
            case Finding.FullDisk full ->
                "%s on %s has %s of its %s in use"
                        .formatted(
                                name(full.disk().getPath()),
                                name(full.disk().getNode()),
                                percent(full.disk().getUsed()),
                                full.disk().getInodes() ? "inodes" : "space");
            case Finding.Changed changed -> changed(changed, endMillis);
            case Finding.Failing failing -> name(failing.call()) + ": " + failing(failing);
            case Finding.Judged judged -> name(judged.server()) + " " + judged.statement();
            case Finding.Slow slow -> name(slow.call()) + ": " + slow(slow);
            case Finding.Silent silent -> rate(silent.call());
            case Finding.Busier busier -> rate(busier.call());
            case Finding.Logged logged -> logged(logged, endMillis);
            case Finding.BadLink bad
            when !bad.link().getStatement().isEmpty() -> withoutStop(bad.link().getStatement());
            case Finding.BadLink bad ->
                "The link %s ⇄ %s: %s"
                        .formatted(
                                name(bad.link().getFrom()),
                                name(bad.link().getTo()),
                                bad.link().getReason().isEmpty()
                                        ? "it is degraded or down"
                                        : bad.link().getReason());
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
            case "ended" -> "has not been seen running";
            case "not_listening" -> "has not been seen listening";
            case "restarting" -> "ends soon after each start";
            case "left" -> "has not been seen on that node";
            case "frozen", "suspended" -> "is frozen: its process is suspended";
            case "closed" -> "no longer listens on " + state.getEndpoint();
            case "loopback" -> "listens only on localhost inside its container";
            case "failed" -> "has failed";
            case "crash_loop" -> "keeps crashing";
            case "out_of_descriptors" -> "has no file descriptors left";
            case "partly" -> "is down from some hosts";
            default -> "is " + state.getState();
        };
        return subject + name(state.getComponent()) + " " + condition
                + (state.getSinceMillis() > 0 && !state.getState().equals("suspended")
                        ? (condition.startsWith("has not") ? "" : ",") + " since "
                                + time(state.getSinceMillis(), endMillis)
                        : "")
                + (state.getError().isEmpty() ? "" : ": " + quote(state.getError()));
    }

    private static String withoutStop(String sentence) {
        return sentence.replaceFirst("\\.$", "");
    }

    private static String changed(Finding.Changed changed, long endMillis) {
        return time(changed.sinceMillis(), endMillis) + ": " + summary(changed);
    }

    static String summary(Finding.Changed changed) {
        String summary = changed.change().getSummary();
        return summary.isEmpty() ? name(changed.subject()) + " started" : summary;
    }

    /** The words that a finding has about a culprit. */
    static Optional<String> reason(Finding finding, Component culprit) {
        return switch (finding) {
            case Finding.Logged logged ->
                Optional.of((logged.subject().equals(culprit) ? "" : name(logged.subject()) + " logs ")
                        + quotation(logged.pattern()));
            case Finding.Probed probed -> Optional.of(quote(probed.error()));
            case Finding.Down down -> Optional.of(withoutStop(down.statement())).filter(text -> !text.isEmpty());
            case Finding.Risen risen
            when risen.gauge() == Finding.Gauge.FAILED_REQUESTS
                    && risen.subject().equals(culprit) -> Optional.of("it answers " + risen.detail());
            case Finding.Judged judged -> Optional.of("it " + judged.statement());
            case Finding.Failing failing ->
                Optional.of(failing.call().getNow().getCommonestError().getText())
                        .filter(text -> !text.isEmpty())
                        .map(Figures::quote);
            default -> Optional.empty();
        };
    }

    static String owner(Finding.Risen risen) {
        return risen.gauge() == Finding.Gauge.HELD && !risen.detail().isEmpty()
                ? risen.detail()
                : name(risen.subject());
    }

    private static String risen(Finding.Risen risen) {
        String own = owner(risen);
        String pair = own + risen.callee().map(callee -> " → " + name(callee)).orElse("") + ": ";
        long value = Math.round(risen.value());
        String connections = count(value, "connection");
        String usual = ", usually " + (risen.usual() == 0 ? "none" : number(risen.usual()));
        return switch (risen.gauge()) {
            case WAITING -> pair + connections + " waiting for a reply" + usual;
            case LINGERING -> pair + connections + " staying open" + usual;
            case UNANSWERED -> pair + connections + " on which no packet is answered";
            case RESENT -> pair + "packets had to be sent again in " + count(value, "sample");
            case LOOKUPS -> pair + count(value, "DNS lookup") + " without a reply";
            case HELD -> pair + connections + " open" + usual;
            case QUEUED -> own + " has yet to accept " + connections + usual;
            case OVERFLOWED -> own + " has had a full queue of connections";
            case OWED -> own + " has yet to answer on " + connections + usual;
            case UNSENT_BYTES -> pair + number(risen.value() / 1e3) + " kB waiting to be sent";
            case CORES -> own + " uses " + number(risen.value()) + " CPU cores" + usual;
            case HOST_SHARE -> own + " uses " + percent(risen.value()) + " of its host's CPU";
            case FAILED_REQUESTS -> own + " answered " + risen.detail() + " at least " + count(value, "time");
            case REQUESTS -> own + " gets " + number(risen.value()) + " requests a second" + usual + risen.detail();
            case SERIES ->
                own + ": " + risen.detail() + " is " + (risen.value() >= 100 ? value : number(risen.value())) + usual;
        };
    }

    private static String locked(Finding.Locked locked, long endMillis) {
        String since = " since " + time(locked.sinceMillis(), endMillis);
        if (locked.waiting() == 0) {
            return locked.holder() + " has had a transaction open at " + name(locked.subject()) + since;
        }
        String waiting = name(locked.subject()) + " has " + count(locked.waiting(), "session") + " waiting for a lock";
        return locked.holder().isEmpty()
                ? waiting + ", the first" + since
                : waiting + "; the session of " + locked.holder() + " has been "
                        + (locked.activity().matches("[A-Z].*") ? "running " : "") + locked.activity() + since;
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
        return (now.getAccuracy().equals("estimated") ? "about " : "") + failing.count() + " of "
                + count(now.getCalls(), noun(failing.call())) + " " + outcome + usual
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
                        : number(now.getPerSecond()).replaceFirst("^1$", "1.0") + " " + noun(call) + "s a second")
                + ", usually "
                + (call.getUsual().getCalls() == 0
                        ? "none"
                        : number(call.getUsual().getPerSecond()) + (now.getCalls() == 0 ? " a second" : ""));
    }

    private static String logged(Finding.Logged logged, long endMillis) {
        LogPattern pattern = logged.pattern();
        String usual = logged.usualRecords().stream()
                // The sources of an analysis know only that it was too rare to have a usual rate.
                .filter(records -> records > 0 || logged.topic() == Finding.Topic.UNKNOWN)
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
