package io.gossamer.calls.protocol;

import static io.gossamer.calls.wire.Network.failures;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.calls.wire.Flow;
import io.gossamer.calls.wire.Network;
import io.gossamer.proto.CallCounts;
import io.gossamer.topology.CallTotals;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the transcripts do not have, written from the protocols' specifications. */
class RecognisersTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n\r\n";
    private static final String READY = postgres('Z', "I");
    private static final String MYSQL_OK = mysql(1, "\0\0\0\2\0\0\0");

    private final Network network = new Network();
    private final Flow flow = network.flow();

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: shop\r\n\r\n";
    }

    private static String postgres(char type, String body) {
        return type + "\0\0" + (char) ((body.length() + 4) >> 8) + (char) ((body.length() + 4) & 0xff) + body;
    }

    private static String postgresError(String severity, String state, String message) {
        return postgres('E', "S" + severity + "\0C" + state + "\0M" + message + "\0Rroutine\0\0");
    }

    private static String run(String statement) {
        return postgres('B', "\0" + statement + "\0\0\0\0\0\0\0") + postgres('E', "\0\0\0\0\0");
    }

    private static String mysql(int number, String body) {
        return "" + (char) (body.length() & 0xff) + (char) (body.length() >> 8) + '\0' + (char) number + body;
    }

    private static String mysqlError(int number, int code, String rest) {
        return mysql(number, "\377" + (char) (code & 0xff) + (char) (code >> 8) + rest);
    }

    private static String redis(String command) {
        String[] words = command.split(" ", -1);
        StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            request.append("$")
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        return request.toString();
    }

    private static String fastCgi(int type, String content) {
        return "\1" + (char) type + "\0\1" + (char) (content.length() >> 8) + (char) (content.length() & 0xff) + "\0\0"
                + content;
    }

    /** Also checks that nothing waits. */
    private void assertCounts(String operations, String... failures) {
        CallCounts counts = network.counts();
        assertThat(failures(counts)).containsExactlyInAnyOrder(failures);
        assertThat(new TreeMap<>(counts.getOperationsMap())).hasToString(operations);
        assertThat(counts.hasWaits()).isFalse();
    }

    @Test
    void aPathBecomesARouteByItsSuccessesAndKeepsItWhenItFails() {
        for (int i = 0; i < 6; i++) {
            flow.ask(get("/orders/" + i + "?token=abc")).reply(OK);
            flow.ask(get("http://shop/hook/XkQzRtYwPbNmLs;session=abc")).reply(OK);
        }
        flow.ask(get("/orders/7")).reply("HTTP/1.1 502 Secret\r\n\r\n");
        flow.ask(get("/orders/8")).after(5_000).clientCloses();

        assertCounts(
                "{GET /*=8, GET /hook/{id}=2, GET /orders/{id}=2}",
                "1 ERROR 502 GET /orders/{id}",
                "1 ABANDONED GET /orders/{id}");
    }

    @Test
    void versionsAreNoIds() {
        for (int i = 0; i < 5; i++) {
            flow.ask(get("/v1/" + i))
                    .reply(OK)
                    .ask(get("/v2/" + i))
                    .reply(OK)
                    .ask(get("/v10/" + i))
                    .reply(OK);
        }

        assertCounts("{GET /*=12, GET /v1/{id}=1, GET /v2/{id}=1, GET /{id}/{id}=1}");
    }

    @ParameterizedTest
    @CsvSource({"404", "302", "200"})
    void aDailyScannerGetsNoRoutes(int status) {
        for (int day = 0; day < 6; day++) {
            for (int path = 0; path < 120; path++) {
                flow.ask(get("/" + (char) ('a' + path / 26) + (char) ('a' + path % 26)))
                        .reply("HTTP/1.1 " + status + " \r\n\r\n");
            }
            flow.after(86_400_000);
            network.window();
        }
        for (int i = 0; i < 5; i++) {
            flow.ask(get("/cart")).reply(OK);
        }

        assertThat(network.counts().getOperationsMap()).containsOnlyKeys("GET /*", "GET /cart");
    }

    @ParameterizedTest
    @CsvSource({"GET /chat, 101, {GET /*=1}", "CONNECT db.test:443, 200, {HTTP /*=1}"})
    void aWebSocketOrATunnelHasNoMoreCalls(String request, int status, String operations) {
        flow.open().ask(request + " HTTP/1.1\r\n\r\n").reply("HTTP/1.1 " + status + " \r\n\r\n");
        flow.ask(get("/")).reply("HTTP/1.1 500 \r\n\r\n").ask("frame");

        assertCounts(operations);
    }

    @Test
    void aBodyIsNeitherAStatusNorARequest() {
        flow.open().ask(get("/log")).reply(OK).reply("HTTP/1.1 500 Internal Server Error\r\n");
        flow.ask("PUT /file HTTP/1.1\r\n\r\n").reply("HTTP/1.1 413 \r\n\r\n").ask("more of the file");

        assertCounts("{GET /*=1}", "1 REJECTED 413 PUT /*");
    }

    private static String sized(int status, String body) {
        return "HTTP/1.1 " + status + " X\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    @Test
    void eachPipelinedRequestIsACallWithItsOwnRoute() {
        for (int i = 0; i < 5; i++) {
            flow.ask(get("/cart") + get("/orders") + get("/users"))
                    .reply(sized(200, "ok") + sized(500, "no") + sized(200, "ok"));
            flow.ask(get("/orders")).ask(get("/cart")).reply(sized(500, "no")).reply(sized(200, "ok"));
        }

        assertCounts("{GET /*=8, GET /cart=6, GET /users=1}", "10 ERROR 500 GET /*");
        assertThat(network.counts().getUnknown()).isZero();
    }

    @Test
    void aPipelineIsFollowedThroughBodiesChunksAndRepliesWithoutABody() {
        String post = "POST / HTTP/1.1\r\nContent-Length: " + get("/").length() + "\r\n\r\n";
        flow.ask(post).ask(get("/") + "HEAD / HTTP/1.1\r\n\r\n" + get("/") + get("/"));
        flow.reply("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n");
        flow.ask("DELETE / HTTP/1.1\r\n\r\n");
        flow.reply("0\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nHTTP/1.1 304 \r\n\r\n" + sized(404, OK));
        flow.reply(sized(503, ""));

        assertCounts("{GET /*=1, HEAD /*=1, POST /*=1}", "1 REJECTED 404 GET /*", "1 ERROR 503 DELETE /*");
    }

    @Test
    void aPipelinedRequestWaitsAndFailsByItself() {
        flow.ask(get("/") + "PUT / HTTP/1.1\r\n\r\n").reply(sized(200, "ok"));
        assertThat(network.counts().getWaiting(0).getOperation()).isEqualTo("PUT /*");

        flow.clientCloses();
        network.flow().open().ask(get("/").repeat(3)).after(100).serverResets();
        assertCounts("{GET /*=1}", "1 ABANDONED PUT /*", "1 DROPPED GET /*", "2 DROPPED");
    }

    @Test
    void aPipelineBeyondTheCapturedBytesIsUnknownUntilItsPortIsCapturedWhole() {
        network.withFilter();
        String large = "GET / HTTP/1.1\r\nCookie: " + "x".repeat(900) + "\r\n\r\n";
        for (int i = 0; i < 3; i++) {
            flow.ask(large + large).reply(sized(200, "x".repeat(900)) + sized(500, "no"));
        }

        assertCounts("{GET /*=3}", "2 ERROR 500 GET /*");
        assertThat(network.counts().getUnknown()).isOne();
    }

    @Test
    void aLateReplyToAnUnseenRequestCounts() {
        flow.ask("GET / HTTP/1.1\r\nCookie: " + "x".repeat(900) + "\r\n\r\n" + get("/"))
                .reply(sized(200, "ok"));
        network.window();
        flow.reply(sized(200, "ok"));

        assertThat(network.counts().getSucceeded()).isEqualTo(2);
    }

    /** The segments may end anywhere. */
    @ParameterizedTest
    @CsvSource({"61", "100", "1448", "60000"})
    void noFailureInALongHttpPipelineIsASuccess(int segmentBytes) {
        network.withFilter();
        flow.ask(get("/").repeat(2)).reply(sized(404, "x".repeat(900)).repeat(2));
        send(flow::ask, get("/").repeat(200), segmentBytes);
        send(flow::reply, (sized(200, "ok") + sized(500, "no")).repeat(100), segmentBytes);

        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded()).isBetween(segmentBytes == 60_000 ? 100 : 0, 100);
        assertThat(counts.getSucceeded() + counts.getUnknown() + CallTotals.failed(counts))
                .isEqualTo(202);
        assertThat(counts.hasWaits()).isFalse();
    }

    @Test
    void aReplyWhoseBodyDoesNotComeHasFailed() {
        String request = "GET /clip HTTP/1.1\r\n\r\n";
        String head = "HTTP/1.1 200 OK\r\ncontent-Length: 3000\r\n\r\n";
        network.flow()
                .open()
                .ask(request)
                .reply(head)
                .after(2_000)
                .reply("x".repeat(3_000))
                .serverCloses();
        network.flow().open().ask(request).reply(head + "x".repeat(1_000)).clientCloses();
        network.flow().open().ask("HEAD /clip HTTP/1.1\r\n\r\n").reply(head).serverCloses();
        network.flow().open().ask(request).reply(head).after(3_000).clientCloses();
        network.flow().open().ask(request).reply(head + "x".repeat(1_000)).serverCloses();

        network.window();
        assertCounts("{GET /*=1, HEAD /*=1}", "1 DROPPED cut off GET /*", "1 ABANDONED GET /*");
        assertThat(network.counts().getUnknown()).as("its client left early").isEqualTo(1);

        network.flow().open().ask(request).reply(head).after(3_000);
        assertThat(network.counts().getWaitingList()).singleElement().matches(waiting -> waiting.getMillis() >= 3_000);
    }

    @Test
    void aDownloadThatItsClientPausesIsNoHang() {
        Flow download = network.flow()
                .open()
                .ask("GET /film HTTP/1.1\r\n\r\n")
                .reply("HTTP/1.1 200 OK\r\nContent-Length: 400000\r\n\r\n")
                .reply("x".repeat(30_000))
                .after(60_000);
        assertCounts("{}");

        download.clientResets();
        assertCounts("{}");
        assertThat(network.counts().getUnknown()).isEqualTo(1);
    }

    @Test
    void redisFindsAnErrorInATransaction() {
        String exec = "*1\r\n$4\r\nEXEC\r\n";
        network.flow()
                .open()
                .ask(exec)
                .reply("*2\r\n:1\r\n+OK\r\n")
                .ask(exec)
                .reply("*2\r\n:1\r\n-WRONGTYPE wrong kind of value\r\n");

        assertCounts("{EXEC=1}", "1 REJECTED WRONGTYPE EXEC");
    }

    @Test
    void anUploadWaitsOnlySinceItsLastByte() {
        flow.open().ask("PUT /file HTTP/1.1\r\n\r\n").after(60_000).ask("more of the file");

        CallCounts counts = network.counts();
        assertThat(counts.getWaits().getSumMicros()).isLessThan(2_100_000);
        assertThat(counts.getOneWay()).isZero();
    }

    @Test
    void fastCgiWaitsAfterALogLineAndFindsAFatalErrorThatHidesTheStatus() {
        String begin = fastCgi(1, "\0\1\0\0\0\0\0\0");
        flow.open().ask(begin).ask(fastCgi(4, "\16\4REQUEST_METHODPOST\13\4REQUEST_URI/pay"));
        flow.reply(fastCgi(7, "PHP message: paying"));
        assertThat(network.counts().hasWaits()).isTrue();
        flow.reply(fastCgi(7, "PHP message: PHP Fatal error: " + "x".repeat(900)) + fastCgi(6, "Status: 500\r\n\r\n"));
        flow.ask(begin).reply(fastCgi(3, "\0\0\0\0\2\0\0\0"));

        assertCounts("{}", "1 ERROR fatal error POST /*", "1 ERROR overloaded");
    }

    @ParameterizedTest
    @CsvSource({
        "53300, remaining connection slots are reserved, ERROR",
        "57P01, terminating connection, ERROR",
        "57014, canceling statement due to statement timeout, ERROR",
        "57014, canceling statement due to user request, REJECTED",
        "55P03, canceling statement due to lock timeout, ERROR",
        "XX001, invalid page in block 3 of relation base/5/16384, ERROR",
        "08P01, invalid message format, REJECTED",
        "42501, permission denied for table orders, REJECTED"
    })
    void postgresStates(String state, String message, String kind) {
        flow.ask(postgres('Q', "/* app */ update t\0")).reply(postgresError("ERROR", state, message) + READY);

        assertCounts("{}", "1 " + kind + " " + state + " UPDATE: " + message);
    }

    @Test
    void postgresNamesPreparedStatementsByTheirTextOrTheirTag() {
        String sync = postgres('S', "");
        flow.ask(run("old") + sync).reply(postgres('2', "") + postgres('C', "DELETE 1\0") + READY);
        flow.ask(postgres('P', "new\0INSERT INTO t\0\0\0") + sync).reply(postgres('1', "") + READY);
        flow.ask(postgres('P', "\0BEGIN\0\0\0") + run("") + run("new") + run("old") + sync)
                .reply(postgres('C', "BEGIN\0")
                        + postgresError("ERROR", "25006", "cannot execute INSERT in a read-only transaction")
                        + READY);
        flow.ask(postgres('P', "\0SELECT " + "a,".repeat(400) + "b\0\0\0") + run("") + sync)
                .reply(postgres('1', "") + postgres('C', "SELECT 0\0") + READY);

        assertCounts(
                "{BEGIN=1, DELETE=1, SELECT=1}",
                "1 ERROR 25006 INSERT: cannot execute INSERT in a read-only transaction");
    }

    @Test
    void errorsAfterManyRowsAreFoundInALaterSegment() {
        flow.ask(postgres('Q', "SELECT 1\0")).reply(postgres('D', "row").repeat(200));
        flow.reply("ow" + postgresError("ERROR", "53200", "out of memory")).reply(READY);
        network.flow()
                .ask(mysql(0, "\3SELECT 1"))
                .reply(mysql(1, "\3row").repeat(200))
                .reply("ow" + mysqlError(9, 1037, "#HY001Out of memory"));

        assertCounts("{}", "1 ERROR 53200 SELECT: out of memory", "1 ERROR 1037 SELECT: Out of memory");
    }

    @Test
    void anApplicationsOwnErrorsAreNotQuoted() {
        flow.ask(postgres('Q', "CALL p()\0")).reply(postgresError("ERROR", "P0001", "alice is broke"));
        network.flow().ask(mysql(0, "\3CALL p()")).reply(mysqlError(1, 1644, "#45000alice is broke"));
        network.flow().ask(redis("EVAL script 0")).reply("-ERR alice is broke\r\n");

        assertCounts("{}", "1 REJECTED P0001 CALL", "1 REJECTED 1644 CALL", "1 REJECTED ERR EVAL");
    }

    @Test
    void idleSessionsThatAreEndedLoseNoCall() {
        flow.ask(postgres('Q', "SELECT 1\0")).reply(postgres('C', "SELECT 1\0") + READY);
        flow.reply(postgresError("FATAL", "57P01", "terminating connection")).serverCloses();
        network.flow()
                .ask("MAIL FROM:<>\r\n")
                .reply("250 Ok\r\n")
                .after(9_000)
                .reply("421 4.4.2 timeout\r\n")
                .serverCloses();
        network.flow().open().reply("HTTP/1.1 408 Request Timeout\r\n\r\n").serverCloses();

        assertCounts("{MAIL=1, SELECT=1}");
    }

    @Test
    void aGoodbyeDoesNotHideThatTheClientGaveUp() {
        flow.ask(postgres('Q', "SELECT 1\0"))
                .after(5_000)
                .ask(postgres('X', ""))
                .clientCloses();

        assertCounts("{}", "1 ABANDONED SELECT");
    }

    @Test
    void fullServersRefuseBeforeTheClientSpeaks() {
        flow.open()
                .reply("Ecould not fork new process for connection: Resource temporarily unavailable\n\0")
                .serverCloses();
        network.flow().open().reply(mysqlError(0, 1040, "Too many connections")).serverCloses();
        network.flow().open().reply("-ERR max number of clients reached\r\n").serverCloses();
        network.flow()
                .open()
                .reply("421 Too many concurrent SMTP connections\r\n")
                .serverCloses();

        assertCounts(
                "{}",
                "1 ERROR fork: could not fork new process for connection: Resource temporarily unavailable",
                "1 ERROR 1040: Too many connections",
                "1 ERROR maxclients: ERR max number of clients reached",
                "1 ERROR 421: Too many concurrent SMTP connections");
    }

    @Test
    void replicationIsAStream() {
        flow.reply(postgres('d', "wal"))
                .ask(postgres('d', "r" + "\0".repeat(33)))
                .after(900)
                .ask("more");
        network.flow().ask(redis("REPLCONF ACK 5")).reply(redis("SET a b")).ask(redis("REPLCONF ACK 9"));
        network.flow()
                .ask(mysql(0, "\16"))
                .reply(MYSQL_OK)
                .ask(mysql(0, "\22binlog"))
                .reply(MYSQL_OK)
                .ask(mysql(0, "\357ack"));

        assertCounts("{PING=1}");
    }

    @Test
    void mysqlNamesPreparedStatementsByTheirTextOrTheirResult() {
        String once = "\0\0\0\0\1\0\0\0";
        flow.ask(mysql(0, "\27\1" + once)).reply(MYSQL_OK);
        flow.ask(mysql(0, "\27\2" + once)).reply(mysql(1, "\1") + mysql(2, "\3def") + mysql(3, "\376\0\0\2\0\0\0"));
        flow.ask(mysql(0, "\26UPDATE t")).reply(mysql(1, "\0\3\0\0\0\0\0\0\0\0\0\0"));
        flow.ask(mysql(0, "\27\3" + once)).reply(mysqlError(1, 1205, "#HY000Lock wait timeout exceeded"));
        flow.ask(mysql(0, "\31\3\0\0\0"))
                .ask(mysql(0, "\3\0\1DELETE FROM t"))
                .reply(mysqlError(1, 0xffff, "\1\1\1\0\0\0\0"));
        flow.reply(MYSQL_OK).ask(mysql(0, "\31\2\0\0\0"));

        assertCounts("{DELETE=1, EXECUTE=1, SELECT=1}", "1 ERROR 1205 UPDATE: Lock wait timeout exceeded");
    }

    @Test
    void redisPairsTheRepliesOfOverlappingCommands() {
        flow.ask(redis("GET a") + redis("SET a b")).ask(redis("GET a")).reply("$7\r\n-OOM no\r\n");
        flow.ask(redis("SET a b"))
                .reply("-READONLY no\r\n*2\r\n:1\r\n*1\r\n$-1\r\n")
                .ask(redis("GET b"));
        flow.reply("-READONLY no\r\n-MOVED 1 10.0.0.3:6379\r\n");

        assertCounts("{GET=3}", "2 ERROR READONLY SET");
    }

    @Test
    void redisCountsALongPipelineByItsReplies() {
        flow.ask(redis("SET key " + "v".repeat(50)).repeat(50)).reply("+OK\r\n".repeat(49) + "-OOM no\r\n");

        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded()).isEqualTo(49);
        assertThat(failures(counts)).containsExactly("1 ERROR OOM");
    }

    @ParameterizedTest
    @CsvSource({"BRPOPLPUSH a b 0", "xreadgroup group g c block 0 streams s >"})
    void aBlockingReadIsNoHang(String command) {
        flow.ask(redis(command));

        assertThat(network.counts().getPolling()).isEqualTo(1);
        flow.clientCloses();
        assertCounts("{}");
    }

    @Test
    void redisLoginsAreNoCallsButCanFail() {
        flow.open().ask(redis("HELLO 3")).reply("-ERR unknown command `HELLO`, with args beginning with: `3`\r\n");
        flow.ask(redis("AUTH hunter")).reply("-WRONGPASS invalid username-password pair\r\n");
        flow.ask(redis("AUTH gatherer") + redis("GET a"))
                .reply("+OK\r\n$-1\r\n")
                .ask(redis("QUIT"));

        assertCounts("{GET=1}", "1 REJECTED WRONGPASS: WRONGPASS invalid username-password pair");
    }

    @Test
    void smtpPairsAPipelineAndQuotesTheFirstLine() {
        flow.open()
                .reply("220 mail.test\r\n")
                .ask("EHLO a\r\n")
                .reply("502 What?\r\n")
                .ask("HELO a\r\n")
                .reply("250 Hi\r\n");
        flow.ask("AUTH LOGIN\r\n").reply("334 VXNlcg==\r\n").ask("MAIL\r\n").reply("235 Ok\r\n");
        flow.ask("MAIL FROM:<>\r\nRCPT TO:<a>\r\nRCPT TO:<b>\r\nDATA\r\n")
                .reply("250 Ok\r\n451-Temporary local problem\r\n451 Bye\r\n250 Ok\r\n354 Go\r\n");
        flow.ask("Subject: x\r\n\r\n").ask("QUIT\r\n.\r\n").reply("250 Ok\r\n");

        assertCounts("{DATA=1, MAIL=1, RCPT=1}", "1 ERROR 451 RCPT: Temporary local problem");
    }

    private static String rows(int bytes) {
        return postgres('T', "c".repeat(bytes));
    }

    @Test
    void anErrorBeyondTheCapturedBytesIsUnknownUntilItsPortIsCapturedWhole() {
        network.withFilter();
        String timeout = postgresError("ERROR", "57014", "canceling statement due to statement timeout");
        for (int i = 0; i < 3; i++) {
            flow.ask(postgres('Q', "SELECT *\0")).reply(rows(900) + timeout).reply(READY);
        }

        assertCounts("{}", "2 ERROR 57014 SELECT: canceling statement due to statement timeout");
        assertThat(network.counts().getUnknown()).isEqualTo(1);
    }

    @Test
    void theEndOfALongResultShowsItsSuccess() {
        flow.ask(postgres('Q', "SELECT 1\0")).reply(postgres('D', "row").repeat(200));
        flow.reply("ow" + postgres('C', "SELECT 201\0") + READY);
        network.flow()
                .ask(mysql(0, "\3SELECT 1"))
                .reply(mysql(1, "\3row").repeat(200))
                .reply("ow" + mysql(9, "\376\0\0\2\0"));

        assertCounts("{SELECT=2}");
    }

    @Test
    void aResultThatIsCutOffHasFailed() {
        flow.ask(postgres('Q', "SELECT 1\0")).reply(rows(20)).serverCloses();
        network.flow()
                .ask(mysql(0, "\3SELECT 1"))
                .reply(mysql(1, "\1") + mysql(2, "\3def"))
                .serverCloses();
        network.flow().ask(redis("GET a")).reply("$900\r\nab").serverCloses();
        network.flow()
                .ask(fastCgi(1, "\0\1\0\0\0\0\0\0"))
                .reply(fastCgi(6, "Content-type: text/html\r\n\r\n<html>"))
                .serverCloses();

        assertCounts("{}", "2 DROPPED cut off SELECT", "1 DROPPED cut off GET", "1 DROPPED cut off");
    }

    @ParameterizedTest
    @CsvSource({"10", "3000"})
    void aReplyOfHttpIsCompleteWithItsLastByteOrChunk(int bytes) {
        network.withFilter();
        String body = "x".repeat(bytes);
        String chunk = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(bytes) + "\r\n"
                + body + "\r\n";
        String sized = "Content-Length: " + (bytes + 1) + "\r\n\r\n" + body;
        network.flow().ask(get("/")).reply(chunk + "0\r\n\r\n").serverCloses();
        network.flow().ask(get("/")).reply(chunk).reply("0\r\n").reply("\r\n").serverCloses();
        network.flow().ask(get("/")).reply(chunk).serverCloses();
        network.flow().ask(get("/")).reply("HTTP/1.1 200 OK\r\n" + sized + "x").serverCloses();
        network.flow()
                .ask(get("/cart"))
                .reply("HTTP/1.1 200 OK\r\n")
                .reply(sized)
                .serverCloses();

        assertCounts("{GET /*=3}", "2 DROPPED cut off GET /*");
    }

    @Test
    void anEventStreamNeverEndsAndIsNoHang() {
        flow.ask(get("/"))
                .reply("HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n");

        assertCounts("{GET /*=1}");
    }

    @Test
    void aCopyWaitsUntilItsDataIsAccepted() {
        flow.ask(postgres('Q', "COPY t FROM STDIN\0")).reply(postgres('G', "\0\0\0"));
        flow.ask(postgres('d', "1\n")).ask(postgres('c', ""));
        assertThat(network.counts().getWaitingList())
                .singleElement()
                .matches(waiting -> waiting.getOperation().equals("COPY"));

        flow.reply(postgresError("ERROR", "53200", "out of memory")).reply(READY);
        assertCounts("{}", "1 ERROR 53200 COPY: out of memory");
    }

    /** The segments may end anywhere. */
    @ParameterizedTest
    @CsvSource({"7", "100", "1448", "60000"})
    void longPipelinesAreCountedWhole(int segmentBytes) {
        network.withFilter();
        String sync = postgres('S', "");
        String done = postgres('2', "") + postgres('C', "INSERT 0 1\0");
        flow.ask(redis("PING")).reply("+PONG\r\n");
        send(flow::ask, redis("SET key value").repeat(1_000), segmentBytes);
        send(flow::reply, "+OK\r\n".repeat(1_000), segmentBytes);
        Flow database =
                network.flow().ask(postgres('P', "a\0INSERT\0\0\0") + sync).reply(postgres('1', "") + READY);
        send(database::ask, run("a").repeat(3) + sync + run("a").repeat(100) + sync, segmentBytes);
        database.reply(postgresError("ERROR", "40P01", "deadlock detected") + READY);
        send(database::reply, done.repeat(100) + READY, segmentBytes);

        CallCounts counts = network.counts();
        assertThat(counts.getOperationsMap()).containsEntry("SET", 1_000).containsEntry("INSERT", 100);
        assertThat(counts.getSucceeded()).isEqualTo(1_101);
        assertThat(counts.getUnknown()).isZero();
        assertThat(failures(counts)).containsExactly("1 REJECTED 40P01 INSERT: deadlock detected");
    }

    private static void send(Consumer<String> side, String bytes, int segmentBytes) {
        for (int at = 0; at < bytes.length(); at += segmentBytes) {
            side.accept(bytes.substring(at, Math.min(bytes.length(), at + segmentBytes)));
        }
    }

    @Test
    void theHostHeaderNamesAServerUnlessAProxyHasPassedItOn() {
        flow.open().ask("GET / HTTP/1.1\r\nhost: a.test:7000\r\n\r\n").reply(OK);
        flow.ask("GET / HTTP/1.1\r\nHost: b.test\r\n\r\n").reply(OK);
        flow.ask("GET / HTTP/1.1\r\nHost: c.test\r\nX-Forwarded-For: 192.0.2.1\r\n\r\n")
                .reply(OK);

        assertThat(network.window().getRowsList())
                .filteredOn(row -> row.getCounts().getSucceeded() > 0)
                .map(row -> row.getServerName() + " " + row.getCounts().getSucceeded())
                .containsExactly("a.test 1", "b.test 2");
    }

    @Test
    void aProxyHeaderHidesNoHandshake() {
        flow.open().ask("PROXY TCP4 192.0.2.1 10.0.0.2 1 443\r\n").play(Flow.transcript("tls13-expired"));
        network.flow().open().ask("\r\n\r\n\0\r\nQUIT\n\40\0\0\0" + get("/")).reply("HTTP/1.1 503 \r\n\r\n");

        assertCounts(
                "{}",
                "1 HANDSHAKE certificate expired: the client ends the TLS handshake: certificate expired",
                "1 ERROR 503 GET /*");
    }

    /** Of TLS 1.3, with so many bytes of content. */
    private static String record(int content) {
        return "\27\3\3" + (char) ((content + 17) >> 8) + (char) ((content + 17) & 0xff) + "x".repeat(content + 17);
    }

    private Flow shakeHands() {
        return network.flow()
                .open()
                .play(Flow.transcript("tls13-slow").subList(0, 2))
                .ask(record(52));
    }

    @Test
    void aSingleTicketIsNoAnswer() {
        shakeHands().ask(record(200)).reply(record(250)).after(5_000).clientCloses();
        assertThat(network.counts().getUnknown())
                .as("nothing is known of the server yet")
                .isEqualTo(1);

        shakeHands().ask(record(200)).reply(record(250)).reply(record(900)).clientCloses();
        Flow hanging = shakeHands().ask(record(200)).reply(record(250));
        assertThat(network.counts().hasWaits()).isTrue();
        hanging.clientCloses();
        assertCounts("{}", "1 ABANDONED");
        assertThat(network.counts().getSucceeded()).isEqualTo(1);
    }

    @Test
    void theControlFramesOfHttp2InsideTlsAreNoCalls() {
        flow.ask(record(80)).reply(record(300)).ask(record(30)).reply(record(17));
        flow.reply(record(17)).ask(record(17)).ask(record(13));
        assertCounts("{}");

        flow.ask(record(13)).reply(record(300));
        flow.ask(record(80)).reply(record(30)).ask(record(17));
        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded())
                .as("with a request as short as a control frame")
                .isEqualTo(2);
        assertThat(counts.hasWaits()).as("a ping is no answer").isTrue();
    }

    @Test
    void aServerCanRejectAClientsCertificateAfterItsLastFlight() {
        flow.open()
                .play(Flow.transcript("tls12-slow").subList(0, 3))
                .reply("\25\3\3\0\2\2\50")
                .serverCloses();

        assertCounts("{}", "1 HANDSHAKE handshake failure: the server ends the TLS handshake: handshake failure");
    }
}
