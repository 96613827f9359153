package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import com.google.protobuf.util.Timestamps;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Complaint;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Locus;
import io.gossamer.diagnosis.source.ChangeSource;
import io.gossamer.diagnosis.source.ExporterSource;
import io.gossamer.diagnosis.source.LinkAlertSource;
import io.gossamer.diagnosis.source.LogSource;
import io.gossamer.diagnosis.source.RequestSource;
import io.gossamer.diagnosis.source.SocketSource;
import io.gossamer.diagnosis.source.TargetSource;
import io.gossamer.logs.format.LogParser;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Change;
import io.gossamer.proto.SocketSample;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TopologyRequest;
import io.gossamer.services.requests.LoggedRequest;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.time.Clock;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Product;
import io.gossamer.topology.ServiceId;
import io.gossamer.topology.Source;
import io.gossamer.topology.Topology;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From socket samples, log lines and series to a cause, for the faults that the lab's recordings do not hold. */
class SiteFaultsTest {
    private static final long ONSET = 1_000_000_000;
    private static final String HEALTHY = """
            instances { name: 'nginx' listeners { address: '0.0.0.0' port: 80 } }
            instances { name: 'cart' listeners { address: '127.0.0.1' port: 8000 } }
            instances { name: 'MariaDB' started_millis: 1 listeners { address: '0.0.0.0' port: 3306 } }
            instances { name: 'Redis' listeners { address: '0.0.0.0' port: 6379 } }
            flows { callers: 'nginx' address: '127.0.0.1' port: 8000 }
            flows { callers: 'cart' address: '127.0.0.1' port: 3306 open: 5 }
            flows { callers: 'cart' address: '127.0.0.1' port: 6379 open: 3 waiting: 3 }
            """;
    private static final String CART_HANGS =
            HEALTHY + "flows { callers: 'nginx' address: '127.0.0.1' port: 8000 waiting: 20 }";

    private static final String WITH_SCANNER = HEALTHY + """
            instances { name: 'clamd' listeners { address: '127.0.0.1' port: 3310 } }
            flows { callers: 'cart' address: '127.0.0.1' port: 3310 }
            """;
    private static final String MANAGER = """
            instances { name: 'orchestrator' listeners { address: '0.0.0.0' port: 3000 } }
            """;

    private long now;
    private final Clock clock = new Clock() {
        @Override
        public long monotonicNanos() {
            return wallNanos();
        }

        @Override
        public long wallNanos() {
            return now * 1_000_000;
        }
    };
    private final LocalSources sources = new LocalSources("n1", clock, LogParser::message);
    private String chronicLine = "";
    private String lineOfScanner = "";
    private String healthy = HEALTHY;
    private int statusInFault = 500;
    private Entity symptom = Entity.service("shop");
    private int requestsInFault = 10;
    private List<Cause> charged = List.of();

    /** Five healthy minutes, and then 20 s with these sockets and lines of cart's log. */
    private List<CauseSuspect> explain(String faulty, String line) throws Exception {
        return explain(() -> faulty, line);
    }

    private List<CauseSuspect> explain(Supplier<String> faulty, String line) throws Exception {
        SocketSource sockets = sources.sockets;
        LogSource logs = sources.logs;
        RequestSource requests = sources.requests;
        for (now = ONSET - 300_000; now < ONSET + 20_000; now += 2_000) {
            sockets.add(TextFormat.parse(
                    "at_millis: " + now + " " + (now < ONSET ? healthy : faulty.get()), SocketSample.class));
            logs.add(List.of(
                    error("cart", chronicLine),
                    error("cart", now < ONSET ? "" : line),
                    error("clamd", now < ONSET ? "" : lineOfScanner)));
            requests.add(Collections.nCopies(
                    now < ONSET ? 10 : requestsInFault,
                    new LoggedRequest(
                            "shop",
                            "nginx",
                            "GET /search",
                            now < ONSET ? 200 : statusInFault,
                            OptionalDouble.empty(),
                            "192.0.2.7",
                            "")));
        }
        Facts facts = new Facts();
        facts.addAll(
                sources.read(TopologyRequest.newBuilder()
                        .setOnsetAgeMillis(now - ONSET)
                        .build()),
                now);
        ServiceId shop = ServiceId.of("shop");
        if (!charged.isEmpty()) {
            facts.add(Observation.of(Entity.service(shop), Observation.Kind.TRACED, 0, now));
        }
        return LocatedCauses.explain(
                        new Topology(facts),
                        new Inquiry(ONSET, now),
                        List.of(new Complaint("symptom", shop, symptom, ONSET, "errors", 1, "")),
                        new Explanation(charged))
                .causes()
                .stream()
                .filter(Cause::isConfident)
                .map(Cause::suspect)
                .toList();
    }

    /** USER stands for a name that differs from line to line. */
    private LogEntry error(String program, String text) {
        String line = text.replace("USER", Long.toString(now, 26).replaceAll("\\d", "z"));
        return new LogEntry(
                Origin.of(program),
                LogRecord.newBuilder()
                        .setTimeUnixNano(clock.wallNanos())
                        .setSeverityText(line.startsWith("INFO ") ? "info" : "error")
                        .setBody(AnyValue.newBuilder().setStringValue(line))
                        .build());
    }

    private void assertCause(String faulty, String line, String description) throws Exception {
        assertThat(explain(faulty, line)).map(CauseSuspect::getDescription).containsExactly(description);
    }

    private static Cause charge(String subject, Entity entity, Locus.Nature nature) {
        CauseSuspect suspect = CauseSuspect.newBuilder()
                .setKind(Cause.DEPENDENCY)
                .setIdentity(subject)
                .setSubject(subject)
                .setDescription(subject)
                .setConfidence(Cause.HIGH)
                .addCallers("shop")
                .build();
        return new Cause(
                suspect,
                ServiceId.of("shop"),
                Map.of("symptom", 0.5),
                true,
                true,
                0,
                Set.of(),
                false,
                new Locus(entity, nature, List.of()));
    }

    @Test
    void chronicErrorsAndLongPollsAreNoCause() throws Exception {
        chronicLine = "Failed to send the newsletter";
        assertThat(explain(HEALTHY, "")).isEmpty();
    }

    @Test
    void aServerThatWaitsForNobodyIsTheCause() throws Exception {
        assertCause(CART_HANGS, "", "cart on n1 does not answer in time");
    }

    @Test
    void aServerThatIsMerelyAskedMoreIsNot() throws Exception {
        requestsInFault = 60;
        CauseSuspect cause = explain(CART_HANGS, "").getFirst();
        assertThat(cause.getDescription()).isEqualTo("too much load on nginx on n1");
        assertThat(cause.getEvidence(0).getText()).endsWith("at shop, mostly for GET /search from 192.0.2.7.");
    }

    @Test
    void aThirdPartyOutweighsTheErrorsOfItsVictim() throws Exception {
        assertCause(
                CART_HANGS + "flows { callers: 'cart' address: '192.0.2.1' port: 443 unanswered: 4 }",
                "Worker failed",
                "192.0.2.1:443 takes no connections");
    }

    @Test
    void aServerThatMovedIsNoFirewall() throws Exception {
        assertCause(
                HEALTHY.replace("port: 3306 }", "port: 3307 }"),
                "MySQL: Connection refused",
                "MariaDB on n1 no longer listens on 0.0.0.0:3306");
    }

    @Test
    void aClientLibraryQuotesItsServerAndTheExporterConfirmsIt() throws Exception {
        Samples samples = new Samples();
        IntStream.range(-10, 2).forEach(step -> samples.add(ONSET + step * 15_000L, step < 0 ? 5 : 151));
        sources.add(new ExporterSource(
                "n1",
                (matchers, from, to, visitor) ->
                        visitor.accept(Labels.of("__name__", "mysql_threads_connected"), samples)));
        CauseSuspect cause = explain(HEALTHY, "mysqli: Too many connections").get(0);
        assertThat(cause.getDescription())
                .isEqualTo("MariaDB on n1 is at a limit: cart on n1 logs \"mysqli: Too many connections\"");
        assertThat(cause.getEvidenceList())
                .map(CauseSuspect.Evidence::getText)
                .contains("MariaDB on n1: mysql_threads_connected is 151, usually 5.");
    }

    @Test
    void aDeadCacheOutranksTheSlowQueryThatReplacesIt() throws Exception {
        charged = List.of(
                charge("query", Entity.product("", Product.MYSQL), Locus.Nature.SLOW),
                charge("cache", Entity.product("", Product.MEMCACHED), Locus.Nature.UNREACHED));
        assertCause(HEALTHY, "", "cache");
    }

    @Test
    void soDoesOneThatOnlyItsHostShowsToBeDead() throws Exception {
        charged = List.of(charge("query", Entity.product("", Product.MYSQL), Locus.Nature.SLOW));
        assertCause(HEALTHY.replaceFirst(".*Redis.*", ""), "", "Redis on n1 has stopped");
    }

    @Test
    void aLogGivesTheReasonThatSpansLack() throws Exception {
        charged = List.of(charge("HTTP 500", Entity.endpoint("n1", "127.0.0.1", 8000), Locus.Nature.FAILING));
        assertCause(HEALTHY, "The licence has expired", "cart on n1 is failing: \"The licence has expired\"");
    }

    @Test
    void aReasonFromSpansStands() throws Exception {
        charged = List.of(charge("version 2", Entity.service("shop"), Locus.Nature.EXPLAINED));
        assertCause(CART_HANGS, "Worker failed", "version 2");
    }

    @Test
    void aProgramThatTakesTheProcessorsIsGuiltyOfItsNeighboursDelay() throws Exception {
        assertCause(
                CART_HANGS + "cores: 4 instances { name: 'xz' cpu_cores: 3.6 }",
                "",
                "xz on n1 takes its host's processors");
    }

    @Test
    void oneThatLeavesProcessorsFreeIsNot() throws Exception {
        assertThat(explain(CART_HANGS + "cores: 16 instances { name: 'xz' cpu_cores: 3.6 }", ""))
                .map(CauseSuspect::getSubject)
                .containsExactly("cart on n1");
    }

    @Test
    void aSilentNameServerNeedsNoLog() throws Exception {
        assertCause(
                CART_HANGS + "flows { callers: 'cart' address: '192.0.2.53' port: 53 lookups: 4 }",
                "",
                "name lookups fail at 192.0.2.53:53");
    }

    @Test
    void aStoppedNameServerIsWhyANameDoesNotResolve() throws Exception {
        healthy += "instances { name: 'Unbound' listeners { address: '0.0.0.0' port: 53 } }";
        assertCause(HEALTHY, "getaddrinfo for db failed", "Unbound on n1 has stopped");
    }

    @Test
    void failuresThatOutlastARestartAreItsDoing() throws Exception {
        assertCause(
                HEALTHY.replace("name: 'cart'", "name: 'cart' started_millis: " + ONSET),
                "",
                "a change of cart on n1; cart on n1 started");
    }

    @Test
    void aWarningIsNoCause() throws Exception {
        assertThat(explain(HEALTHY, "Primary script unknown")).isEmpty();
    }

    @Test
    void aLossyLinkIsGuiltyOfTheWaitsAcrossIt() throws Exception {
        AlertRecord loss = TextFormat.parse(
                "rule: 'link_loss' summary: '20% loss' labels { key: 'from' value: 'n2' } labels { key: 'to' value: 'n1' } pending_at { wall_unix_millis: "
                        + ONSET + " }",
                AlertRecord.class);
        sources.add(new LinkAlertSource(List.of(loss)));
        sources.<Source>add((inquiry, facts) -> List.of("192.0.2.2", "n2")
                .forEach(name ->
                        facts.add(Entity.endpoint("", name, 0), Edge.Kind.RESOLVES_TO, Entity.host("n2"), now)));
        assertCause(
                CART_HANGS + "flows { callers: 'cart' address: '192.0.2.2' port: 5432 waiting: 5 }",
                "",
                "the link n1 ↔ n2 loses or delays packets");
    }

    @ParameterizedTest
    @CsvSource({
        "timed out connecting, 0, blocked",
        "timed out waiting for a response, 40, no_answer",
        "timed out waiting for a response, 0, ''",
        "certificate has expired, 0, certificate"
    })
    void thePhaseOfAFailedProbeTellsHowItsServerFails(String error, int queued, String mechanism) throws Exception {
        symptom = Entity.target("home");
        statusInFault = 200;
        sources.add(new TargetSource(
                TargetRecord.newBuilder()
                        .setName("home")
                        .setUrl("http://localhost/")
                        .build(),
                Map.of("n1", error),
                true));
        assertThat(explain(HEALTHY.replace("port: 80 }", "port: 80 queued: " + queued + " }"), "").stream()
                        .map(CauseSuspect::getMechanism)
                        .findFirst()
                        .orElse(""))
                .isEqualTo(mechanism);
    }

    @Test
    void aProxysOwnChangeOutweighsAnUnclaimedOneBehindIt() throws Exception {
        sources.<Source>add((inquiry, facts) -> List.of("nginx", "backup")
                .forEach(name ->
                        facts.add(Observation.of(Entity.instance("n1", name), Observation.Kind.CHANGED, ONSET, ONSET)
                                .quoting(name + ".conf changed"))));
        assertCause(HEALTHY, "", "a change of nginx on n1; nginx.conf changed");
    }

    @Test
    void aProcessThatServedWellAfterItsStartIsNotBlamedForIt() throws Exception {
        assertThat(explain(HEALTHY.replace("name: 'cart'", "name: 'cart' started_millis: " + (ONSET - 40_000)), ""))
                .isEmpty();
    }

    @Test
    void aConnectionThatEndsDoesNotConvictItsCaller() throws Exception {
        assertThat(explain(HEALTHY, "GetToken: EOF")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Lost connection to clamd", "localhost:3310 closed the connection"})
    void aFailedCallNamesAServerThatNoCatalogueKnows(String line) throws Exception {
        healthy = WITH_SCANNER;
        assertCause(WITH_SCANNER, line, "clamd on n1 is failing: cart on n1 logs \"" + line + '"');
    }

    @Test
    void anErrorOfItsOwnMayContainTheNameOfAServer() throws Exception {
        healthy = WITH_SCANNER;
        assertCause(WITH_SCANNER, "No setting for clamd", "cart on n1 is failing: \"No setting for clamd\"");
    }

    @ParameterizedTest
    @CsvSource({"'', cart on n1", "flows { address: '192.0.2.9' port: 4431 }, 192.0.2.9:4431"})
    void anAddressInAnErrorIsAServersOnlyIfItIsCalled(String calls, String culprit) throws Exception {
        assertThat(explain(HEALTHY + calls, "Order of 192.0.2.9:4431 was not saved"))
                .map(CauseSuspect::getSubject)
                .containsExactly(culprit);
    }

    @Test
    void aCalleeThatBeginsToComplainTooIsTheCause() throws Exception {
        healthy = WITH_SCANNER;
        lineOfScanner = "Signatures are corrupt";
        assertCause(WITH_SCANNER, "Upload failed", "clamd on n1 is failing: \"Signatures are corrupt\"");
    }

    @Test
    void aServerThatEndsBesideThePathExplainsCallsThatFailWithoutAReason() throws Exception {
        healthy += MANAGER;
        assertCause(HEALTHY, "GetToken: EOF", "orchestrator on n1 has stopped");
    }

    @Test
    void itDoesNotExplainAnErrorThatGivesItsReason() throws Exception {
        healthy += MANAGER;
        assertCause(HEALTHY, "The licence has expired", "cart on n1 is failing: \"The licence has expired\"");
    }

    @Test
    void aServerMayWaitForAClientThatHasEnded() throws Exception {
        healthy += MANAGER + "flows { callers: 'orchestrator' address: '127.0.0.1' port: 3306 open: 1 }";
        assertCause(
                CART_HANGS + "flows { callers: 'cart' address: '127.0.0.1' port: 3306 waiting: 5 }",
                "",
                "orchestrator on n1 has stopped");
    }

    @Test
    void aServerDoesNotWaitForAJobThatHasFinished() throws Exception {
        healthy += """
                instances { name: 'importer' started_millis: 1 }
                flows { callers: 'importer' address: '127.0.0.1' port: 3306 open: 1 }
                """;
        assertThat(explain(CART_HANGS + "flows { callers: 'cart' address: '127.0.0.1' port: 3306 waiting: 5 }", ""))
                .map(CauseSuspect::getSubject)
                .containsExactly("MariaDB on n1");
    }

    @Test
    void oneWaitOnASideBranchDoesNotExplainMany() throws Exception {
        healthy = WITH_SCANNER;
        assertCause(WITH_SCANNER + """
                        flows { callers: 'nginx' address: '127.0.0.1' port: 8000 waiting: 20 }
                        flows { callers: 'clamd' address: '127.0.0.1' port: 3306 waiting: 1 }
                        """, "", "cart on n1 does not answer in time");
    }

    @Test
    void aQueueThatWasFullUntilJustNowIsNoBlockedPath() throws Exception {
        String unanswered = HEALTHY + "flows { callers: 'nginx' address: '127.0.0.1' port: 8000 unanswered: 20 }";
        String full = unanswered.replace("port: 8000 } }", "port: 8000 backlog: 5 queued: 6 } }");

        assertThat(explain(() -> now < ONSET + 16_000 ? full : unanswered, ""))
                .map(CauseSuspect::getDescription)
                .singleElement()
                .asString()
                .startsWith("cart on n1 ");
    }

    @Test
    void aSilentServerNamesWhoHoldsItsConnections() throws Exception {
        assertThat(explain(
                        CART_HANGS.replace("port: 8000 } }", "port: 8000 open: 60 } }")
                                + "instances { name: 'export' } flows { callers: 'export' address: '127.0.0.1' port: 8000 open: 40 }",
                        ""))
                .map(CauseSuspect::getDescription)
                .singleElement()
                .asString()
                .endsWith("; export on n1 holds 40 of its connections");
    }

    @Test
    void connectionsThatTwoProgramsMayHoldAreNotGivenToOne() throws Exception {
        assertThat(explain(
                        CART_HANGS.replace("port: 8000 } }", "port: 8000 open: 60 } }")
                                + "instances { name: 'export' } instances { name: 'billing' }"
                                + " flows { callers: ['export', 'billing'] address: '127.0.0.1' port: 8000 open: 40 }",
                        ""))
                .map(CauseSuspect::getDescription)
                .singleElement()
                .asString()
                .endsWith("; billing or export on n1 holds 40 of its connections");
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "USER has no such account, 0"})
    void linesThatDifferByANameCountTogetherUnlessSuchLinesAreUsual(String chronic, int causes) throws Exception {
        chronicLine = chronic;
        assertThat(explain(HEALTHY, "USER has no such account")).hasSize(causes);
    }

    @Test
    void aDeletedLineIsNoLongerQuoted() throws Exception {
        assertCause(HEALTHY, "Bad card 4111", "cart on n1 is failing: \"Bad card 4111\"");
        sources.logs.forget((origin, nanos) -> nanos >= ONSET * 1_000_000);
        assertThat(sources.read(TopologyRequest.newBuilder()
                                .setOnsetAgeMillis(now - ONSET)
                                .build())
                        .toString())
                .contains("[deleted]")
                .doesNotContain("Bad card");
    }

    @Test
    void aCrashLoopThatNoSampleCatchesShowsInTheLog() throws Exception {
        assertThat(explain(HEALTHY.replaceAll(".*'cart'.*", ""), "ImportError: no module named qrbill"))
                .singleElement()
                .returns("cart on n1 has stopped", CauseSuspect::getDescription)
                .satisfies(cause -> assertThat(cause.getEvidence(1).getText()).contains("no module named qrbill"));
    }

    @Test
    void aTracebackCountsEvenIfItHasJoinedARoutineLine() throws Exception {
        assertCause(
                HEALTHY,
                "INFO starting\nTraceback (most recent call last):\n  File \"cart.py\", line 3\nKeyError: 'width'",
                "cart on n1 is failing: \"KeyError: 'width'\"");
    }

    @Test
    void aCrashLoopIsToldFromAStop() throws Exception {
        Supplier<String> looping = () -> (now - ONSET) % 8_000 == 4_000
                ? HEALTHY.replace("'Redis'", "'Redis' started_millis: " + now)
                : HEALTHY.replaceFirst(".*Redis.*", "");

        assertThat(explain(looping, ""))
                .map(CauseSuspect::getDescription)
                .containsExactly("Redis on n1 ends soon after each start");
    }

    @Test
    void oneWaitingConnectionDoesNotExplainQuickFailures() throws Exception {
        assertThat(explain(HEALTHY + "flows { callers: 'cart' address: '127.0.0.1' port: 3306 waiting: 1 }", ""))
                .isEmpty();
    }

    @Test
    void theWaitsOfAProgramThatNobodyWaitsForAreNoCause() throws Exception {
        healthy = WITH_SCANNER;
        assertThat(explain(WITH_SCANNER + "flows { callers: 'clamd' address: '192.0.2.1' port: 443 waiting: 3 }", ""))
                .isEmpty();
    }

    @Test
    void aChangedNameServerIsWhyANameDoesNotResolve() throws Exception {
        healthy = HEALTHY + "instances { name: 'unbound' listeners { address: '0.0.0.0' port: 53 } }";
        addChange(Change.newBuilder().setKind("config").setProgram("unbound").setSummary("unbound.conf changed"));
        assertCause(
                healthy,
                "dial tcp: lookup db.test: no such host",
                "name lookups fail at unbound on n1: cart on n1 logs \"dial tcp: lookup db.test: no such host\"; unbound.conf changed");
    }

    @ParameterizedTest
    @CsvSource({
        "'', a change of cart on n1; cart replaced its workers",
        "MySQL error: Unknown column, cart on n1 is failing: \"MySQL error: Unknown column\"; cart replaced"
    })
    void newWorkersCountAsARelease(String line, String expected) throws Exception {
        addChange(Change.newBuilder()
                .setKind("restart")
                .setProgram("cart")
                .setSummary("cart replaced its workers")
                .putLabels("workers", "4"));
        assertThat(explain(HEALTHY, line))
                .map(CauseSuspect::getDescription)
                .singleElement()
                .asString()
                .contains(expected);
    }

    private void addChange(Change.Builder change) {
        sources.add(new ChangeSource(List.of(
                change.setHost("n1").setAt(Timestamps.fromMillis(ONSET - 8_000)).build())));
    }
}
