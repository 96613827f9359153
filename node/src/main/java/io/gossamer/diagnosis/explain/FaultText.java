package io.gossamer.diagnosis.explain;

import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.explain.rules.Fault;
import io.gossamer.diagnosis.explain.rules.Scene;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.services.calls.CallJudge;
import io.gossamer.text.Durations;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.OutsideNames;
import io.gossamer.topology.Product;
import io.gossamer.topology.WorkloadName;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts a fault into words. Nothing reads these sentences again. */
record FaultText(Fault fault, List<Fault> rivals, Scene scene) {
    private static final int EVIDENCE_MAX = 6;
    private static final int QUOTE_LENGTH_MAX = 120;

    String kind() {
        return switch (fault.mechanism()) {
            case LOST -> Cause.HOST;
            case BLOCKED, FULL_LINK, BAD_LINK -> Cause.NETWORK;
            case LOAD -> Cause.LOAD;
            default -> fault.culprit().is(Entity.Kind.INSTANCE) ? Cause.PROGRAM : Cause.DEPENDENCY;
        };
    }

    String subject() {
        return switch (fault.mechanism()) {
            case BLOCKED ->
                "the path to port " + pointedAt().port() + " of "
                        + fault.culprit().label();
            case FULL_LINK, BAD_LINK -> Phrases.link(nodes());
            case UNRESOLVED ->
                (fault.proof().is(Kind.LOOKS_UP) && isNameServer() ? "the DNS server " : "")
                        + fault.culprit().label();
            case LOAD -> "load on " + fault.culprit().label();
            default ->
                fault.culprit().is(Entity.Kind.INSTANCE)
                        ? Replicas.label(culprits(), scene.topology)
                        : name(fault.culprit());
        };
    }

    /** The same whichever of a service's replicas are seen to fail, or whichever ports of a lost outside host. */
    String identity() {
        if (fault.is(Mechanism.UNREACHABLE, Mechanism.UNRESOLVED)
                && fault.proof().is(Kind.UNANSWERED, Kind.LOOKS_UP)
                && nodes().isEmpty()) {
            return fault.culprit().name();
        }
        return kind().equals(Cause.PROGRAM)
                ? Replicas.of(fault.culprit(), scene.complaint.entity(), scene.topology)
                        .get(0)
                        .label()
                : subject();
    }

    List<Entity> culprits() {
        return kind().equals(Cause.PROGRAM) ? Replicas.failingAlike(fault, rivals, scene) : List.of(fault.culprit());
    }

    List<String> nodes() {
        Optional<String> otherEnd = switch (fault.mechanism()) {
            case BLOCKED -> Optional.of(pointedAt().node());
            case FULL_LINK, BAD_LINK -> scene.topology.hostOf(pointedAt());
            default -> Optional.empty();
        };
        return Stream.concat(
                        culprits().stream().flatMap(each -> scene.topology.hostOf(each).stream()), otherEnd.stream())
                .distinct()
                .sorted()
                .toList();
    }

    private Entity pointedAt() {
        return fault.proof().pointsAt().orElseThrow();
    }

    String description() {
        // The exit code and the last line of a container that was killed say nothing.
        Optional<Clause> kill = fitting(scene.all(fault.culprit(), Kind.KILLED).map(FaultText::itself))
                .findFirst();
        boolean down = kill.isPresent() && fault.proof().is(Kind.CRASHED, Kind.INTERRUPTED, Kind.HALTED);
        Optional<Clause> reason = fitting(Stream.concat(Holders.of(fault, scene, this::name).stream(), triggers()))
                .findFirst();
        return (down ? subject() + " went down" : condition())
                + Stream.of(kill, restarts(), reason)
                        .flatMap(Optional::stream)
                        .map(clause -> "; " + clause.text())
                        .collect(Collectors.joining());
    }

    private Stream<Clause> fitting(Stream<Clause> clauses) {
        return clauses.filter(clause -> clause.fits(fault, scene));
    }

    private static Clause itself(Observation fact) {
        return new Clause(fact, fact.quotation());
    }

    /** The value of a stop counts the server's recent lives. Those that are too short for a sample show in its log or its calls. */
    private boolean isLooping() {
        Observation stop = fault.proof();
        boolean logsOn = words().filter(said -> said.value() > CauseThresholds.RESTARTS_MIN
                        && said.lastMillis() - stop.onsetMillis() > CauseThresholds.QUIET_MILLIS)
                .isPresent();
        boolean reconnects = scene.all(fault.culprit(), Kind.CALLS_STOPPED)
                .anyMatch(calls -> calls.quotation().startsWith(CallJudge.RECONNECTS));
        return (stop.is(Kind.STOPPED) && (logsOn || reconnects))
                || (stop.is(Kind.STOPPED, Kind.CLOSED) && stop.value() > CauseThresholds.RESTARTS_MIN);
    }

    private Optional<Clause> restarts() {
        Observation stop = fault.proof();
        if (isLooping()) {
            return Optional.of(new Clause(stop, "it keeps restarting")).filter(loop -> !fault.is(Mechanism.STOPPED));
        }
        return Optional.of(new Clause(stop, "it had just restarted"))
                .filter(once -> stop.is(Kind.STOPPED, Kind.CLOSED) && stop.value() > 1);
    }

    private String condition() {
        Observation proof = fault.proof();
        String subject = subject();
        if (proof.describesCallee()) {
            return scene.topology.resolve(pointedAt()).contains(fault.culprit())
                    ? subject + " " + proof.quotation()
                    : subject + " is turned away: " + sentence(proof);
        }
        return switch (fault.mechanism()) {
            case LOST -> proof.value() == Observation.ANNOUNCED ? proof.quotation() : subject + " is unreachable";
            case STOPPED ->
                subject
                        + (isLooping() ? " keeps restarting" : " has stopped")
                        + words().filter(last -> proof.onsetMillis() - last.lastMillis() < CauseThresholds.QUIET_MILLIS)
                                .map(last -> " after saying " + quote(last))
                                .orElse("");
            case BLOCKED ->
                // The summary has no room for both this detail and a workload's change.
                subject + " is blocked"
                        + (WorkloadName.hasNamespace(fault.culprit().name())
                                        && scene.trigger(fault.culprit()).isPresent()
                                ? ""
                                : ": it listens, but connections from " + name(proof.entity())
                                        + (proof.is(Kind.REFUSED) ? " are refused" : " get no reply"));
            case MISDIRECTED ->
                proof.is(Kind.MOVED)
                        ? subject + " still calls " + pointedAt().label() + ", a stale address: " + sentence(proof)
                        : subject + " calls " + pointedAt().label() + ", where nothing answers"
                                + listenerAt(pointedAt());
            case BAD_LINK ->
                "the link " + subject + " holds up calls to " + fault.culprit().label() + ": " + proof.quotation();
            case HOG ->
                sentence(proof) + ", which slows "
                        + fault.path().get(fault.path().size() - 1).label();
            case UNRESOLVED -> failedLookup(proof, subject);
            case CERTIFICATE -> "the certificate of " + subject + " is rejected: " + quote(proof);
            case UNREACHABLE -> subject + " takes no connections from " + name(proof.entity());
            case FULL_LINK -> "the link " + subject + " is full: " + sentence(proof);
            case LOAD ->
                subject + ": " + surge(proof) + "; "
                        + fault.path().get(fault.path().size() - 1).label() + " is overloaded";
            case NO_ANSWER ->
                subject + " does not answer " + (proof.isMessage() ? "" : connections(proof) + " from ") + caller()
                        + " in time";
            case SATURATED ->
                subject
                        + (proof.is(Kind.TIMEOUT) ? " times out" : " is saturated")
                        + scene.all(fault.culprit(), Kind.SATURATED)
                                .findFirst()
                                .or(this::words)
                                .map(said -> " and says " + quote(said))
                                .orElse("");
            case CROWDED ->
                words().filter(said -> said.is(Kind.LIMIT))
                        .map(this::sentence)
                        .orElse(subject + " has too many connections");
            case FAILING ->
                subject + " answers " + proof.quotation()
                        + wordsOnPath().map(said -> "; " + sentence(said)).orElse("");
            case CHANGED ->
                subject + " is in trouble after a "
                        + (!proof.is(Kind.STARTED)
                                ? "change"
                                : proof.quotation().isEmpty() ? "restart" : "reload")
                        + scene.all(fault.culprit(), Kind.FAILING)
                                .filter(failed -> !failed.quotation().isEmpty()
                                        && scene.complaint.kind().equals("errors"))
                                .findFirst()
                                .map(failed -> ", and answers " + failed.quotation())
                                .orElse("");
            case LIMIT, ERROR, WARNING ->
                !proof.isMessage() || scene.topology.resolve(proof.entity()).contains(fault.culprit())
                        ? sentence(proof, subject)
                        : failureInLog(proof, subject);
            case CRASHED, HALTED, UNREADY, FROZEN, CLOSED, RESTARTED, BUSY -> sentence(proof, subject);
        };
    }

    /** A store's clients log its errors word for word. What they log about another server is mostly their own wording. */
    private String failureInLog(Observation message, String subject) {
        return fault.culprit().role() == Product.Role.STORE
                ? subject + " fails with " + quote(message)
                : subject + " fails the calls of " + name(message.entity()) + ", which says " + quote(message);
    }

    private String listenerAt(Entity endpoint) {
        return containerListeningAt(endpoint)
                .flatMap(container -> scene.topology.listenedOn(container).stream()
                        .filter(own -> own.port() > 0 && own.name().equals(endpoint.name()))
                        .min(Comparator.comparingInt(own -> Math.abs(own.port() - endpoint.port())))
                        .filter(own -> own.port() != endpoint.port())
                        .map(own -> ": " + container.name() + " listens on port " + own.port() + " of that address"))
                .orElse("");
    }

    /** The only program that listens on an endpoint's address, if that is a container which has not moved. */
    private Optional<Entity> containerListeningAt(Entity endpoint) {
        List<Entity> servers = scene.topology.servers().stream()
                .filter(server -> scene.topology.listenedOn(server).stream()
                        .anyMatch(own -> own.name().equals(endpoint.name())))
                .filter(server -> scene.all(server, Kind.CLOSED)
                        .flatMap(closed -> closed.pointsAt().stream())
                        .noneMatch(former -> former.name().equals(endpoint.name())))
                .toList();
        return servers.stream()
                .filter(server -> servers.size() == 1
                        && scene.topology.isContainer(server)
                        && !scene.has(server, Kind.STOPPED)
                        && !scene.has(server, Kind.LOOPBACK))
                .findFirst();
    }

    /** The culprit is the name, its name server, the program that looks it up, or the workload that has it. */
    private String failedLookup(Observation proof, String subject) {
        String caller = name(proof.entity());
        boolean unanswered = proof.is(Kind.LOOKS_UP);
        if (isNameServer() && proof.pointsAt().isPresent()) {
            return subject
                    + (unanswered
                            ? " does not answer the lookups of "
                            : " does not resolve " + pointedAt().label() + " for ")
                    + caller;
        }
        if (fault.culprit().is(Entity.Kind.ENDPOINT)) {
            return "the name " + subject + " does not resolve for " + caller;
        }
        if (WorkloadName.hasNamespace(fault.culprit().name())
                && !scene.topology.resolve(proof.entity()).contains(fault.culprit())) {
            return subject + " runs, but its DNS name does not resolve for " + caller;
        }
        return proof.pointsAt()
                .map(other -> subject
                        + (unanswered
                                ? " cannot resolve a name: its DNS lookups get no reply from "
                                : " cannot resolve the DNS name ")
                        + other.label())
                .orElseGet(() -> sentence(proof));
    }

    private boolean isNameServer() {
        Entity culprit = fault.culprit();
        boolean isCaller = scene.topology.resolve(fault.proof().entity()).contains(culprit);
        return !isCaller
                && (culprit.port() == Product.DNS_PORT
                        || scene.topology.serversAt(Product.DNS_PORT).contains(culprit));
    }

    private String caller() {
        return fault.path().get(Math.max(0, fault.path().size() - 2)).label();
    }

    /** The culprit's latest complaint. Of several that come together, one about a limit says most. */
    private Optional<Observation> words() {
        List<Observation> said = messagesOf(fault.culprit())
                .filter(each -> !each.is(Kind.WARNING, Kind.DOUBTFUL) && !isOfLaterStart(each))
                .toList();
        long lastMillis = said.stream().mapToLong(Observation::lastMillis).max().orElse(0);
        return said.stream()
                .filter(each -> lastMillis - each.lastMillis() <= CauseThresholds.QUIET_MILLIS)
                .max(Comparator.comparing((Observation each) -> each.is(Kind.LIMIT))
                        .thenComparingLong(Observation::lastMillis));
    }

    /** A program that first says something long after its stop is being repaired, unless it does so at start after start. */
    private boolean isOfLaterStart(Observation said) {
        return fault.is(Mechanism.STOPPED)
                && said.onsetMillis() - fault.proof().onsetMillis() > 3 * CauseThresholds.QUIET_MILLIS
                && said.lastMillis() - said.onsetMillis() < CauseThresholds.QUIET_MILLIS;
    }

    /** The commonest new message of the culprit or its callers, at any level. */
    private Optional<Observation> wordsOnPath() {
        return fault.path().stream()
                .flatMap(this::messagesOf)
                .filter(each -> scene.isNew(each) && each.value() >= CauseThresholds.CHARGES_MIN)
                .max(Comparator.comparingDouble(Observation::value));
    }

    private Stream<Observation> messagesOf(Entity author) {
        return fitting(scene.topology.about(author).stream()
                        .filter(Observation::isMessage)
                        .map(FaultText::itself))
                .map(Clause::fact);
    }

    /** The most telling first. */
    private Stream<Clause> triggers() {
        Entity culprit = fault.culprit();
        Stream<Observation> changes = Stream.concat(
                scene.trigger(Entity.host(culprit.node())).stream()
                        .filter(change -> fault.is(Mechanism.BLOCKED, Mechanism.UNRESOLVED)),
                scene.trigger(culprit).stream()
                        .filter(change -> !fault.is(Mechanism.BLOCKED) || WorkloadName.hasNamespace(culprit.name())));
        Stream<Clause> starts = scene.all(culprit, Kind.STARTED)
                .filter(start -> scene.isTrigger(start)
                        && (fault.is(Mechanism.ERROR) || (fault.is(Mechanism.MISDIRECTED) && start.value() > 1)))
                .map(start -> new Clause(
                        start,
                        !start.quotation().isEmpty()
                                ? "its workers had just been replaced"
                                : (fault.is(Mechanism.ERROR) ? "it" : culprit.name()) + " had just restarted"));
        Stream<Clause> earlier = scene.lastChange(culprit).stream()
                .filter(change -> mayHaveActedLate(change)
                        && !fault.mechanism().isHard()
                        && !fault.is(Mechanism.BAD_LINK, Mechanism.RESTARTED)
                        && !fault.mechanism().isWaiting())
                .map(this::stating);
        return Stream.of(changes.map(FaultText::itself), starts, earlier).flatMap(clauses -> clauses);
    }

    /** A leak takes time to reach a limit. For any other fault with a reason of its own, an older change is only evidence. */
    private boolean mayHaveActedLate(Observation change) {
        return scene.isRecent(change)
                && (fault.is(Mechanism.LIMIT, Mechanism.CHANGED)
                        || (fault.is(Mechanism.FAILING) && change.pointsAt().isEmpty())
                        || scene.isNamedBy(fault.culprit(), change)
                        || scene.isShortlyBefore(change));
    }

    /** Such as "shop 2.1 was deployed, 12m before the trouble". */
    String withAge(Observation change) {
        long minutes = (scene.inquiry.onsetMillis() - change.onsetMillis()) / 60_000;
        return change.quotation()
                + (minutes < 1 ? "" : ", " + Durations.format(Duration.ofMinutes(minutes)) + " before the trouble");
    }

    List<CauseSuspect.Evidence> evidence() {
        Entity culprit = fault.culprit();
        Optional<Clause> holder = Holders.of(fault, scene, this::name);
        Stream<Clause> clauses = Stream.of(
                        Stream.of(fault.proof()).map(this::stating),
                        holder.stream(),
                        scene.all(culprit, Kind.STARTED)
                                .filter(this::isOutlasted)
                                .map(this::stating),
                        scene.lastChange(culprit).map(this::stating).stream(),
                        Stream.of(
                                        scene.all(culprit, Kind.STEP),
                                        fault.trail().stream(),
                                        words().filter(said -> !fault.is(Mechanism.FAILING)).stream(),
                                        scene.all(Entity.host(culprit.node()), Kind.SHORTAGE),
                                        scene.all(culprit, Kind.CALLS_STOPPED),
                                        fault.path().stream().flatMap(entity -> scene.all(entity, Kind.FAILING)))
                                .flatMap(facts -> facts)
                                .map(this::stating))
                .flatMap(each -> each);
        return fitting(clauses)
                .map(clause -> CauseSuspect.Evidence.newBuilder()
                        .setSignal(
                                holder.equals(Optional.of(clause))
                                        ? Cause.HOLDER_SIGNAL
                                        : fault.is(Mechanism.CHANGED)
                                                        && clause.fact().equals(fault.proof())
                                                ? "change"
                                                : signal(clause.fact()))
                        .setText(Phrases.sentence(clause.text()))
                        .build())
                .distinct()
                .limit(EVIDENCE_MAX)
                .toList();
    }

    private Clause stating(Observation fact) {
        if (fact.is(Kind.CHANGED)) {
            return new Clause(fact, withAge(fact));
        }
        return new Clause(
                fact, fact.isMessage() ? name(fact.entity()) + " reports \"" + fact.quotation() + '"' : sentence(fact));
    }

    /** Whether the culprit's errors have gone on well after this start, which came with the trouble. */
    private boolean isOutlasted(Observation start) {
        return fault.is(Mechanism.ERROR)
                && start.onsetMillis() >= scene.inquiry.sinceMillis()
                && fault.proof().lastMillis() - start.onsetMillis() > 2 * CauseThresholds.QUIET_MILLIS;
    }

    private static String signal(Observation observation) {
        return switch (observation.kind()) {
            case LOST, SHORTAGE -> "host";
            case CRASHED, STOPPED, FROZEN, STARTED, BUSY, HOGS -> "program";
            case HALTED, INTERRUPTED, THROTTLED, UNREADY, MISROUTED -> "platform";
            case DEGRADED, RESENDS -> "network";

            case FAILING -> "errors";
            case SURGE -> "load";
            case CHANGED -> "change";
            case STEP -> "series";
            default ->
                observation.isMessage()
                        ? "logs"
                        : observation.describesCallee() || observation.is(Kind.CALLS_STOPPED) ? "calls" : "sockets";
        };
    }

    String sentence(Observation seen) {
        return sentence(seen, name(seen.entity()));
    }

    private String sentence(Observation seen, String name) {
        String other = seen.pointsAt().map(this::name).orElse("");
        if (seen.describesCallee()) {
            return other + " " + seen.quotation();
        }
        if (seen.is(Kind.REFUSED, Kind.UNRESOLVED) && !seen.isMessage()) {
            // Nobody owns a refused connect, so its count may include those of other programs.
            return name
                    + (seen.is(Kind.REFUSED)
                            ? " had connections to " + other + " refused"
                            : " cannot resolve " + other);
        }
        return switch (seen.kind()) {
            case TURNED_AWAY, REJECTED, BAD_STATUS -> other + " fails the calls of " + name;
            case CALLS_STOPPED ->
                String.format(
                        Locale.ROOT,
                        "%s has stopped most or all of its calls to %s, usually %.1f a second",
                        name,
                        other,
                        seen.usual());
            case HOGS -> name + " uses " + Phrases.percent(Math.min(1, seen.value())) + " of its host's CPU";
            case LOOKS_UP -> name + " waits for the replies of " + other + " to its lookups";
            case LOST, SHORTAGE, DEGRADED, CRASHED, CHANGED, CHARGED, NAMED -> seen.quotation();
            case HALTED, INTERRUPTED, THROTTLED, UNREADY, MISROUTED -> seen.quotation();
            case KILLED -> name + ": " + seen.quotation();
            case MOVED -> name + " now has the address " + seen.quotation();
            case OWES -> name + " has yet to answer on " + connections(seen);
            case LOOPBACK -> name + " listens only on localhost inside its container, so connections to it are refused";
            case REPLACED -> name + " is being replaced";
            case RESENDS -> name + " keeps having to send packets again";
            case LOGS -> "the log of " + name + " is read";
            case SERVER_ERRORS -> name + " answers with server errors";
            case MEASURED -> "the calls of " + name + " are measured";
            case TRACED -> name + " sends spans";
            case SAMPLED -> "the connections of " + name + " were sampled";
            case STOPPED ->
                seen.equals(fault.proof()) && isLooping()
                        ? name + " ends soon after each start"
                        : name
                                + " was last seen "
                                + (scene.topology.listenedOn(seen.entity()).isEmpty() ? "running" : "listening")
                                + Phrases.at(Timestamps.fromMillis(seen.onsetMillis()));
            case CLOSED ->
                seen.quotation().isEmpty()
                        ? name + " no longer listens on "
                                + seen.pointsAt().orElseThrow().label()
                        : name + " cannot be reached at "
                                + seen.pointsAt().orElseThrow().label() + ": " + seen.quotation();
            case FROZEN -> name + " is frozen: its process is suspended";
            case STARTED ->
                (seen.quotation().isEmpty() ? name + " restarted" : seen.quotation())
                        + Phrases.at(Timestamps.fromMillis(seen.onsetMillis()));
            case BUSY ->
                String.format(Locale.ROOT, "%s uses %.1f CPU cores instead of %.1f", name, seen.value(), seen.usual());
            case QUEUED, QUEUE_FULL -> name + " has yet to accept " + connections(seen);
            case CONNECTED -> name + " has " + connections(seen);
            case LOCKED -> "sessions of " + name + " wait for a lock";
            case IN_TRANSACTION -> name + " has a transaction open at " + other;
            case CONNECTS_FROM -> name + " is connected to " + other;
            case HOLDS, KEEPS_OPEN ->
                (seen.is(Kind.HOLDS) ? Holders.candidates(seen, scene, this::name) : name) + " keeps "
                        + connections(seen) + " to " + other + " open, usually " + Math.round(seen.usual());
            case BACKED_UP -> Math.round(seen.value() / 1000) + " kB from " + name + " wait to be sent";
            case WAITS ->
                name + " waits for " + other + " on " + connections(seen) + ", usually " + Math.round(seen.usual());
            case UNANSWERED ->
                name + " gets no packet from " + other
                        + (seen.entity().is(Entity.Kind.TARGET) ? "" : " on " + connections(seen));
            case FAILING ->
                seen.entity().is(Entity.Kind.TARGET)
                        ? name + " fails its " + seen.quotation()
                        : name + " answered " + seen.quotation() + " at least " + Math.round(seen.value()) + " times";
            case SURGE -> name + " gets " + surge(seen);
            case STEP ->
                String.format(
                        Locale.ROOT,
                        "%s of %s rose from %.0f to %.0f",
                        seen.quotation(),
                        name,
                        seen.usual(),
                        seen.value());
            case REFUSED, UNRESOLVED, TIMEOUT, LIMIT, SATURATED, CERTIFICATE, ERROR, CALL_FAILS, DOUBTFUL, WARNING ->
                name + " says " + quote(seen);
        };
    }

    private static String surge(Observation surge) {
        return String.format(Locale.ROOT, "%.1f× the usual requests", surge.value() / surge.usual())
                + (surge.quotation().isEmpty() ? "" : ", mostly " + surge.quotation());
    }

    String name(Entity entity) {
        List<Entity> resolved = scene.topology.resolve(entity);
        return OutsideNames.label(
                resolved.size() == 1 && !keepsAddress(entity, resolved.get(0)) ? resolved.get(0) : entity,
                scene.topology);
    }

    /** A closed port of a container is not that port of its host. */
    private boolean keepsAddress(Entity entity, Entity resolved) {
        return entity.is(Entity.Kind.ENDPOINT)
                && (entity.equals(fault.culprit())
                        || (resolved.is(Entity.Kind.ENDPOINT)
                                && containerListeningAt(entity).isPresent()));
    }

    private static String connections(Observation seen) {
        return Math.round(seen.value()) + (Math.round(seen.value()) == 1 ? " connection" : " connections");
    }

    private static String quote(Observation message) {
        return '"'
                + ErrorMeaning.shorten(
                        message.quotation().replaceAll("\\s+", " ").replace('"', '\''), QUOTE_LENGTH_MAX)
                + '"';
    }
}
