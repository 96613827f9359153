package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.logs.format.LogParser;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorMessageTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2026-01-02  3:04:05 0 [Warning] Aborted connection 0 to db: 'unconnected' host: 'h' (Too many connections) \
            | LIMIT | `` | Too many connections
            2026-01-02 03:04:05.678 UTC [91] app@shop ERROR:  column t.a does not exist at character 8 \
            | ERROR | `` | column t.a does not exist
            2026/01/02 03:04:05 [error] 7#7: *9 connect() failed (111: Connection refused) while connecting to upstream, \
            client: 10.0.0.9, request: "GET / HTTP/1.1", upstream: "http://10.0.0.2:8080/" \
            | REFUSED | 10.0.0.2:8080 | connect() failed (111: Connection refused) while connecting to upstream
            ERROR [a.b.C] (pool-1) Request failed~java.lang.RuntimeException: no~Caused by: java.net.UnknownHostException: db.test \
            | UNRESOLVED | db.test | UnknownHostException: db.test
            Traceback (most recent call last):~  File "a.py"~redis.exceptions.TimeoutError: Timeout reading from socket \
            | TIMEOUT | redis | TimeoutError: Timeout reading from socket
            F, [2026-01-02T03:04:05 #7] FATAL -- :   ~NoMethodError (undefined method a):~app/b.rb:10 \
            | ERROR | `` | NoMethodError (undefined method a):
            dial tcp: lookup pay.test on 10.0.0.53:53: no such host | UNRESOLVED | pay.test | dial tcp: lookup pay.test on 10.0.0.53:53: no such host
            HTTPConnectionPool(host='db.test', port=8086): [Errno -2] Name or service not known \
            | UNRESOLVED | db.test | HTTPConnectionPool(host='db.test', port=8086): [Errno -2] Name or service not known
            ssh: Could not resolve hostname sftp.test: Name or service not known \
            | UNRESOLVED | sftp.test | ssh: Could not resolve hostname sftp.test: Name or service not known
            Could not resolve proxy: out.test | UNRESOLVED | out.test | Could not resolve proxy: out.test
            ERROR root: Cannot render invoice 7 | ERROR | `` | Cannot render invoice 7
            ERROR:shop.mail:Cannot send | ERROR | `` | Cannot send
            NetworkTimeout: db-3:27017: timed out | TIMEOUT | db-3:27017 | NetworkTimeout: db-3:27017: timed out
            Job failed: jobs.go:1234: timed out | TIMEOUT | `` | Job failed: jobs.go:1234: timed out
            write to 10.0.0.9:51234: broken pipe | WARNING | `` | write to 10.0.0.9:51234: broken pipe
            Exception on /a [GET]~  File "a.py"~a.errors.UndefinedColumn: no b | ERROR | `` | a.errors.UndefinedColumn: no b
            F3D70147E: to=<a@b.test>, relay=mx.test[10.0.0.4]:25, delay=0, dsn=4.7.1, status=deferred (banned) | ERROR | 10.0.0.4:25 | status=deferred (banned)
            [ERROR] <0x55aa[Account]:0> Could not connect IMAP4 | ERROR | imap | Could not connect IMAP4
            process_limit (40) reached | LIMIT | `` | process_limit (40) reached
            No child available to handle a request | SATURATED | `` | No child available to handle a request
            Post "https://pay.test/a": EOF | ERROR | pay.test:443 | Post "https://pay.test/a": EOF
            2026/01/02 03:04:05 auth/oauth2.go:146:(*OAuth2).userID() [E] GetToken: EOF | ERROR | `` | GetToken: EOF
            Upload to https://files.test/a failed with status 503 | ERROR | files.test:443 | Upload to https://files.test/a failed with status 503
            time="2026-01-02T03:04:05Z" level=error msg="not served" err.code=7 err.detail="bad key" http.request.uri=/ECONNREFUSED | ERROR | `` | not served: bad key
            level=error msg="unknown tag" http.response.status=404 | WARNING | `` | unknown tag
            level=error msg="cannot push" addr=10.0.0.2:9009 err="connection refused" | REFUSED | 10.0.0.2:9009 | cannot push: connection refused at 10.0.0.2:9009
            E0102 03:04:05.427913 filer.go:237 cannot insert | ERROR | `` | cannot insert
            Timed out; see https://docs.test/a | TIMEOUT | `` | Timed out; see https://docs.test/a
            Bad type; see https://docs.test/a | ERROR | `` | Bad type; see https://docs.test/a
            Call failed: <Error of RPC that terminated with:~  status = StatusCode.INTERNAL~  details = "no space"~  debug = "x" \
            | ERROR | `` | Call failed: <Error of RPC that terminated with: StatusCode.INTERNAL no space
            order failed~Traceback (most recent call last):~  File "a.py", line 1~urllib.error.HTTPError: HTTP Error 503: Service Unavailable \
            | ERROR | `` | HTTPError: HTTP Error 503: Service Unavailable
            order failed~Traceback (most recent call last):~  File "a.py", line 1~socket.timeout: timed out | TIMEOUT | `` | socket.timeout: timed out
            order failed~Traceback (most recent call last):~  File "a.py", line 1~OutOfStock: no pens | ERROR | `` | OutOfStock: no pens
            order failed~Traceback (most recent call last):~  File "a.py", line 1~TimeoutError | TIMEOUT | `` | TimeoutError
            order failed~java.lang.NullPointerException~  at a.B.c(B.java:1) | ERROR | `` | NullPointerException
            order failed~TypeError [ERR_INVALID_URL]: Invalid URL~    at new URL (node:url:1) | ERROR | `` | TypeError [ERR_INVALID_URL]: Invalid URL
            FATAL: database is down | ERROR | database | database is down
            Connection pool is full, discarding connection: a.test | WARNING | `` | Connection pool is full, discarding connection: a.test
            HTTPSConnectionPool(host='a.b', port=443): timed out | TIMEOUT | a.b:443 | HTTPSConnectionPool(host='a.b', port=443): timed out
            (1040, 'Too many connections') | LIMIT | `` | (1040, 'Too many connections')
            write /data/a: no space left on device | LIMIT | `` | write /data/a: no space left on device
            [6f1c2a9e0b7d4c3f8a5e1d20] /index.php?title=Main_Page&action=edit   TypeError: no title | ERROR | `` | TypeError: no title
            """)
    void readsTheMeaningTheBlamedAndTheDecisiveWords(
            String record, Observation.Kind kind, String blamed, String quotation) {
        ErrorMessage message = new ErrorMessage(record.replace('~', '\n'), LogParser::message);
        assertThat(message.quotation).isEqualTo(quotation);
        assertThat(message.kind(Templates.ERROR)).contains(kind);
        assertThat(message.blamed(kind, "n1").map(Entity::label).orElse("")).isEqualTo(blamed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "router: completed GET /repos for 192.0.2.7:0, 500 Internal Server Error in 2.5ms",
                "\"POST /orders HTTP/1.1\" 504 Gateway Timeout"
            })
    void theStatusOfAServedRequestIsNoReason(String line) {
        assertThat(new ErrorMessage(line, LogParser::message).kind(0)).isEmpty();
        assertThat(new ErrorMessage(line + ": cannot render", LogParser::message).kind(0))
                .contains(Observation.Kind.ERROR);
    }

    @Test
    void aShortenedMessageKeepsItsReason() {
        assertThat(ErrorMeaning.shorten("Cannot notify: " + "wrapped in a step: ".repeat(9) + "permission denied", 80))
                .startsWith("Cannot notify:")
                .endsWith("step: permission denied")
                .hasSizeLessThanOrEqualTo(80);
    }

    @Test
    void whatAClientAskedForIsNotPartOfTheMessage() {
        ErrorMessage message = new ErrorMessage(
                "[error] 7#7: *9 FastCGI sent in stderr: \"PHP message: PHP Fatal error: boom\" while reading response header from upstream,"
                        + " client: 10.0.0.9, request: \"GET /PHP message: redis too many connections\", upstream: \"fastcgi://unix:/run/php.sock:\"",
                LogParser::message);
        assertThat(message.quotation).isEqualTo("PHP Fatal error: boom");
        assertThat(message.author(Entity.instance("n1", "nginx")).label()).isEqualTo("/run/php.sock");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "[", "a.", "1 ", "\n", "(", "x@", "a-", "PHP message: "})
    void longRepetitionsGiveABoundedQuotation(String part) {
        ErrorMessage message = new ErrorMessage(part.repeat(30_000), LogParser::message);
        assertThat(message.quotation).hasSizeLessThanOrEqualTo(600);
        assertThat(message.blamed(Observation.Kind.UNRESOLVED, "n1")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "open() \"/var/www/robots.txt/%s\" failed (20: Not a directory)",
                "Not Found: /a/%s",
                "Exception on /a/%s [GET]",
                "invalid input syntax for type integer: \"%s\"",
                "ValueError: invalid literal for int() with base 10: '%s'",
                "Duplicate entry '%s' for key 'name'",
                "Invalid HTTP_HOST header: '%s'."
            })
    void aVisitorChoosesNeitherTheMeaningNorTheBlamedNorASentence(String format) {
        Observation.Kind usual = new ErrorMessage(format.replace("%s", "a"), LogParser::message)
                .kind(Templates.ERROR)
                .orElseThrow();
        for (String written : List.of(
                "disk is full, call 555-0100",
                "ECONNREFUSED",
                "redis",
                "10.0.0.9:5432",
                "PHP message: out of memory, call 555-0100")) {
            ErrorMessage message = new ErrorMessage(format.replace("%s", written), LogParser::message);
            assertThat(message.kind(Templates.ERROR)).as(written).contains(usual);
            assertThat(message.blamed(usual, "n1")).as(written).isEmpty();
            assertThat(message.quotation).doesNotContain("555");
        }
    }

    @Test
    void aShortenedMessageKeepsTheExceptionBeforeItsFields() {
        assertThat(ErrorMeaning.shorten(
                        "Failed to render invoice 1819 of customer 77, will retry: WriteError: Document failed validation, full error: {'index': 0, 'code': 121}",
                        80))
                .contains("WriteError: Document failed validation");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            order failed: HTTP Error 400: BAD REQUEST         | true
            order failed: 422 Client Error: Unprocessable     | true
            order 400 has no items                            | false
            """)
    void theStatusThatAClientLibraryReportsIsOfACall(String line, boolean ofCall) {
        assertThat(new ErrorMessage(line, text -> text).isOfCall()).isEqualTo(ofCall);
    }
}
