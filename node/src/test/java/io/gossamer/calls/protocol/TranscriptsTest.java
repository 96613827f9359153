package io.gossamer.calls.protocol;

import static io.gossamer.calls.wire.Network.failures;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.calls.wire.Flow;
import io.gossamer.calls.wire.Network;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.Latencies;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays what PostgreSQL 15, MariaDB 10.11, Redis 7.0, nginx, PHP-FPM, aiosmtpd, etcd, grpcio and OpenSSL 3 said to their usual clients. */
class TranscriptsTest {
    private static CallCounts replay(String name) {
        Network network = new Network();
        network.flow().open().play(Flow.transcript(name));
        return network.counts();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http-continue       | http       | 1  | {POST /*=1}
            grpc-ok             | http2      | 7  | {rpc /*=7}
            grpc-etcd-ok        | http2      | 1  | {rpc /*=1}
            fastcgi-ok          | fastcgi    | 1  | {GET /*=1}
            postgresql-prepared | postgresql | 3  | {SELECT=3}
            postgresql-copy     | postgresql | 5  | {COPY=2, CREATE=1, DO=1}
            postgresql-tls      | tls        | 5  | {}
            mysql-rows          | mysql      | 3  | {SELECT=1, UPDATE=1}
            mysql-tls           | tls        | 3  | {}
            redis-pipeline      | redis      | 8  | {SET=8}
            redis-subscribe     | redis      | 1  | {SUBSCRIBE=1}
            smtp-ok             | smtp       | 3  | {DATA=1, MAIL=1, RCPT=1}
            smtp-starttls       | tls        | 6  | {}
            """)
    void countsTheCallsOfAHealthyConnection(String name, String protocol, int calls, String operations) {
        CallCounts counts = replay(name);

        assertThat(failures(counts)).isEmpty();
        assertThat(counts.getProtocol()).isEqualTo(protocol);
        assertThat(new TreeMap<>(counts.getOperationsMap())).hasToString(operations);
        // The recordings have only the beginning of each packet, which hides the end of one long result in each of
        // these.
        int unknown = List.of("postgresql-copy", "mysql-rows").contains(name) ? 1 : 0;
        assertThat(counts.getUnknown()).isEqualTo(unknown);
        assertThat(counts.getSucceeded()).isEqualTo(calls - unknown);
    }

    @ParameterizedTest
    @CsvSource({"tls13-slow", "tls13-early-tickets", "tls12-slow", "tls12-resumed"})
    void neitherTicketsNorAlertsHideASlowCall(String name) {
        CallCounts counts = replay(name);

        assertThat(failures(counts)).isEmpty();
        assertThat(counts.getSucceeded()).isEqualTo(1);
        assertThat(counts.getLatency().getSumMicros()).isBetween(400_000L, 420_000L);
    }

    @Test
    void aCallStillWaitsAfterItsTickets() {
        Network network = new Network();
        Flow flow = network.flow().open().play(Flow.transcript("tls13-slow").subList(0, 6));

        assertThat(network.window().getRowsList())
                .filteredOn(row -> row.getCounts().hasWaits())
                .map(CallReport.Row::getServerName)
                .containsExactly("localhost");
        flow.clientCloses();
        assertThat(failures(network.counts())).containsExactly("1 ABANDONED");
    }

    private static String postgresql(char type, String body) {
        return type + "\0\0\0" + (char) (4 + body.length()) + body;
    }

    private static String mysql(int number, String body) {
        return (char) body.length() + "\0\0" + (char) number + body;
    }

    private static Stream<Arguments> transactions() {
        String commit = mysql(0, "\3COMMIT");
        String free = mysql(1, "\0\0\0\2\0\0\0");
        return Stream.of(
                Arguments.of(
                        postgresql('Q', "BEGIN\0"),
                        postgresql('Z', "T"),
                        postgresql('Q', "COMMIT\0"),
                        postgresql('Z', "I")),
                Arguments.of(mysql(0, "\3UPDATE t SET n = 1"), mysql(1, "\0\374\2\2\0\1\0\0\0"), commit, free),
                Arguments.of(
                        mysql(0, "\3SELECT * FROM t"),
                        mysql(1, "\1") + mysql(2, "\376\0\0\1\0").repeat(2),
                        commit,
                        free),
                Arguments.of(mysql(0, "\3LOCK TABLES t WRITE"), free, mysql(0, "\3UNLOCK TABLES"), free));
    }

    @ParameterizedTest
    @MethodSource("transactions")
    void anOpenTransactionHasAnAgeUnlessItWaitsItself(String begin, String begun, String end, String ended) {
        Network network = new Network();
        Flow flow = network.flow().ask(begin).reply(begun).after(5_000);
        assertThat(network.window().getRows(0).getCounts().getTransactionMillis())
                .isBetween(5_000, 8_000);

        flow.ask(end).after(3_000);
        assertThat(network.window().getRows(0).getCounts().getTransactionMillis())
                .as("while it waits")
                .isZero();
        flow.reply(ended).after(3_000);
        assertThat(network.window().getRows(0).getCounts().getTransactionMillis())
                .as("after its end")
                .isZero();
    }

    @Test
    void aNoticeIsNotTheAnswer() {
        assertThat(replay("postgresql-copy").getLatency().getSumMicros()).isGreaterThan(300_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            tls13-expired     | 1 HANDSHAKE certificate expired: the client ends the TLS handshake: certificate expired
            tls12-expired     | 1 HANDSHAKE certificate expired: the client ends the TLS handshake: certificate expired
            fastcgi-exception | 1 ERROR 500 GET /*
            fastcgi-missing   | 1 REJECTED 404 GET /*
            grpc-etcd-error   | 1 REJECTED gRPC status OUT_OF_RANGE rpc /*
            postgresql-login  | 1 REJECTED 28P01: password authentication failed for user "app"
            mysql-login       | 1 REJECTED 1045: Access denied for user 'app'@'127.0.0.1' (using password: YES)
            smtp-full         | 1 ERROR 452 DATA: 4.3.1 Insufficient system storage
            smtp-unknown-user | 1 REJECTED 550 RCPT: 5.1.1 <…>: Recipient address rejected: User unknown in local recipient table
            """)
    void findsTheFailure(String name, String failure) {
        assertThat(failures(replay(name))).containsExactly(failure);
    }

    @Test
    void http() {
        CallCounts counts = replay("http-errors");

        assertThat(counts.getSucceeded()).isEqualTo(2);
        assertThat(failures(counts))
                .containsExactly("1 ERROR 500 GET /*", "1 ERROR 503 GET /*", "1 REJECTED 404 GET /*");
    }

    @Test
    void http2() {
        CallCounts counts = replay("http2-errors");

        assertThat(counts.getSucceeded()).isEqualTo(3);
        assertThat(failures(counts)).containsExactly("2 ERROR 503 HTTP /*", "1 REJECTED 404 HTTP /*");
    }

    @Test
    void grpc() {
        CallCounts counts = replay("grpc-errors");

        assertThat(counts.getSucceeded()).as("with a stream of no messages").isEqualTo(3);
        assertThat(failures(counts))
                .containsExactly(
                        "3 ERROR gRPC status UNAVAILABLE rpc /*",
                        "1 ERROR gRPC status INTERNAL rpc /*",
                        "1 REJECTED gRPC status NOT_FOUND rpc /*");
    }

    @ParameterizedTest
    @CsvSource({"grpc-ok, rpc Stock/Get", "grpc-etcd-ok, rpc KV/Put"})
    void aMethodOfGrpcIsNamedOnceItHasWorked(String name, String method) {
        Network network = new Network();
        for (int i = 0; i < 5; i++) {
            network.flow().open().play(Flow.transcript(name));
        }

        assertThat(network.counts().getOperationsMap()).containsKey(method);
    }

    /** The status of the empty stream, and one of the errors, were added to the table of headers before. */
    @Test
    void anOlderConnectionOfGrpcHasOnlyItsNewStatuses() {
        List<String> transcript = Flow.transcript("grpc-errors");
        Network network = new Network();
        network.flow().play(transcript.subList(8, transcript.size()));

        assertThat(failures(network.counts()))
                .containsExactly(
                        "3 KIND_UNKNOWN empty gRPC replies rpc /*",
                        "1 ERROR gRPC status INTERNAL rpc /*",
                        "1 REJECTED gRPC status NOT_FOUND rpc /*");
    }

    @Test
    void oneStreamWaitsWhileOthersAreAnswered() {
        List<String> transcript = Flow.transcript("grpc-deadline");
        Network network = new Network();
        Flow flow = network.flow().open().play(transcript.subList(0, 31));

        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded()).isEqualTo(5);
        assertThat(Latencies.count(counts.getWaits())).isEqualTo(1);
        flow.play(transcript.subList(31, transcript.size()));
        assertThat(failures(network.counts())).containsExactly("1 ERROR gRPC status DEADLINE_EXCEEDED rpc Stock/Get");
    }

    @Test
    void postgresql() {
        CallCounts counts = replay("postgresql-errors");

        // The last query's error lies beyond the captured bytes.
        assertThat(new TreeMap<>(counts.getOperationsMap())).hasToString("{CREATE=1, INSERT=1, SET=1}");
        assertThat(counts.getUnknown()).isEqualTo(1);
        assertThat(failures(counts))
                .containsExactly(
                        "1 ERROR 25006 CREATE: cannot execute CREATE TABLE in a read-only transaction",
                        "1 REJECTED 22012 SELECT: division by zero",
                        "1 REJECTED 22P02 SELECT: invalid input syntax for type integer",
                        "1 REJECTED 23505 INSERT: duplicate key value violates unique constraint \"users_pkey\"",
                        "1 REJECTED 42703 SELECT: column \"…\" does not exist");
    }

    @Test
    void mysql() {
        CallCounts counts = replay("mysql-errors");

        assertThat(new TreeMap<>(counts.getOperationsMap())).hasToString("{CREATE=1, INSERT=1, SET=1}");
        assertThat(failures(counts))
                .containsExactly(
                        "1 ERROR 1792 INSERT: Cannot execute statement in a READ ONLY transaction",
                        "1 REJECTED 1054 SELECT: Unknown column '…' in '…'",
                        "1 REJECTED 1062 INSERT: Duplicate entry '…' for key 'PRIMARY'",
                        "1 REJECTED 1064 EXECUTE: You have an error in your SQL syntax",
                        "1 REJECTED 1242 SELECT: Subquery returns more than 1 row");
    }

    @Test
    void redis() {
        CallCounts counts = replay("redis-errors");

        assertThat(new TreeMap<>(counts.getOperationsMap()))
                .hasToString("{BLPOP=1, COMMAND=1, CONFIG=2, EVALSHA=1, GET=1, SET=1}");
        assertThat(counts.getLatency().getSumMicros()).as("without BLPOP").isLessThan(5_000);
        assertThat(failures(counts))
                .containsExactly(
                        "1 ERROR OOM SET: OOM command not allowed when used memory > 'maxmemory'.",
                        "1 REJECTED ERR: ERR unknown command '…'",
                        "1 REJECTED WRONGTYPE LPUSH: WRONGTYPE Operation against a key holding the wrong kind of value");
    }

    @ParameterizedTest
    @CsvSource({
        "http-errors, 2, http",
        "postgresql-errors, 8, postgresql",
        "postgresql-prepared, 8, postgresql",
        "mysql-errors, 5, mysql",
        "redis-errors, 10, redis",
        "smtp-full, 8, smtp",
        "postgresql-tls, 9, tls"
    })
    void recognisesAConnectionThatWasOpenBefore(String name, int missed, String protocol) {
        List<String> transcript = Flow.transcript(name);
        Network network = new Network();
        network.flow().play(transcript.subList(missed, transcript.size()));

        CallCounts counts = network.counts();
        assertThat(counts.getProtocol()).isEqualTo(protocol);
        assertThat(failures(counts)).isEqualTo(failures(replay(name)));
        assertThat(counts.getSucceeded()).isPositive();
    }
}
