package io.gossamer.services;

import static io.gossamer.proto.CallFailures.Kind.ABANDONED;
import static io.gossamer.proto.CallFailures.Kind.DROPPED;
import static io.gossamer.proto.CallFailures.Kind.ERROR;
import static io.gossamer.proto.CallFailures.Kind.HANDSHAKE;
import static io.gossamer.proto.CallFailures.Kind.REFUSED;
import static io.gossamer.proto.CallFailures.Kind.REJECTED;
import static io.gossamer.proto.CallFailures.Kind.UNREACHABLE;
import static io.gossamer.services.CalledSystem.HOST;
import static io.gossamer.services.CalledSystem.OUTSIDE;
import static io.gossamer.services.CalledSystem.SHARED_USER;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigException;
import io.gossamer.proto.SocketSample;
import io.gossamer.topology.ServiceId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each case runs on several seeds, after three healthy minutes. {@code -Dseeds} asks for more. */
@Tag("slow")
class CallSymptomsTest {
    private static final int SEEDS = Integer.getInteger("seeds", 3);
    private static final Consumer<CalledSystem> QUERIES =
            system -> system.pair("worker", "db").calls(20, 2).open(4, 0);
    private static final Consumer<CalledSystem> PRODUCER =
            system -> system.pair("api", "broker").calls(10, 1).open(1, 0);
    private static final Consumer<CalledSystem> QUEUE = PRODUCER.andThen(
            system -> system.pair("worker", "broker").calls(10, 90).open(1, 1).waits(1, 0.05));
    private static final Consumer<CalledSystem> VISITORS = system ->
            system.pair(OUTSIDE, "nginx").protocol("tls").calls(15, 30).closes(4, 300, 4, false);

    private static final Consumer<CalledSystem> POPS = redis("worker", "BRPOP", 3)
            .andThen(redis("worker", "SET", 3))
            .andThen(system -> system.pair("worker", "redis").open(1, 1));

    private static Consumer<CalledSystem> redis(String caller, String command, double rate) {
        return system -> system.pair(caller, "redis").protocol("redis").calls(command, rate, 0.2);
    }

    private static CalledSystem after(int seed, Consumer<CalledSystem> healthy) throws ConfigException {
        CalledSystem system = new CalledSystem(seed, Map.of()).run(180, healthy);
        assertThat(system.summaries()).as("while healthy, seed %d", seed).isEmpty();
        return system;
    }

    /** The trouble raises one symptom in time, which is over two minutes after the repair, and returns with a relapse. */
    private static void raises(
            Consumer<CalledSystem> healthy,
            Consumer<CalledSystem> broken,
            int withinSeconds,
            boolean critical,
            String summary)
            throws ConfigException {
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, healthy).run(withinSeconds, broken);
            assertThat(system.summaries())
                    .as("seed %d", seed)
                    .singleElement()
                    .asString()
                    .matches(summary);
            assertThat(system.ripe())
                    .as("seed %d", seed)
                    .singleElement()
                    .satisfies(symptom -> assertThat(Impact.loss(symptom) >= 0.5)
                            .as("whether %s is critical", symptom)
                            .isEqualTo(critical));
            assertThat(system.run(120, healthy).monitor.symptoms()).isEmpty();
            assertThat(system.raised.values())
                    .as("what lets the alert resolve")
                    .allMatch(symptom ->
                            system.monitor.assessment(symptom.rule(), symptom.key()) instanceof Assessment.Healthy);
            assertThat(system.summaries()).as("after the repair, seed %d", seed).hasSize(1);
            for (int firstSeconds : List.of(withinSeconds, 200)) {
                CalledSystem relapse =
                        after(seed, healthy).run(firstSeconds, broken).run(120, healthy);
                relapse.raised.clear();
                assertThat(relapse.run(withinSeconds + 10, broken).summaries())
                        .as("a relapse after an outage of %d s, seed %d", firstSeconds, seed)
                        .isNotEmpty();
            }
        }
    }

    @Test
    void anOutageEndsWhenItsCallerWorksWithAnotherServerButNotWhenItFallsSilent() throws ConfigException {
        for (boolean moves : List.of(true, false)) {
            CalledSystem system = after(0, QUERIES)
                    .run(60, broken -> broken.pair("worker", "db").open(4, 4).waits(4, 30));
            assertThat(system.raised).isNotEmpty();
            system.run(100, moved -> {
                if (moves) {
                    moved.pair("worker", "standby").calls(20, 2).open(4, 0);
                }
            });
            assertThat(system.raised.values())
                    .map(symptom ->
                            system.monitor.assessment(symptom.rule(), symptom.key()) instanceof Assessment.Abandoned)
                    .containsOnly(moves);
        }
    }

    private static void isQuiet(Consumer<CalledSystem> healthy, int seconds, Consumer<CalledSystem> event)
            throws ConfigException {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertThat(after(seed, healthy).run(seconds, event).run(90, healthy).summaries())
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void refusedConnectsPage() throws Exception {
        raises(
                QUERIES,
                system -> system.pair("worker", "db").fails(REFUSED, 1),
                30,
                true,
                "\\d+% of calls from worker to db fail: it refuses the connections of worker");
    }

    @Test
    void aQuietClientThatIsHeldUpPagesWithFewFailures() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(
                            seed,
                            healthy ->
                                    healthy.pair("worker", "db").calls(0.75, 2).open(1, 0))
                    .run(30, blocked -> blocked.pair("worker", "db").fails(UNREACHABLE, 0.15));
            assertThat(system.ripe()).as("seed %d", seed).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "30, 1", "240, 1", "240, 2"})
    void aStrayErrorAfterAJobHasEndedDoesNotPage(int pauseSeconds, int errors) throws Exception {
        CalledSystem system = after(0, QUERIES).run(pauseSeconds, idle -> {});
        for (int error = 0; error < errors; error++) {
            system.run(2, each -> each.pair("worker", "db").failsOnce(ERROR, "57014", "statement timeout"))
                    .run(10, idle -> {});
        }

        assertThat(system.run(60, idle -> {}).summaries()).isEmpty();
    }

    @Test
    void callsToOneDeadReplicaAreNotGivenAsThoseToAll() throws Exception {
        Consumer<CalledSystem> others = system -> system.pair("api", "db@h2").calls(20, 2);
        raises(
                QUERIES.andThen(others),
                others.andThen(system -> system.pair("worker", "db").fails(REFUSED, 1)),
                30,
                true,
                "\\d+% of calls from worker to db on h1 fail: .*");
    }

    @Test
    void aSlowJobIsNotComparedWithTheQuickJobsOfItsUser() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = afterQuickJobs(seed);
            system.run(
                    200,
                    QUERIES.andThen(each -> each.pair(SHARED_USER, "db")
                            .calls(0.5, 5_000)
                            .open(1, 0)
                            .waits(1, 2)));
            assertThat(system.run(90, QUERIES).summaries()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void aJobThatBecomesSlowWhileItRunsIsNoticed() throws Exception {
        CalledSystem system = afterQuickJobs(1)
                .run(180, QUERIES.andThen(each -> each.pair(SHARED_USER, "db").calls(5, 2)))
                .run(90, QUERIES.andThen(each -> each.pair(SHARED_USER, "db").calls(3, 3_000)));
        assertThat(system.summaries()).singleElement().asString().contains("from user shop on h1 to db are slow");
    }

    @Test
    void moreLongPollsAreNoSlownessUnlessTheyDisplaceQuickCalls() throws Exception {
        Consumer<CalledSystem> polls = system -> system.pair(OUTSIDE, "nginx").calls(0.4, 25_000);
        isQuiet(
                VISITORS.andThen(polls),
                240,
                VISITORS.andThen(system -> system.pair(OUTSIDE, "nginx").calls(8, 25_000)));
        raises(
                VISITORS.andThen(polls),
                polls.andThen(
                        system -> system.pair(OUTSIDE, "nginx").calls(5, 30).calls(10, 25_000)),
                60,
                true,
                "\\d+% of calls from outside clients to nginx are slow.*");
    }

    private static CalledSystem afterQuickJobs(int seed) throws ConfigException {
        CalledSystem system = after(seed, QUERIES);
        for (int job = 0; job < 3; job++) {
            system.run(80, QUERIES.andThen(each -> each.pair(SHARED_USER, "db").calls(5, 2)))
                    .run(400, QUERIES);
        }
        return system;
    }

    @Test
    void refusalsWithoutAKnownOwnerPageIfAKnownCallerLosesItsCalls() throws Exception {
        raises(QUERIES, system -> system.pair(HOST, "db").fails(REFUSED, 1), 40, true, ".*programs on h1 to db fail.*");
        CalledSystem system =
                after(1, QUERIES).run(60, each -> each.pair(HOST, "db").fails(REFUSED, 3));
        assertThat(system.run(20, QUERIES).ripe()).as("soon after the repair").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 110, 300})
    void aSecondOutagePagesIfItsFailuresLoseTheirCallersName(int pauseSeconds) throws Exception {
        Consumer<CalledSystem> named =
                system -> system.pair("worker", "db").fails(ERROR, "53300", "too many clients", "", 4);
        Consumer<CalledSystem> unnamed =
                system -> system.pair(HOST, "db").fails(ERROR, "53300", "too many clients", "", 4);
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system =
                    after(seed, QUERIES).run(120, named.andThen(unnamed)).run(pauseSeconds, QUERIES);
            assertThat(system.ripe()).as("seed %d", seed).isEmpty();

            assertThat(system.run(4, named).run(36, unnamed).ripe())
                    .as("seed %d", seed)
                    .singleElement()
                    .matches(symptom -> Impact.loss(symptom) >= 0.5);
        }
    }

    @Test
    void theFailuresOfAQuietCallerWhoseCallsPiledUpEndWithTheRepair() throws Exception {
        Consumer<CalledSystem> healthy =
                QUERIES.andThen(system -> system.pair("scraper", "db").calls(0.5, 1));
        Consumer<CalledSystem> piles = system -> system.pair("scraper", "db").waits(25, system.seconds / 2.0 + 1);
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, healthy)
                    .run(54, QUERIES.andThen(piles))
                    .run(
                            52,
                            QUERIES.andThen(piles)
                                    .andThen(each -> each.pair("scraper", "db")
                                            .fails(ERROR, "53300", "too many clients", "", 0.5)));
            assertThat(system.ripe()).as("seed %d", seed).isNotEmpty();

            assertThat(system.run(90, healthy).monitor.symptoms())
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void failuresPageIfTheyPassToTheCallersUserBecauseThatHasASecondProgram() throws Exception {
        raises(
                QUERIES,
                system -> system.pair(system.seconds <= 4 ? "worker" : SHARED_USER, "db")
                        .fails(ERROR, "53300", "too many clients", "", 4),
                40,
                true,
                ".* to db fail.*too many clients.*");
    }

    @Test
    void failuresPageIfTheyPassToANewProgramAndThenToItsUser() throws Exception {
        Consumer<CalledSystem> broken = system -> system.pair(
                        system.seconds <= 8 ? "worker" : system.seconds <= 48 ? "report" : SHARED_USER, "db")
                .fails(ERROR, "53300", "too many clients", "", 8);
        raises(QUERIES, broken, 40, true, ".* to db fail.*too many clients.*");
        for (int seed = 0; seed < SEEDS; seed++) {
            assertThat(after(seed, QUERIES).run(300, broken).ripe())
                    .as("seed %d", seed)
                    .isNotEmpty();
        }
    }

    @Test
    void aRouteThatHasJustFailedIsNotAveragedWithItsHealthyTime() throws Exception {
        Consumer<CalledSystem> home =
                system -> system.pair(OUTSIDE, "shop").protocol("http").calls("GET /", 20, 20);
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(
                            seed,
                            home.andThen(each -> each.pair(OUTSIDE, "shop").calls("GET /pay", 5, 20)))
                    .run(18, home.andThen(each -> each.pair(OUTSIDE, "shop").fails(ERROR, "503", "", "GET /pay", 5)));
            assertThat(system.monitor.symptoms())
                    .as("seed %d", seed)
                    .singleElement()
                    .extracting(Symptom::summary)
                    .asString()
                    .matches("(9\\d|100)% of GET /pay calls .*");
        }
    }

    @Test
    void aRouteIsNamedOnlyIfTheOthersWork() throws Exception {
        Consumer<CalledSystem> cart =
                system -> system.pair(OUTSIDE, "shop").protocol("http").calls("GET /cart", 3, 20);
        Consumer<CalledSystem> healthy =
                cart.andThen(system -> system.pair(OUTSIDE, "shop").calls("GET /", 4, 20));
        Consumer<CalledSystem> homeFails =
                system -> system.pair(OUTSIDE, "shop").protocol("http").fails(ERROR, "503", "", "GET /", 4);

        raises(healthy, cart.andThen(homeFails), 40, true, ".* with status 503 for GET /");
        raises(
                healthy,
                homeFails.andThen(system -> system.pair(OUTSIDE, "shop").fails(ERROR, "503", "", "GET /cart", 3)),
                40,
                true,
                ".* with status 503");
    }

    @Test
    void aHangThatBeginsWithAFewFailuresPages() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, QUERIES)
                    .run(4, each -> each.pair("worker", "db").fails(ERROR, "57014", "canceled", "", 5))
                    .run(40, each -> each.pair("worker", "db").waits(4, each.seconds));
            assertThat(system.summaries()).as("seed %d", seed).anyMatch(text -> text.contains("get no answer"));
        }
    }

    @Test
    void aJobThatTakesAllConnectionsIsNotTheVictimOfItsOwnRetries() throws Exception {
        isQuiet(
                QUERIES,
                300,
                QUERIES.andThen(system -> system.pair("export", "db")
                        .calls(system.seconds <= 2 ? 20 : 0, 1)
                        .open(40, 0)
                        .fails(ERROR, "53300", "too many clients", "", 5)));
    }

    @Test
    void callsThatAllTimeOutAreNotCalledSlow() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, QUERIES)
                    .run(60, each -> each.pair("worker", "db").timesOut(each.seconds <= 12 ? 0 : 1, 2_000));
            assertThat(system.summaries()).as("seed %d", seed).isNotEmpty().noneMatch(text -> text.contains("slow"));
        }
    }

    @Test
    void aStoreThatRejectsOnlyWritesPages() throws Exception {
        Consumer<CalledSystem> reads =
                system -> system.pair("worker", "db").protocol("postgresql").calls("SELECT", 200, 1);
        raises(
                reads.andThen(system -> system.pair("worker", "db").calls("INSERT", 3, 2)),
                reads.andThen(
                        system -> system.pair("worker", "db").fails(REJECTED, "42501", "permission denied", "", 3)),
                70,
                true,
                "\\d+% of INSERT calls from worker to db are lost: it answers worker with \"permission denied\"");
    }

    @Test
    void aHangPagesBeforeAnyClientGivesUp() throws Exception {
        raises(
                QUERIES,
                system -> system.pair("worker", "db").open(4, 0).waits(4, system.seconds),
                40,
                true,
                "calls from worker to db get no answer, also after .*");
        raises(
                QUERIES,
                system -> system.pair("worker", "db").open(1, 0).waits(1, system.seconds),
                70,
                true,
                "calls from worker to db get no answer, also after .*");
    }

    @Test
    void aHangOfSomeCallsIsNotGivenAsOneOfAll() throws Exception {
        raises(
                QUERIES,
                system -> system.pair("worker", "db").calls(8, 2).waits(20, system.seconds),
                60,
                true,
                "some calls from worker to db get no answer.*");
    }

    @Test
    void callsThatEndWithAnErrorAfterTheirWaitAreNotSaidToGetNoAnswerAtAll() throws Exception {
        CalledSystem system = after(1, QUERIES)
                .run(60, each -> each.pair("worker", "db").waits(20, 10).fails(ERROR, "502", "", "", 2));

        assertThat(system.summaries())
                .filteredOn(summary -> summary.contains("no answer"))
                .singleElement()
                .asString()
                .startsWith("calls from worker to db fail or get no answer");
    }

    @Test
    void callsThatFailSlowlyAreNotOnlyCalledSlow() throws Exception {
        CalledSystem system = after(0, QUERIES)
                .run(60, each -> each.pair("worker", "db").calls(5, 3_000).fails(ERROR, "504", "", "", 5));

        assertThat(system.summaries())
                .anyMatch(summary -> summary.contains("calls from worker to db fail or are slow"));
    }

    @Test
    void callersThatGiveUpAreTheSameTroubleAsTheHang() throws Exception {
        raises(
                QUERIES,
                system -> system.pair("worker", "db")
                        .waits(3, 1 + system.seconds % 10)
                        .fails(ABANDONED, 0.3),
                180,
                true,
                "calls from worker to db get no answer.*");
        raises(QUERIES, system -> system.pair("worker", "db").fails(ABANDONED, 10), 40, true, ".*get no answer");
    }

    @Test
    void aFewCallsThatTimeOutBesideManyThatWorkRaiseAnAlert() throws Exception {
        raises(
                QUERIES,
                QUERIES.andThen(system -> system.pair("worker", "db").timesOut(2, 3_000)),
                70,
                false,
                "\\d+% of calls from worker to db fail: it does not answer worker in time");
        isQuiet(
                QUERIES,
                180,
                QUERIES.andThen(system -> system.pair("worker", "db").timesOut(2, 2)));
    }

    @Test
    void oneOperationThatHangsBesideOthersPagesUnlessItIsALongPoll() throws Exception {
        Consumer<CalledSystem> reads =
                system -> system.pair("worker", "db").protocol("http2").calls("rpc A/Stat", 50, 1);
        Consumer<CalledSystem> both =
                reads.andThen(system -> system.pair("worker", "db").calls("rpc A/Store", 1, 5));
        Consumer<CalledSystem> waits =
                reads.andThen(system -> system.pair("worker", "db").waits("rpc A/Store", system.seconds));
        raises(
                both,
                waits,
                90,
                true,
                "\\d+% of rpc A/Store calls from worker to db are lost: it does not answer worker in time");

        isQuiet(both.andThen(system -> system.pair("worker", "db").waits("rpc A/Store", 0.5)), 180, waits);
        isQuiet(both, 180, both.andThen(system -> system.pair("worker", "db").waits("rpc A/Store", system.seconds)));
        isQuiet(both, 180, reads.andThen(system -> system.pair("worker", "db").waits("rpc A/Watch", system.seconds)));
    }

    @Test
    void aStuckOperationThatIsMuchOfTheTrafficIsNamedFromTheStart() throws Exception {
        Consumer<CalledSystem> reads =
                system -> system.pair("worker", "db").protocol("http").calls("GET /list", 2, 15);
        raises(
                reads.andThen(system -> system.pair("worker", "db").calls("GET /render", 0.8, 15)),
                reads.andThen(system -> system.pair("worker", "db").waits("GET /render", system.seconds)),
                90,
                true,
                ".*of GET /render calls from worker to db are lost.*");
    }

    @Test
    void aLongPollThatGoesQuietIsNoHangButTheCallOfABusyWorkerIs() throws Exception {
        Function<String, Consumer<CalledSystem>> busy = route -> system -> system.pair("worker", "db")
                .protocol("http")
                .calls(route, 1, 900)
                .waits(route, 0.5);
        Function<String, Consumer<CalledSystem>> quiet =
                route -> system -> system.pair("worker", "db").protocol("http").waits(route, system.seconds);

        isQuiet(busy.apply("GET /poll"), 180, quiet.apply("GET /poll"));
        raises(
                busy.apply("POST /render"),
                quiet.apply("POST /render"),
                90,
                true,
                "calls from worker to db get no answer.*");
    }

    @Test
    void aHangThatEndsIsNotGivenAsAShareOfSlowCalls() throws Exception {
        CalledSystem system = after(0, QUERIES)
                .run(60, each -> each.pair("worker", "db").waits(4, each.seconds))
                .run(2, QUERIES.andThen(each -> each.pair("worker", "db").calls(2, 60_000)));

        assertThat(system.monitor.symptoms())
                .singleElement()
                .extracting(Symptom::summary)
                .asString()
                .contains("get no answer");
    }

    @Test
    void aSiteIsSlowWithoutAnyLog() throws Exception {
        raises(
                VISITORS,
                system -> system.pair(OUTSIDE, "nginx").calls(15, 2_500),
                30,
                true,
                "\\d+% of calls from outside clients to nginx are slow: they take [123].\\d s, usually \\d+ ms");
    }

    @Test
    void aSiteIsSlowWhoseLogHasNoDurations() throws Exception {
        Consumer<CalledSystem> log = system -> system.logs("nginx", "nginx", 15, 200);
        raises(
                VISITORS.andThen(log),
                log.andThen(system -> system.pair(OUTSIDE, "nginx").calls(15, 2_500)),
                30,
                true,
                ".*to nginx are slow.*");
    }

    @Test
    void failedHandshakesOfOutsideClientsPage() throws Exception {
        raises(
                VISITORS,
                system -> system.pair(OUTSIDE, "nginx").fails(HANDSHAKE, "45", "certificate expired", "", 4),
                30,
                true,
                ".*fail: it completes no TLS handshake with outside clients \\(certificate expired\\)");
    }

    @Test
    void aSlowProviderBehindSessionTicketsWarns() throws Exception {
        raises(
                system -> system.pair("worker", "pay.example.org")
                        .protocol("tls")
                        .calls(2, 5)
                        .closes(2, 150, 1, false),
                system -> system.pair("worker", "pay.example.org").calls(1, 5).closes(1, 15_000, 1, false),
                40,
                false,
                ".*to pay.example.org are slow: they take .*, usually 1\\d\\d ms");
    }

    @Test
    void anOutsideServerThatStopsItsCallersWorkPages() throws Exception {
        raises(
                QUERIES.andThen(
                        system -> system.pair("worker", "pay.example.org").calls(2, 80)),
                system -> system.pair("worker", "pay.example.org").fails(REFUSED, 2),
                40,
                true,
                ".*to pay.example.org fail.*");
    }

    @Test
    void aServerThatLetsNobodyLogInPages() throws Exception {
        raises(
                PRODUCER,
                system -> system.pair("api", "broker").connects(5, 2, false),
                50,
                true,
                ".*it gets no further than the first few messages with api.*");
    }

    @Test
    void theLoginsOfConnectionsThatEndEarlyAreNoSuccesses() throws Exception {
        raises(
                system -> system.pair("worker", "files").calls(14, 2).closes(1, 100, 9, false),
                system -> system.pair("worker", "files").connects(3, 2, false),
                50,
                true,
                "(9\\d|100)% of calls from worker to files (fail|are lost).*");
    }

    @Test
    void callsThatWereLeftWaitingEarlierDoNotMakeALullAHang() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            Consumer<CalledSystem> leftOver =
                    system -> system.pair("worker", "db").unacknowledged(2, 200 + system.seconds);
            assertThat(after(seed, QUERIES)
                            .run(10, QUERIES.andThen(leftOver))
                            .run(90, leftOver)
                            .summaries())
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void aNameThatNoLongerResolvesPagesAlsoDuringALull() throws Exception {
        Consumer<CalledSystem> others =
                system -> system.pair("worker", "resolver").protocol("dns").calls("jobs.test", 6, 1);
        Consumer<CalledSystem> both =
                others.andThen(system -> system.pair("worker", "resolver").calls("files.test", 6, 1));
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, both)
                    .run(
                            60,
                            others.andThen(
                                    each -> each.pair("worker", "resolver").calls("files.test", 1.5, 1)));
            assertThat(system.summaries()).isEmpty();

            system.run(
                    50,
                    others.andThen(
                            each -> each.pair("worker", "resolver").fails(REJECTED, "NXDOMAIN", "", "files.test", 3)));
            assertThat(system.summaries())
                    .as("seed %d", seed)
                    .singleElement()
                    .asString()
                    .contains("NXDOMAIN");
        }
    }

    @Test
    void failingCallsOnlyWarnWhileTheCallersRequestsAreWell() throws Exception {
        Consumer<CalledSystem> log = system -> system.logs("app", 10, 200);
        raises(
                log.andThen(system -> system.pair("app", "cache").calls(30, 0.2)),
                log.andThen(system -> system.pair("app", "cache").fails(REFUSED, 10)),
                70,
                false,
                ".*from app to cache fail.*");
    }

    @Test
    void repliesThatALogShowsTooCountOnce() throws Exception {
        raises(
                system -> {
                    system.logs("nginx", 10, 200);
                    system.pair(OUTSIDE, "nginx").protocol("http").calls(10, 5);
                },
                system -> {
                    system.logs("nginx", 10, 502);
                    system.pair(OUTSIDE, "nginx").fails(ERROR, "502", "", "GET /", 10);
                },
                30,
                true,
                ".*requests to shop failed.*");
    }

    @Test
    void theLogOfAProgramDoesNotSpeakForItsNamesakeOnAnotherNode() throws Exception {
        Consumer<CalledSystem> log = system -> system.logs("nginx", 10, 200);
        raises(
                log.andThen(system ->
                        system.pair("worker", "nginx@h2").protocol("http").calls(10, 5)),
                log.andThen(system -> system.pair("worker", "nginx@h2").fails(ERROR, "502", "", "GET /", 10)),
                30,
                true,
                ".*from worker to nginx fail.*");
    }

    @Test
    void aFewUnidentifiedCallsDoNotOutlastTheRecoveryOfKnownCallers() throws Exception {
        Consumer<CalledSystem> healthy = system -> {
            system.pair("api", "proxy").protocol("http").calls(2.5, 5);
            system.pair(HOST, "proxy").protocol("http").calls(0.6, 5);
        };
        for (int seed = 0; seed < 5 * SEEDS; seed++) {
            CalledSystem system = after(seed, healthy).run(70, overload -> {
                overload.pair("api", "proxy").calls(12, 5).fails(ERROR, "500", "", "GET /", 9);
                overload.pair(HOST, "proxy").calls(7, 5).fails(ERROR, "500", "", "GET /", 0.5);
            });
            assertThat(system.ripe()).as("seed %d", seed).isNotEmpty();
            assertThat(system.run(80, healthy)
                            .monitor
                            .assessment(
                                    ServiceRule.ERRORS, ServiceId.of("proxy").key()))
                    .as("seed %d", seed)
                    .isInstanceOf(Assessment.Healthy.class);
        }
    }

    @Test
    void aConsumerThatKeepsCrashingPages() throws Exception {
        raises(
                QUEUE,
                PRODUCER.andThen(system -> system.pair("worker", "broker").connects(1, 7, false)),
                60,
                true,
                "worker (has stopped its usual calls to|makes \\d+% fewer calls to) broker, (and keeps reconnecting to broker|whose other clients go on)");
    }

    @Test
    void aFrozenWorkerPages() throws Exception {
        raises(
                QUERIES.andThen(system -> system.counter.addSockets(SocketSample.getDefaultInstance())),
                system -> system.counter.addSockets(SocketSample.newBuilder()
                        .addInstances(SocketSample.Instance.newBuilder()
                                .setName("worker")
                                .setSuspended(true))
                        .build()),
                60,
                true,
                "worker .* db, and is frozen");
    }

    @Test
    void aWorkerThatEndsAfterAnErrorPagesAlsoIfItSharesItsUser() throws Exception {
        for (String caller : List.of("worker", SHARED_USER)) {
            Consumer<CalledSystem> works = system -> {
                system.counter.useCrashes(Map::of);
                system.pair(caller, "db").calls(5, 2);
            };
            raises(
                    works,
                    system -> system.counter.useCrashes(
                            () -> Map.of("worker", system.wallMillis() - 1_000L * system.seconds)),
                    60,
                    true,
                    "(worker .* db, and|user shop on h1 .* db, and worker) has ended after an error");
            isQuiet(works, 200, system -> system.counter.useCrashes(() -> Map.of("worker", 1L)));
        }
    }

    @Test
    void aServerThatKeepsCuttingOffProgramsOfOneUserWarns() throws Exception {
        raises(
                system -> system.pair(SHARED_USER, "broker").calls(4, 300).open(2, 2),
                system -> system.pair(SHARED_USER, "broker")
                        .calls(4, 300)
                        .open(1, 1)
                        .fails(DROPPED, 0.6),
                90,
                false,
                ".* calls from user shop on h1 to broker fail: it closes the connections .*");
    }

    @Test
    void aConsumerWhosePacketsAreNotAcknowledgedPages() throws Exception {
        raises(
                system -> system.pair("worker", "broker").calls(4, 300).open(2, 2),
                system -> system.pair("worker", "broker").open(2, 2).unacknowledged(2, system.seconds),
                40,
                true,
                "calls from worker to broker get no answer.*");
    }

    @Test
    void aHeartbeatOnAnIdleConnectionIsNoHangUnlessRequestsPileUpBehindIt() throws Exception {
        Consumer<CalledSystem> beats =
                system -> system.pair("worker", "gateway").open(1, 0).oneWay(system.seconds % 30 == 0 ? 1 : 0);
        Consumer<CalledSystem> works =
                beats.andThen(system -> system.pair("worker", "gateway").calls(2, 1));
        Consumer<CalledSystem> idle =
                beats.andThen(system -> system.pair("worker", "gateway").waits(1, system.seconds));
        isQuiet(works, 200, idle);
        raises(
                works,
                idle.andThen(system -> system.pair("worker", "gateway").oneWay(3)),
                60,
                true,
                "calls from worker to gateway get no answer.*");
    }

    @Test
    void theWaitsOfASubscriberInsideTlsAreNoLatency() throws Exception {
        isQuiet(watch(1), 200, watch(5_000));
        raises(
                system -> system.pair("proxy", "api").protocol("tls").open(1, 0).calls(3, 1),
                system -> system.pair("proxy", "api").protocol("tls").open(1, 0).calls(3, 5_000),
                60,
                true,
                ".* calls from proxy to api are slow.*");
    }

    private static Consumer<CalledSystem> watch(double millis) {
        return system -> {
            CalledSystem.Pair pair =
                    system.pair("proxy", "api").protocol("tls").open(1, 0).receives(500);
            if (system.seconds % 10 != 0) {
                pair.calls(3, millis);
            }
        };
    }

    @Test
    void aMethodThatAServerNoLongerHasPages() throws Exception {
        Consumer<CalledSystem> reads =
                system -> system.pair("worker", "stock").protocol("http2").calls(1, 2);
        raises(
                reads.andThen(system -> system.pair("worker", "stock").calls(0.3, 2)),
                reads.andThen(system ->
                        system.pair("worker", "stock").fails(REJECTED, "gRPC status UNIMPLEMENTED", "", "", 3)),
                40,
                true,
                ".* calls from worker to stock fail: it answers worker with gRPC status UNIMPLEMENTED");
    }

    @Test
    void aConsumerThatOnlyPollsPagesWhileItsQueueIsFed() throws Exception {
        Consumer<CalledSystem> works =
                QUEUE.andThen(system -> system.pair("worker", "store").calls(5, 2));
        Consumer<CalledSystem> polls =
                system -> system.pair("worker", "broker").calls(4, 250).open(1, 1);
        raises(
                works,
                PRODUCER.andThen(polls),
                70,
                true,
                "worker .* to store, and gets less work from broker, whose other clients go on");
        isQuiet(works, 200, polls);
    }

    @Test
    void aClientThatNeverFedTheQueueDoesNotExplainAConsumersStop() throws Exception {
        Consumer<CalledSystem> feeds = redis("feeder", "LPUSH", 6);
        raises(
                feeds.andThen(redis("stats", "SET", 2)).andThen(POPS),
                feeds,
                70,
                true,
                "worker .* to redis, whose other clients go on");
    }

    @Test
    void aConsumerBesideABusyCachePagesOnlyWhileItsQueueIsFed() throws Exception {
        Consumer<CalledSystem> reads = redis("web", "GET", 300);
        Consumer<CalledSystem> feeds = reads.andThen(redis("web", "LPUSH", 3));
        raises(feeds.andThen(POPS), feeds, 70, true, "worker .* to redis, whose other clients go on");
        isQuiet(feeds.andThen(POPS), 400, reads);
        isQuiet(reads.andThen(POPS), 400, reads);
    }

    @Test
    void aConsumerThatIsRetiredWithItsProducerIsQuiet() throws Exception {
        Consumer<CalledSystem> otherQueue = redis("web", "LPUSH", 6);
        isQuiet(otherQueue.andThen(redis("feeder", "EVALSHA", 3)).andThen(POPS), 400, otherQueue);
    }

    @Test
    void aStarvedConsumerIsNotDescribedByItsLookups() throws Exception {
        raises(
                QUEUE.andThen(system -> system.pair("worker", "resolver")
                                .protocol("dns")
                                .calls(10, 1))
                        .andThen(system -> system.pair("worker", "store").calls(5, 2)),
                PRODUCER.andThen(
                        system -> system.pair("worker", "broker").calls(4, 250).open(1, 1)),
                70,
                true,
                "worker .* to store, and gets less work from broker, whose other clients go on");
    }

    @Test
    void aConsumerThatBeganWithABacklogPagesWhenItStops() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, PRODUCER)
                    .run(6, QUEUE.andThen(each -> each.pair("worker", "broker").calls(400, 1)))
                    .run(180, QUEUE);
            assertThat(system.summaries()).as("seed %d", seed).isEmpty();
            assertThat(system.run(70, PRODUCER).summaries())
                    .as("seed %d", seed)
                    .singleElement()
                    .asString()
                    .endsWith("to broker, whose other clients go on");
        }
    }

    @Test
    void aRestartIsQuietAfterAConsumerHasDrainedItsBacklog() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, QUEUE)
                    .run(300, PRODUCER)
                    .run(10, QUEUE.andThen(each -> each.pair("worker", "broker").calls(300, 1)))
                    .run(120, QUEUE);
            system.raised.clear();

            assertThat(system.run(30, PRODUCER).run(60, QUEUE).summaries())
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(system.run(100, PRODUCER).ripe())
                    .singleElement()
                    .satisfies(stop ->
                            assertThat(stop.parts().get(0).statement()).matches(".*, after ([89]|1[01])\\.\\d"));
        }
    }

    @Test
    void aStopIsNotDatedFromAnEarlierFallOfTheRate() throws Exception {
        Consumer<CalledSystem> slower = PRODUCER.andThen(
                system -> system.pair("worker", "broker").calls(6, 90).open(1, 1));
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, QUEUE).run(100, slower).run(30, PRODUCER);
            assertThat(system.summaries()).as("seed %d", seed).isEmpty();
            assertThat(system.run(30, PRODUCER).summaries()).as("seed %d", seed).hasSize(1);
        }
    }

    @Test
    void lastingConnectionsThatARestartEndsAreNoSlowCalls() throws Exception {
        isQuiet(
                VISITORS,
                40,
                VISITORS.andThen(system -> system.pair(OUTSIDE, "nginx").closes(15, 300_000, 50, true)));
    }

    @Test
    void theConnectionsOfLongPollsAreNoSlowCallsWhenADeployEndsThem() throws Exception {
        Consumer<CalledSystem> tabs =
                VISITORS.andThen(system -> system.pair(OUTSIDE, "nginx").waits(20, 15));
        isQuiet(tabs, 60, tabs.andThen(system -> system.pair(OUTSIDE, "nginx").closes(8, 25_000, 4, true)));
    }

    @Test
    void consumersThatStopTogetherPage() throws Exception {
        Consumer<CalledSystem> both = QUEUE.andThen(
                system -> system.pair("mailer", "broker").calls(10, 90).open(1, 1));
        assertThat(after(1, both).run(70, PRODUCER).summaries())
                .hasSize(2)
                .allMatch(summary -> summary.endsWith("to broker, whose other clients go on"));
    }

    @Test
    void aWorkerThatDialsTheWrongPortPages() throws Exception {
        raises(
                QUERIES,
                system -> system.pair(HOST, "h2:6380").fails(REFUSED, 1),
                60,
                true,
                "worker .* db, and cannot get through: h2:6380 refuses the connections of programs on h1");
    }

    @Test
    void aCallerThatGetsThroughDespiteItsErrorsMayStopUsingAServer() throws Exception {
        Consumer<CalledSystem> queries =
                QUERIES.andThen(system -> system.pair("worker", "db").protocol("postgresql"));
        Consumer<CalledSystem> before =
                queries.andThen(system -> system.pair("worker", "rates").calls(3, 5));
        isQuiet(
                before,
                120,
                queries.andThen(system ->
                        system.pair("worker", "db").fails(REJECTED, "23505", "duplicate key", "INSERT", 0.5)));
    }

    @Test
    void aLongQueryDuringALullIsNoHangButOneThatEndsAllCallsIs() throws Exception {
        Consumer<CalledSystem> lull =
                system -> system.pair("worker", "db").calls(2, 2).open(4, 0);
        Consumer<CalledSystem> waits = system -> system.pair("worker", "db").waits(1, system.seconds);

        assertThat(after(1, QUERIES).run(90, lull).run(150, lull.andThen(waits)).summaries())
                .isEmpty();
        assertThat(after(1, QUERIES).run(90, lull).run(70, waits).summaries())
                .singleElement()
                .asString()
                .contains("get no answer");
    }

    @Test
    void theReloadThatRetiresAServerIsNoCrashLoop() throws Exception {
        Consumer<CalledSystem> before =
                QUEUE.andThen(system -> system.pair("worker", "rates").calls(3, 5));
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, before)
                    .run(14, QUEUE.andThen(each -> each.pair("worker", "broker").connects(1, 7, false)))
                    .run(120, QUEUE);
            assertThat(system.summaries()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void scannersTakeNoSuccessAway() throws Exception {
        isQuiet(
                VISITORS,
                300,
                VISITORS.andThen(system -> system.pair(OUTSIDE, "nginx")
                        .fails(HANDSHAKE, 30)
                        .fails(DROPPED, 10)
                        .fails(ABANDONED, 5)));
    }

    @Test
    void aScannersErrorsAreNotThoseOfUsersWhoLeaveAtTheSameTime() throws Exception {
        isQuiet(
                system -> system.pair(OUTSIDE, "shop").protocol("http").calls("GET /", 5, 20),
                120,
                system -> system.pair(OUTSIDE, "shop").fails(ERROR, "501", "", "HEAD /*", 6));
    }

    @Test
    void aScannersHandshakesDoNotReplaceAPlainRouteThatGoesQuiet() throws Exception {
        Consumer<CalledSystem> home =
                system -> system.pair(OUTSIDE, "shop").protocol("http").calls("GET /", 20, 20);
        isQuiet(
                home.andThen(system -> system.pair(OUTSIDE, "shop").calls("GET /chat", 2, 20)),
                120,
                home.andThen(system -> system.pair(OUTSIDE, "shop").fails(HANDSHAKE, 3)));
    }

    @Test
    void errorsThatCeasedWhileUsersStayedAwayDoNotTieLaterOnesToThatDrop() throws Exception {
        Consumer<CalledSystem> evening =
                system -> system.pair(OUTSIDE, "nginx").protocol("tls").calls(4, 30);
        Consumer<CalledSystem> scan = system -> system.pair(OUTSIDE, "nginx").fails(HANDSHAKE, 5);
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, VISITORS)
                    .run(4, evening.andThen(scan))
                    .run(120, evening)
                    .run(60, evening.andThen(scan));
            assertThat(system.summaries()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void aRouteThatGoesQuietIsNotChargedWithTheErrorsOfOthers() throws Exception {
        Consumer<CalledSystem> home =
                system -> system.pair("proxy", "shop").protocol("http").calls("GET /", 100, 20);
        isQuiet(
                home.andThen(system -> system.pair("proxy", "shop").calls("GET /cart", 12, 20)),
                120,
                home.andThen(system -> system.pair("proxy", "shop")
                        .calls("GET /cart", 3, 20)
                        .fails(REJECTED, "404", "", "GET /cart", 0.2)
                        .fails(REJECTED, "404", "", "GET /*", 8)));
    }

    @Test
    void routesThatWereNewAtTheStartAreNotLostToAScanner() throws Exception {
        Consumer<CalledSystem> home =
                system -> system.pair(OUTSIDE, "shop").protocol("http").calls("GET /", 20, 20);
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = new CalledSystem(seed, Map.of())
                    .run(10, home.andThen(each -> each.pair(OUTSIDE, "shop").calls("GET /*", 3, 20)));
            for (int scan = 0; scan < 4; scan++) {
                system.run(60, home)
                        .run(
                                90,
                                home.andThen(
                                        each -> each.pair(OUTSIDE, "shop").fails(REJECTED, "404", "", "GET /*", 4)));
            }
            assertThat(system.summaries()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void oneBrokenClientAndDuplicateKeysAreQuiet() throws Exception {
        isQuiet(QUERIES, 300, QUERIES.andThen(system -> {
            system.pair("worker", "db").fails(REJECTED, "23505", "duplicate key", "", 8);
            system.pair("report", "db").fails(ERROR, "53300", "too many connections for role", "", 2);
            system.pair(HOST, "db").fails(REJECTED, "28P01", "password authentication failed", "", 2);
        }));
    }

    @Test
    void socketsThatAlreadyWaitedAreNoHangWhenSomeUsersLeave() throws Exception {
        isQuiet(
                VISITORS,
                240,
                system -> system.pair(OUTSIDE, "nginx")
                        .protocol("tls")
                        .calls(system.seconds < 90 ? 15 : 8, 30)
                        .waits(25, system.seconds));
    }

    @Test
    void socketsThatOpenAfterSomeUsersHaveLeftAreNoHang() throws Exception {
        isQuiet(
                VISITORS,
                240,
                system -> system.pair(OUTSIDE, "nginx")
                        .protocol("tls")
                        .calls(8, 30)
                        .waits(Math.max(0, Math.min(25, (system.seconds - 120) / 3)), 20));
    }

    @Test
    void socketsThatADeployClosesAreNoSlowCalls() throws Exception {
        isQuiet(
                VISITORS.andThen(system -> system.pair(OUTSIDE, "nginx").waits(300, 600)),
                30,
                VISITORS.andThen(system ->
                        system.pair(OUTSIDE, "nginx").calls(9, 600_000).waits(280 - 9 * system.seconds, 600)));
    }

    @Test
    void aRestartIsQuiet() throws Exception {
        isQuiet(QUERIES, 8, system -> system.pair("worker", "db").fails(REFUSED, 20));
    }

    @Test
    void connectsThatAlwaysTryAnotherAddressFirstAreUsualUntilAllFail() throws Exception {
        raises(
                system -> system.pair("worker", "db").calls(20, 2).fails(REFUSED, 10),
                system -> system.pair("worker", "db").fails(REFUSED, 20),
                50,
                true,
                ".*refuses.*");
    }

    @Test
    void workThatEndsIsQuiet() throws Exception {
        isQuiet(QUERIES, 600, system -> {});
        isQuiet(QUEUE, 600, system -> system.pair("worker", "broker").open(1, 1).waits(1, system.seconds));
        Consumer<CalledSystem> cache =
                system -> system.pair("web", "redis").protocol("redis").calls(30, 0.2);
        isQuiet(
                cache.andThen(system -> system.pair("worker", "redis")
                        .protocol("redis")
                        .calls(10, 0.2)
                        .open(1, 1)),
                600,
                cache.andThen(
                        system -> system.pair("worker", "redis").calls(0.5, 0.2).open(1, 1)));
    }

    @Test
    void aConsumerThatIsReplacedByAnotherIsQuiet() throws Exception {
        isQuiet(
                QUEUE,
                400,
                PRODUCER.andThen(
                        system -> system.pair("worker2", "broker").calls(10, 90).open(1, 1)));
    }

    @Test
    void longPollsAndOneLongQueryAreQuiet() throws Exception {
        Consumer<CalledSystem> polls =
                system -> system.pair(OUTSIDE, "nginx").calls(0.4, 25_000).waits(10, 12);
        isQuiet(
                VISITORS.andThen(polls),
                300,
                polls.andThen(system -> system.pair(OUTSIDE, "nginx").calls(1, 30)));
        isQuiet(
                QUERIES,
                200,
                QUERIES.andThen(system -> system.pair("worker", "db").waits(1, system.seconds)));
    }

    @Test
    void missedPacketsAndAStoppedObserverAreNoOutage() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, QUEUE);
            system.incomplete = true;
            system.run(120, PRODUCER.andThen(each -> each.pair("api", "broker").fails(ABANDONED, 5)));
            system.incomplete = false;
            system.observing = false;
            system.run(300, QUEUE).observing = true;
            assertThat(system.run(120, QUEUE).summaries()).isEmpty();
        }
    }

    @Test
    void callsThatTheirOwnNodeCountsAgainHaveNotStopped() throws Exception {
        Consumer<CalledSystem> remote = PRODUCER.andThen(
                system -> system.pair("worker@h2", "broker").calls(10, 90).open(1, 1));
        Consumer<CalledSystem> handedBack =
                remote.andThen(system -> system.pair("worker@h2", "broker").countedElsewhere());
        isQuiet(remote, 400, handedBack);

        Consumer<CalledSystem> both = handedBack.andThen(
                system -> system.pair("worker", "broker").calls(10, 90).open(1, 1));
        assertThat(after(0, both).run(70, handedBack).summaries())
                .as("a local replica that stops")
                .singleElement()
                .asString()
                .endsWith("whose other clients go on");
    }

    @Test
    void aLongOutageIsNotLearnedAsUsualUntilItsServerIsRetired() throws Exception {
        Consumer<CalledSystem> rejected = system -> system.pair("worker", "db").fails(REJECTED, 5);
        CalledSystem system = after(1, QUERIES).run(3 * 3_600, rejected);
        assertThat(system.ripe()).hasSize(1);
        assertThat(system.monitor.conditions("db").get(0).getCounts()).startsWith("From worker to db, 0.0 calls");
        assertThat(system.monitor.conditions("worker")).isEqualTo(system.monitor.conditions("db"));
        system.counter.retire(ServiceId.of("db"));
        system.monitor.retire(ServiceId.of("db"));
        assertThat(system.run(600, rejected).monitor.symptoms()).isEmpty();
        assertThat(system.run(180, QUERIES)
                        .run(60, each -> each.pair("worker", "db").fails(REFUSED, 5))
                        .ripe())
                .hasSize(1);
    }

    @Test
    void whatIsUsualSurvivesARestartOfTheDaemon() throws Exception {
        Consumer<CalledSystem> chronic =
                system -> system.pair("api", "db").calls(20, 2).fails(REFUSED, 10);
        CalledSystem before = after(1, QUERIES.andThen(chronic));
        CalledSystem system = new CalledSystem(2, Map.of());
        system.counter.restoreCalls(before.counter.callBaselines(), system.window());
        system.run(40, chronic.andThen(each -> each.pair("worker", "db").fails(REFUSED, 1)));
        assertThat(system.summaries()).singleElement().asString().contains("calls from worker to db fail");
        assertThat(system.run(120, QUERIES.andThen(chronic)).monitor.symptoms()).isEmpty();
    }

    @Test
    void aProducerThatWasRetiredBeforeARestartDoesNotHideALaterStop() throws Exception {
        CalledSystem before = after(
                        1,
                        QUEUE.andThen(
                                system -> system.pair("reporter", "broker").calls(5, 1)))
                .run(200, QUEUE);
        CalledSystem system = new CalledSystem(2, Map.of());
        system.counter.restoreCalls(before.counter.callBaselines(), system.window());

        assertThat(system.run(150, QUEUE).run(70, PRODUCER).summaries())
                .singleElement()
                .asString()
                .matches("worker .* to broker, whose other clients go on");
    }

    @Test
    void aConsumerThatStopsWhileTheDaemonRestartsPages() throws Exception {
        CalledSystem system = new CalledSystem(2, Map.of());
        system.counter.restoreCalls(after(1, QUEUE).counter.callBaselines(), system.window());

        assertThat(system.run(70, PRODUCER).summaries())
                .singleElement()
                .asString()
                .matches("worker .* to broker, whose other clients go on");
    }

    @Test
    void aConsumerThatStoppedShortlyBeforeARestartPages() throws Exception {
        CalledSystem system = after(1, QUEUE).run(50, PRODUCER).restart(20).run(20, PRODUCER);

        assertThat(system.ripe()).singleElement().satisfies(symptom -> {
            assertThat(symptom.summary()).matches("worker .* to broker, whose other clients go on");
            assertThat(system.wallMillis() - symptom.onsetUnixMillis()).isBetween(80_000L, 100_000L);
        });
    }

    @Test
    void aConsumerThatWasRetiredBeforeARestartStaysQuiet() throws Exception {
        CalledSystem system = after(1, QUEUE).run(400, each -> {}).run(200, PRODUCER);

        assertThat(system.restart(20).run(400, PRODUCER).summaries()).isEmpty();
    }

    @Test
    void theAlertOfALongStopOutlastsARestartOfItsNodeAndLeader() throws Exception {
        staysAbsent(QUEUE, PRODUCER, PRODUCER);
        Consumer<CalledSystem> wrongPort =
                system -> system.pair(HOST, "h2:6380").fails(REFUSED, 1);
        staysAbsent(QUERIES, wrongPort, wrongPort);
        Consumer<CalledSystem> crashes = system -> {
            long endMillis = system.wallMillis() - 1_000L * system.seconds;
            Map<String, Long> remembered = system.seconds < 120 ? Map.of("worker", endMillis) : Map.of();
            system.counter.useCrashes(() -> remembered);
        };
        staysAbsent(QUERIES, crashes, system -> {});
    }

    private static void staysAbsent(
            Consumer<CalledSystem> healthy, Consumer<CalledSystem> broken, Consumer<CalledSystem> afterRestart)
            throws ConfigException {
        for (int seed = 0; seed < SEEDS; seed++) {
            CalledSystem system = after(seed, healthy).run(600, broken);
            assertThat(system.ripe()).as("seed %d", seed).hasSize(1);
            Symptom absence = system.ripe().get(0);
            system.firing = Set.of(absence.id());

            system.restart(20)
                    .run(
                            600,
                            afterRestart.andThen(
                                    each -> assertThat(each.monitor.assessment(absence.rule(), absence.key()))
                                            .as("%s after %d s", absence.summary(), each.seconds)
                                            .isNotInstanceOf(Assessment.Healthy.class)));
            assertThat(system.ripe()).extracting(Symptom::id).containsExactly(absence.id());
            assertThat(system.run(60, healthy).monitor.assessment(absence.rule(), absence.key()))
                    .isInstanceOf(Assessment.Healthy.class);
        }
    }

    @Test
    void aStopThatEndedWhileTheDaemonWasDownIsNotReported() throws Exception {
        CalledSystem system = after(1, QUEUE).run(50, PRODUCER).restart(60);
        system.raised.clear();

        assertThat(system.run(2, PRODUCER).run(120, QUEUE).summaries()).isEmpty();
    }

    @Test
    void aHangLastsForHoursAndAcrossARestart() throws Exception {
        CalledSystem system = after(1, QUERIES);
        long beganMillis = system.wallMillis();
        Consumer<CalledSystem> hangs =
                each -> each.pair("worker", "db").open(4, 0).waits(4, (each.wallMillis() - beganMillis) / 1e3);

        assertThat(system.run(600, hangs).restart(20).run(40, hangs).ripe()).hasSize(1);
        assertThat(system.run(7_200, hangs).ripe())
                .singleElement()
                .satisfies(symptom -> assertThat(symptom.summary()).contains("get no answer"));
    }

    @Test
    void anOperationStaysStuckAcrossARestart() throws Exception {
        Consumer<CalledSystem> reads =
                each -> each.pair("worker", "db").protocol("postgresql").calls("SELECT", 20, 2);
        CalledSystem system =
                after(1, reads.andThen(each -> each.pair("worker", "db").calls("UPDATE", 4, 2)));
        long beganMillis = system.wallMillis();
        Consumer<CalledSystem> stuck = reads.andThen(
                each -> each.pair("worker", "db").waits("UPDATE", (each.wallMillis() - beganMillis) / 1e3));

        assertThat(system.run(600, stuck).restart(20).run(300, stuck).ripe())
                .singleElement()
                .satisfies(symptom -> assertThat(symptom.summary()).contains("UPDATE"));
    }

    @Test
    void aSmallShareOfFailuresOutlastsARestart() throws Exception {
        Consumer<CalledSystem> busy = each -> each.pair("worker", "db").calls(100, 2);
        Consumer<CalledSystem> fails =
                busy.andThen(each -> each.pair("worker", "db").fails(ERROR, "53100", "", "", 3.5));
        CalledSystem system = after(1, busy).run(300, fails);
        assertThat(system.ripe()).hasSize(1);

        assertThat(system.restart(20).run(300, fails).ripe()).hasSize(1);
        assertThat(system.run(600, busy).monitor.symptoms()).isEmpty();
    }

    @Test
    void theAlertOfAConsumerEndsOnceAnotherHasTakenOver() throws Exception {
        CalledSystem system = after(1, QUEUE).run(300, PRODUCER);
        Symptom absence = system.ripe().get(0);
        system.firing = Set.of(absence.id());

        system.run(
                100,
                PRODUCER.andThen(
                        each -> each.pair("worker2", "broker").calls(10, 90).open(1, 1)));

        assertThat(system.monitor.assessment(absence.rule(), absence.key())).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void aTotalOutageWithTimeoutsIsNotGivenAsHalfOfOne() throws Exception {
        CalledSystem system = after(1, QUERIES)
                .run(60, each -> each.pair("worker", "db").waits(8, 3).fails(ERROR, "504", "", "", 5));

        assertThat(system.ripe())
                .filteredOn(symptom -> symptom.rule() == ServiceRule.ERRORS)
                .singleElement()
                .extracting(Symptom::summary)
                .asString()
                .startsWith("100% of calls from worker to db are lost");
    }

    @Test
    void aLatencyThatTheUserHasSetApplies() throws Exception {
        CalledSystem system = new CalledSystem(1, Map.of("tracing.alerts.services", "{db: {latency: 20ms}}"))
                .run(180, QUERIES)
                .run(60, each -> each.pair("worker", "db").calls(20, 60));
        assertThat(system.summaries()).singleElement().asString().contains("to db are slow");
    }

    @ParameterizedTest
    @Tag("soak")
    @ValueSource(booleans = {false, true})
    void slowCallsBecomeUsualAfterADayUnlessTheyHavePaged(boolean paged) throws ConfigException {
        CalledSystem system = after(0, QUERIES);
        system.counter.useAlerts(Services.pagedFor(paged ? "db" : "other"));
        system.run(25 * 3600, slow -> slow.pair("worker", "db").calls(4, 900).open(4, 0));
        assertThat(system.ripe()).hasSize(paged ? 1 : 0);
    }
}
