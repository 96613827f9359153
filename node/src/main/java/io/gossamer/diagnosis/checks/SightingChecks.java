package io.gossamer.diagnosis.checks;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.checks.Finding.Gauge;
import io.gossamer.diagnosis.checks.Finding.Topic;
import io.gossamer.diagnosis.snapshot.Neighbours;
import io.gossamer.diagnosis.snapshot.Neighbours.Sighting;
import io.gossamer.proto.Change;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.proto.MeshSnapshot.Link;
import io.gossamer.proto.MeshSnapshot.State;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.topology.ClientNames;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Makes findings of what the sources have observed. */
final class SightingChecks {
    private final Sighting sighting;
    private final Observation seen;
    private final Component subject;
    private final Neighbours neighbours;
    private final Inquiry inquiry;

    private SightingChecks(Sighting sighting, Neighbours neighbours, Inquiry inquiry) {
        this.sighting = sighting;
        this.neighbours = neighbours;
        this.inquiry = inquiry;
        seen = sighting.seen();
        subject = sighting.subject();
    }

    static Stream<Finding> of(Neighbours neighbours, Inquiry inquiry) {
        return neighbours.sightings.stream()
                .flatMap(sighting -> new SightingChecks(sighting, neighbours, inquiry).finding().stream());
    }

    private Optional<Finding> finding() {
        if (seen.entity().is(Entity.Kind.TARGET)) {
            return Optional.of(new Finding.Probed(
                    subject,
                    sighting.callee(),
                    seen.is(Kind.UNANSWERED) ? Topic.REFUSED : topic(),
                    seen.quotation().replaceFirst("^probes with ", ""),
                    0));
        }
        if (seen.isMessage()) {
            return Optional.of(logged());
        }
        return switch (seen.kind()) {
            case LOST -> down("unreachable", seen.value() == Observation.ANNOUNCED ? seen.quotation() : "");
            case STOPPED -> down(stop(), "");
            case FROZEN -> down("suspended", "");
            case MOVED -> moved();
            case CLOSED -> down("closed", "");
            case LOOPBACK -> down("loopback", "");
            case CRASHED -> down("crashed", seen.quotation());
            case HALTED, MISROUTED -> down("halted", seen.quotation());
            case UNREADY -> down("unready", seen.quotation());
            case SHORTAGE, THROTTLED, INTERRUPTED -> shortage(seen.quotation());
            case KILLED -> shortage(seen.entity().label() + ": " + seen.quotation());
            case CHANGED -> changed("other", seen.quotation());
            case STARTED -> changed("restart", seen.quotation());
            case LOCKED -> locked();
            case IN_TRANSACTION -> transaction();
            case DEGRADED -> badLink();
            case WAITS -> seen.describesCallee() ? judged(Topic.TIMEOUT, seen.quotation()) : risen(Gauge.WAITING);
            case TURNED_AWAY, REJECTED ->
                judged(
                        ErrorMeaning.isAny(seen.quotation(), ErrorMeaning.CERTIFICATE)
                                        && !seen.quotation().endsWith("\"")
                                ? Topic.CERTIFICATE
                                : Topic.ofReply(seen.quotation()),
                        seen.quotation());
            case BAD_STATUS -> judged(Topic.STATUS, seen.quotation());
            case REFUSED ->
                judged(
                        Topic.REFUSED,
                        "refuses connections" + (subject.getNode().isEmpty() ? "" : " from " + subject.getNode()));
            case UNRESOLVED -> judged(Topic.UNRESOLVED, "does not resolve on " + subject.getNode());
            case CALLS_STOPPED -> judged(Topic.SILENT, "gets few or none of the usual calls of " + subject.getName());
            case RESENDS -> risen(Gauge.RESENT);
            case KEEPS_OPEN -> risen(Gauge.LINGERING);
            case UNANSWERED -> risen(Gauge.UNANSWERED);
            case LOOKS_UP -> risen(Gauge.LOOKUPS);
            case HOLDS -> risen(Gauge.HELD, ClientNames.holders(seen, neighbours.topology()));
            case QUEUE_FULL -> risen(Gauge.OVERFLOWED);
            case QUEUED -> risen(Gauge.QUEUED);
            case OWES -> risen(Gauge.OWED);
            case BACKED_UP -> risen(Gauge.UNSENT_BYTES);
            case BUSY -> risen(Gauge.CORES);
            case HOGS -> risen(Gauge.HOST_SHARE);
            case FAILING -> risen(Gauge.FAILED_REQUESTS);
            case SURGE -> surge();
            case STEP -> risen(Gauge.SERIES);
            default -> Optional.empty();
        };
    }

    /** A server may have several sites. */
    private Optional<Finding> surge() {
        String site = seen.entity().label();
        return risen(
                Gauge.REQUESTS,
                (site.equalsIgnoreCase(subject.getName()) ? "" : ", at " + site)
                        + (seen.quotation().isEmpty() ? "" : ", mostly " + seen.quotation()));
    }

    /** A new address matters only while the old one is still called. */
    private Optional<Finding> moved() {
        return seen.pointsAt()
                .map(Entity::label)
                .filter(old -> neighbours.sightings.stream()
                        .filter(each -> each.seen().is(Kind.REFUSED, Kind.UNANSWERED))
                        .anyMatch(each ->
                                each.seen().pointsAt().map(Entity::label).equals(Optional.of(old))))
                .flatMap(old -> down("moved", subject.getName() + " has left " + old + " for " + seen.quotation()));
    }

    private String stop() {
        if (neighbours.runsElsewhere(subject)) {
            return "left";
        }
        return seen.value() > CheckLimits.RESTARTS_MIN
                ? "restarting"
                : neighbours.topology().listenedOn(seen.entity()).isEmpty() ? "ended" : "not_listening";
    }

    private Topic topic() {
        return switch (seen.kind()) {
            case REFUSED -> Topic.REFUSED;
            case UNRESOLVED -> Topic.UNRESOLVED;
            case CERTIFICATE -> Topic.CERTIFICATE;
            case TIMEOUT -> Topic.TIMEOUT;
            case LIMIT -> Topic.LIMIT;
            case SATURATED -> Topic.SATURATED;
            case ERROR -> sighting.ofCall() ? Topic.CALL : Topic.ERROR;
            default -> Topic.WARNING;
        };
    }

    /** Servers say only once that all their workers are busy. */
    private Finding logged() {
        long lastedMillis = seen.lastMillis() - seen.onsetMillis();
        boolean lasting = seen.is(Kind.SATURATED)
                || (seen.value() >= CheckLimits.CALLS_MIN
                        && lastedMillis >= CheckLimits.SPREAD_MILLIS_MIN
                        && inquiry.nowMillis() - seen.lastMillis()
                                <= Math.max(CheckLimits.QUIET_MILLIS, 3 * lastedMillis / seen.value()));
        return new Finding.Logged(
                subject,
                LogPattern.newBuilder()
                        .setService(subject.getName())
                        .addAllNodes(Stream.of(subject.getNode())
                                .filter(node -> !node.isEmpty())
                                .toList())
                        .setText(seen.quotation())
                        .setRecords(Math.round(seen.value()))
                        .setFirst(Timestamps.fromMillis(seen.onsetMillis()))
                        .setLast(Timestamps.fromMillis(seen.lastMillis()))
                        .build(),
                OptionalDouble.of(seen.usual()),
                topic(),
                sighting.callee(),
                lasting,
                seen.value());
    }

    /** The time of a state that a source only finds to hold is not its own. */
    private Optional<Finding> down(String state, String statement) {
        boolean dated = seen.onsetMillis() != inquiry.onsetMillis() && !seen.is(Kind.LOOPBACK);
        State.Builder down = State.newBuilder()
                .setKind(seen.is(Kind.LOST) ? State.Kind.HOST : State.Kind.PROGRAM)
                .setComponent(subject)
                .setState(state)
                .setSinceMillis(dated ? seen.onsetMillis() : 0);
        if (seen.is(Kind.CLOSED)) {
            seen.pointsAt().ifPresent(endpoint -> down.setEndpoint(endpoint.label()));
        }
        return Optional.of(new Finding.Down(down.build(), statement, seen.is(Kind.LOST) ? 1 : 0));
    }

    private Optional<Finding> judged(Topic topic, String statement) {
        return sighting.callee()
                .map(server -> new Finding.Judged(subject, server, topic, statement, seen.onsetMillis(), seen.value()));
    }

    private Optional<Finding> shortage(String statement) {
        return Optional.of(new Finding.Shortage(subject, statement, seen.onsetMillis(), 1));
    }

    private Optional<Finding> changed(String kind, String summary) {
        boolean reload = seen.is(Kind.CHANGED) && seen.value() > 1;
        return inquiry.earliestMillis() - seen.onsetMillis()
                        > (reload ? CheckLimits.RELOAD_MILLIS : CheckLimits.CHANGE_MILLIS)
                ? Optional.empty()
                : Optional.of(new Finding.Changed(
                        subject,
                        Change.newBuilder()
                                .setKind(kind)
                                .setSummary(summary)
                                .setAt(Timestamps.fromMillis(seen.onsetMillis()))
                                .build(),
                        (double) seen.onsetMillis()));
    }

    private Optional<Finding> locked() {
        return seen.pointsAt()
                .flatMap(end -> neighbours
                        .entity(subject)
                        .map(server -> new Finding.Locked(
                                subject,
                                Math.round(seen.value()),
                                ClientNames.of(server, end, neighbours.topology()),
                                seen.quotation(),
                                seen.onsetMillis(),
                                1)));
    }

    /** A transaction that began with the trouble may itself be one that waits. */
    private Optional<Finding> transaction() {
        return sighting.callee()
                .filter(server -> seen.onsetMillis() <= inquiry.onsetMillis() + CheckLimits.SPREAD_MILLIS_MIN)
                .map(server -> new Finding.Locked(server, 0, seen.entity().label(), "", seen.onsetMillis(), 0));
    }

    private Optional<Finding> badLink() {
        String[] ends = seen.entity().name().split(" ↔ ", 2);
        return Optional.of(new Finding.BadLink(
                Link.newBuilder()
                        .setFrom(ends[0])
                        .setTo(ends.length > 1 ? ends[1] : "")
                        .setStatement(seen.quotation())
                        .build(),
                0));
    }

    private Optional<Finding> risen(Gauge gauge) {
        return risen(gauge, seen.quotation());
    }

    private Optional<Finding> risen(Gauge gauge, String detail) {
        return Optional.of(new Finding.Risen(
                subject, sighting.callee(), gauge, seen.value(), seen.usual(), detail, seen.onsetMillis()));
    }
}
