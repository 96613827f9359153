package io.gossamer.diagnosis.locate;

import io.gossamer.diagnosis.checks.Finding;
import io.gossamer.diagnosis.checks.Finding.Gauge;
import io.gossamer.diagnosis.checks.Finding.Topic;
import java.util.List;
import java.util.Optional;

/** What one finding says, taken by itself. */
final class Signs {
    private Signs() {}

    /** How the component fails that the finding's subject calls. */
    static Optional<Mechanism> ofCallee(Finding finding) {
        return switch (finding) {
            case Finding.Failing failing -> ofCallee(failing.topic());
            case Finding.Judged judged -> ofCallee(judged.topic());
            case Finding.Logged logged when logged.lasting() -> ofCallee(logged.topic());
            case Finding.Slow slow -> Optional.of(slow.holdsUp() ? Mechanism.NO_ANSWER : Mechanism.SATURATED);
            // A probe that times out at a proxy says nothing of what lies behind that.
            case Finding.Probed probed when probed.topic() == Topic.TIMEOUT -> Optional.of(Mechanism.SATURATED);
            case Finding.Probed probed -> ofCallee(probed.topic()).or(() -> Optional.of(Mechanism.FAILING));
            case Finding.Risen risen ->
                switch (risen.gauge()) {
                    case WAITING -> Optional.of(Mechanism.NO_ANSWER);
                    case LINGERING -> Optional.of(Mechanism.SATURATED);
                    case UNANSWERED -> Optional.of(Mechanism.UNREACHABLE);
                    case LOOKUPS -> Optional.of(Mechanism.UNRESOLVED);
                    case FAILED_REQUESTS -> Optional.of(Mechanism.FAILING);
                    default -> Optional.empty();
                };
            default -> Optional.empty();
        };
    }

    private static Optional<Mechanism> ofCallee(Topic topic) {
        return switch (topic) {
            case REFUSED -> Optional.of(Mechanism.UNREACHABLE);
            case UNRESOLVED -> Optional.of(Mechanism.UNRESOLVED);
            case CERTIFICATE -> Optional.of(Mechanism.CERTIFICATE);
            case TIMEOUT -> Optional.of(Mechanism.NO_ANSWER);
            case LIMIT -> Optional.of(Mechanism.LIMIT);
            case ERROR, CALL -> Optional.of(Mechanism.ERROR);
            case STATUS -> Optional.of(Mechanism.FAILING);
            case SATURATED, WARNING, UNKNOWN, SILENT -> Optional.empty();
        };
    }

    /** How its subject fails. */
    static Optional<Mechanism> ofSubject(Finding finding) {
        return switch (finding) {
            case Finding.Down down ->
                Optional.of(
                        switch (down.state().getState()) {
                            case "unreachable" -> Mechanism.LOST;
                            case "crashed" -> Mechanism.CRASHED;
                            case "halted" -> Mechanism.HALTED;
                            case "frozen", "suspended" -> Mechanism.FROZEN;
                            case "unready" -> Mechanism.UNREADY;
                            case "closed", "loopback", "moved", "left" -> Mechanism.WARNING;
                            default -> Mechanism.STOPPED;
                        });
            case Finding.Shortage _ -> Optional.of(Mechanism.LIMIT);
            case Finding.Locked locked when locked.waiting() > 0 -> Optional.of(Mechanism.NO_ANSWER);
            case Finding.Logged logged
            when logged.lasting() && logged.callee().isEmpty() ->
                Optional.of(
                        switch (logged.topic()) {
                            case LIMIT -> Mechanism.LIMIT;
                            case ERROR, CERTIFICATE, UNRESOLVED -> Mechanism.ERROR;
                            case SATURATED, TIMEOUT, CALL, REFUSED, STATUS -> Mechanism.SATURATED;
                            case WARNING, UNKNOWN, SILENT -> Mechanism.WARNING;
                        });
            case Finding.Risen risen ->
                switch (risen.gauge()) {
                    case OWED -> Optional.of(Mechanism.NO_ANSWER);
                    case QUEUED, OVERFLOWED -> Optional.of(Mechanism.SATURATED);
                    case CORES -> Optional.of(Mechanism.BUSY);
                    case FAILED_REQUESTS -> Optional.of(Mechanism.FAILING);
                    case UNSENT_BYTES -> Optional.of(Mechanism.FULL_LINK).filter(any -> crossesHosts(risen));
                    default -> Optional.empty();
                };
            default -> Optional.empty();
        };
    }

    static boolean crossesHosts(Finding finding) {
        return finding.callee()
                .filter(other -> !other.getNode().isEmpty()
                        && !other.getNode().equals(finding.subject().getNode()))
                .isPresent();
    }

    /** Whether it rests on one connection, which may be a long poll or a heartbeat. */
    static boolean isOfOneConnection(Finding finding) {
        return switch (finding) {
            case Finding.Slow slow ->
                slow.call().getNow().getWaiting() <= 1
                        && Math.round(slow.call().getNow().getWaitedPerSecond()) <= 1;
            case Finding.Judged judged -> judged.topic() == Topic.TIMEOUT && judged.weight() <= 1;
            case Finding.Risen risen -> risen.value() <= 1 && is(risen, Gauge.WAITING, Gauge.UNANSWERED, Gauge.OWED);
            default -> false;
        };
    }

    static boolean isSilence(Finding finding) {
        return finding instanceof Finding.Silent
                || (finding instanceof Finding.Judged judged && judged.topic() == Topic.SILENT);
    }

    /** Whether its subject's queue or workers are full. */
    static boolean isFull(Finding finding) {
        return is(finding, Gauge.QUEUED, Gauge.OVERFLOWED)
                || (finding instanceof Finding.Logged logged && logged.topic() == Topic.SATURATED);
    }

    /** Whether its subject runs, but has left an address. */
    static boolean isClosed(Finding finding) {
        return finding instanceof Finding.Down && ofSubject(finding).equals(Optional.of(Mechanism.WARNING));
    }

    static boolean hasMoved(Finding finding) {
        return finding instanceof Finding.Down down && down.state().getState().equals("moved");
    }

    static boolean is(Finding finding, Gauge... gauges) {
        return finding instanceof Finding.Risen risen && List.of(gauges).contains(risen.gauge());
    }
}
