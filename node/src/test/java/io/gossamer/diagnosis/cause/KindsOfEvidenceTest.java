package io.gossamer.diagnosis.cause;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.LocatedCauses;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each kind of evidence decides a case. nginx and puma on h1 serve a site, and use PostgreSQL on h2 and a workload on h3,
 * whose sockets have not been sampled.
 */
@NullMarked
class KindsOfEvidenceTest {
    private static final long ONSET = 86_400_000;
    private static final long NOW = ONSET + 60_000;
    private static final Entity SITE = Entity.service("shop");
    private static final Entity WEB = Entity.instance("h1", "nginx");
    private static final Entity APP = Entity.instance("h1", "puma");
    private static final Entity DB = Entity.instance("h2", "PostgreSQL");
    private static final Entity API = Entity.instance("h3", "shop/api");
    private static final Entity DNS = Entity.instance("h2", "unbound");
    private static final Entity TO_APP = Entity.endpoint("h1", "h1", 3000);
    private static final Entity TO_DB = Entity.endpoint("h1", "h2", 5432);
    private static final Entity TO_API = Entity.endpoint("h1", "h3", 8080);

    /** The evidence, the symptom, and the subject, mechanism and confidence of the answer. */
    private static final String CASES = """
            outage              | errors  | h2 lost high
            own-trouble         | errors  | puma on h1 error high
            waits-for           | errors  | PostgreSQL on h2 no_answer high
            cannot-connect      | errors  | the path to port 5432 of PostgreSQL on h2 blocked high
            failed-calls        | errors  | PostgreSQL on h2 error high
            name-lookup         | errors  | db.example unresolved high
            quotes-callee       | errors  | PostgreSQL on h2 error high
            send-queue          | latency | h1 ↔ h2 full_link high
            crowding            | errors  | PostgreSQL on h2 crowded high
            fails-together      | errors  | PostgreSQL on h2 error high
            depends-on          | errors  | PostgreSQL on h2 error high
            changed             | errors  | puma on h1 changed high
            stops-calling       | absence | PostgreSQL on h2 changed high
            platform-state      | errors  | shop/api on h3 unready high
            bad-link            | latency | h1 ↔ h2 bad_link high
            more-requests       | latency | load on nginx on h1 load high
            noisy-neighbour     | latency | gzip on h2 hog high
            name-server         | errors  | unbound on h2 stopped high
            warning             | errors  | puma on h1 warning medium
            changed-caller      | errors  | puma on h1 error high
            ended-alongside     | errors  | unbound on h2 stopped high
            unnamed-callee      | errors  | puma on h1 saturated medium
            background-wait     | errors  | PostgreSQL on h2 no_answer medium
            not-sampled         | latency | shop/api on h3 no_answer medium
            fits-symptom        | latency | puma on h1 error medium
            shared-server       | errors  | nginx on h1 failing medium
            traced-requests     | errors  | puma on h1 error medium
            """;

    private final Facts facts = new Facts();

    private static Observation seen(Entity entity, Kind kind) {
        return Observation.of(entity, kind, ONSET, NOW).measuring(50, 1);
    }

    private static Observation says(Entity entity, String message) {
        return seen(entity, Kind.ERROR).quoting(message);
    }

    private List<Observation> evidenceFor(String name) {
        Observation waits = seen(APP, Kind.WAITS).pointingAt(TO_DB);
        Observation quoted = says(APP, "no such column").pointingAt(TO_DB);
        Observation deploy = seen(APP, Kind.CHANGED).quoting("puma was reloaded");
        Observation unresolved = seen(APP, Kind.UNRESOLVED).pointingAt(Entity.endpoint("h1", "db.example", 0));
        return switch (name) {
            case "outage" -> List.of(seen(Entity.host("h2"), Kind.LOST));
            case "own-trouble", "fits-symptom" -> List.of(says(APP, "KeyError"));
            case "waits-for" -> List.of(waits);
            case "cannot-connect" -> List.of(seen(APP, Kind.UNANSWERED).pointingAt(TO_DB));
            case "failed-calls" ->
                List.of(seen(APP, Kind.REJECTED)
                        .quoting("answers \"read-only\"")
                        .pointingAt(TO_DB));
            case "name-lookup" -> List.of(unresolved);
            case "quotes-callee" -> List.of(quoted);
            case "send-queue" -> List.of(seen(APP, Kind.BACKED_UP).pointingAt(Entity.endpoint("h1", "h2", 0)));
            case "crowding" ->
                List.of(
                        seen(DB, Kind.CONNECTED),
                        seen(Entity.instance("h1", "importer"), Kind.HOLDS).pointingAt(TO_DB));
            case "fails-together" -> List.of(says(APP, "query failed"), says(DB, "no such column"));
            case "depends-on" -> List.of(says(DB, "no such column"));
            case "changed" -> List.of(deploy);
            case "stops-calling" -> List.of(seen(APP, Kind.CALLS_STOPPED).pointingAt(TO_DB), seen(DB, Kind.STARTED));
            case "platform-state" -> List.of(seen(API, Kind.UNREADY).quoting("shop/api fails its check"));
            case "bad-link" ->
                List.of(waits, seen(Entity.link("h1", "h2"), Kind.DEGRADED).quoting("9% loss"));
            case "more-requests" -> List.of(waits, seen(SITE, Kind.SURGE));
            case "noisy-neighbour" -> {
                facts.add(Entity.instance("h2", "gzip"), Edge.Kind.RUNS_ON, Entity.host("h2"), NOW);
                yield List.of(waits, seen(Entity.instance("h2", "gzip"), Kind.HOGS));
            }
            case "name-server" -> List.of(unresolved, seen(DNS, Kind.STOPPED));
            case "warning" -> List.of(seen(APP, Kind.DOUBTFUL).quoting("index.html is missing"));
            case "changed-caller" -> List.of(quoted, deploy);
            case "ended-alongside" -> List.of(seen(DNS, Kind.STOPPED));
            case "unnamed-callee" ->
                List.of(says(APP, "EOF"), seen(APP, Kind.CALL_FAILS).quoting("EOF"));
            case "background-wait" -> List.of(waits.measuring(1, 0));
            case "not-sampled" -> List.of(seen(APP, Kind.WAITS).pointingAt(TO_API));
            case "shared-server" -> {
                facts.add(WEB, Edge.Kind.INSTANCE_OF, Entity.service("blog"), NOW);
                facts.add(WEB, Edge.Kind.CALLS, TO_API, NOW);
                yield List.of(Observation.of(APP, Kind.ERROR, ONSET + 40_000, NOW)
                        .measuring(50, 0)
                        .quoting("KeyError"));
            }
            case "traced-requests" -> List.of(says(APP, "KeyError"), seen(APP, Kind.TRACED));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private void describeSite() {
        for (String host : List.of("h1", "h2", "h3")) {
            facts.add(Entity.endpoint("", host, 0), Edge.Kind.RESOLVES_TO, Entity.host(host), NOW);
        }
        Map.of(APP, 3000, DB, 5432, API, 8080, DNS, 53)
                .forEach((server, port) ->
                        facts.add(server, Edge.Kind.LISTENS_ON, Entity.endpoint(server.node(), "0.0.0.0", port), NOW));
        facts.add(WEB, Edge.Kind.INSTANCE_OF, SITE, NOW);
        facts.add(WEB, Edge.Kind.CALLS, TO_APP, NOW);
        facts.add(APP, Edge.Kind.CALLS, TO_DB, NOW);
        facts.add(APP, Edge.Kind.CALLS, TO_API, NOW);
        Stream.of("h1", "h2").forEach(host -> facts.add(seen(Entity.host(host), Kind.SAMPLED)));
        facts.add(seen(SITE, Kind.FAILING).quoting("GET / with status 500"));
    }

    private List<String> answers(String symptom) {
        Complaint complaint = new Complaint("symptom", SITE.service(), SITE, ONSET, symptom, 1, "");
        return LocatedCauses.explain(new Topology(facts), new Inquiry(ONSET, NOW), List.of(complaint), Explanation.NONE)
                .causes()
                .stream()
                .map(Cause::suspect)
                .map(KindsOfEvidenceTest::answer)
                .toList();
    }

    private static String answer(CauseSuspect suspect) {
        return String.join(" ", suspect.getSubject(), suspect.getMechanism(), suspect.getConfidence());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = CASES)
    void theEvidenceDecidesItsCase(String name, String symptom, String expected) {
        describeSite();
        evidenceFor(name).forEach(facts::add);

        assertThat(answers(symptom)).containsExactly(expected);
    }
}
