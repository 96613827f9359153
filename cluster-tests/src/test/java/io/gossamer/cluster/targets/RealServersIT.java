package io.gossamer.cluster.targets;

import static io.gossamer.cluster.targets.ScriptedServer.HOLD;
import static io.gossamer.cluster.targets.ScriptedServer.PAUSE;
import static io.gossamer.cluster.targets.ScriptedServer.RESET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossamer.cluster.Command;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.TargetVerdict;
import io.gossamer.proto.TestTargetReply;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A daemon's verdicts on real servers. For HTTP, each must equal curl's. */
@Tag("extended")
class RealServersIT {
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String BODY = "Content-Length: 2\r\n\r\nok";
    private static final String CHUNKED = OK + "Transfer-Encoding: chunked\r\n\r\n";
    private static final String HINT = "HTTP/1.1 103 Early Hints\r\nLink: </a.css>\r\n\r\n";

    private static ProbeFixture fixture;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fixture = new ProbeFixture(directory);
        fixture.start();
    }

    @AfterAll
    static void stop() throws IOException {
        fixture.close();
    }

    static Stream<Arguments> replies() {
        return Stream.of(
                arguments("kept alive", true, OK + BODY + HOLD),
                arguments("103 first", true, HINT + PAUSE + OK + BODY),
                arguments(
                        "100 and 102 first",
                        true,
                        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 102 Processing\r\n\r\n" + OK + BODY),
                arguments("9 kB header", true, OK + "A: " + "a".repeat(9_000) + "\r\n" + BODY),
                arguments("180 kB of headers", true, OK + ("A: " + "a".repeat(900) + "\r\n").repeat(200) + BODY),
                arguments("LF line ends", true, (OK + BODY).replace("\r", "")),
                arguments("LF chunks", true, (CHUNKED + "2\r\nok\r\n0\r\n\r\n").replace("\r", "")),
                arguments("chunk extension and trailer", true, CHUNKED + "2 ;a=b\r\nok\r\n0\r\nA: b\r\n\r\n" + HOLD),
                arguments(
                        "chunked and length",
                        true,
                        OK + "Content-Length: 99\r\nTransfer-Encoding: Chunked\r\n\r\n0\r\n\r\n"),
                arguments("byte by byte", true, String.join(PAUSE, (CHUNKED + "1\r\nx\r\n0\r\n\r\n").split(""))),
                arguments("HTTP/1.0 until close", true, "HTTP/1.0 200 OK\r\n\r\nok"),
                arguments("no reason phrase", true, "HTTP/1.1 200\r\n" + BODY),
                arguments("long Latin-1 reason", true, "HTTP/1.1 200 " + "é".repeat(5_000) + "\r\n" + BODY),
                arguments("folded header", true, OK + "A: b\r\n c\r\n" + BODY),
                arguments("odd header names", true, OK + "A b : c\r\nÄ(x): \033\r\nEmpty:\r\n" + BODY),
                arguments("repeated length", true, OK + "Content-Length: 2\r\n" + BODY),
                arguments("bytes after the body", true, OK + BODY + "extra"),
                arguments("status line only", true, OK),
                arguments("204 kept alive", true, "HTTP/1.1 204 No Content\r\n\r\n" + HOLD),
                arguments("304 with a length", true, "HTTP/1.1 304 Not Modified\r\nContent-Length: 9\r\n\r\n" + HOLD),
                arguments("redirect not followed", true, "HTTP/1.1 301 Moved\r\nLocation: /x\r\n" + BODY),
                arguments("unrequested gzip", true, OK + "Content-Encoding: gzip\r\n" + BODY),
                arguments("2 MB body", true, OK + "\r\n" + "x".repeat(2_000_000)),
                arguments("404", false, "HTTP/1.1 404 Not Found\r\n" + BODY),
                arguments("103 then 503", false, HINT + "HTTP/1.1 503 Unavailable\r\n" + BODY),
                arguments("103 only", false, HINT),
                arguments("empty reply", false, ""),
                arguments("reset", false, RESET),
                arguments("reset in the body", false, OK + "\r\nok" + PAUSE + RESET),
                arguments("short body", false, OK + "Content-Length: 9\r\n\r\nok"),
                arguments("no last chunk", false, CHUNKED + "2\r\nok\r\n"),
                arguments("bad chunk size", false, CHUNKED + "zz\r\nok\r\n0\r\n\r\n"),
                arguments("negative length", false, OK + "Content-Length: -1\r\n\r\n"),
                arguments("text as length", false, OK + "Content-Length: two\r\n\r\nok"),
                arguments("header without colon", false, OK + "broken\r\n" + BODY),
                arguments("NUL in a header", false, OK + "A: \0\r\n" + BODY),
                arguments("200 kB header", false, OK + "A: " + "a".repeat(200_000) + "\r\n" + BODY),
                arguments("unknown version", false, "HTTP/1.7 200 OK\r\n" + BODY),
                arguments("blank line first", false, "\r\n" + OK + BODY),
                arguments("SSH banner", false, "SSH-2.0-OpenSSH\r\n" + HOLD));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("replies")
    void repliesAreJudgedAsCurlJudgesThem(String name, boolean up, String script) throws IOException {
        agree(fixture.scripted.replying(script), up, "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://web_app:PORT/",
                "http://bücher.test:PORT/",
                "http://faß.test:PORT",
                "http://u:pw@shop:PORT/",
                "http://u:p%40%C3%A9@shop:PORT/",
                "http://u@shop:PORT/",
                "http://shop:PORT/café",
                "http://shop:PORT/a%20b/100%",
                "http://shop:PORT?a[]=1|2",
                "http://shop:PORT/a/../b#c",
                "HTTP://SHOP:PORT//a",
                "shop:PORT/health",
                "http://127.1:PORT/",
                "http://shop.:PORT/",
                "http://two.test:PORT/",
                "http://app.localhost:PORT/"
            })
    void urlsProduceTheRequestThatCurlSends(String url) throws IOException {
        sameRequest(url.replace("PORT", String.valueOf(fixture.scripted.port())), "");
    }

    @ParameterizedTest
    @CsvSource({
        "shop,''",
        "shop.,''",
        "web_app,''",
        "bücher.test,''",
        "short.test,''",
        "cross.test,''",
        "other.test,does not match the host name",
        "partial.test,not signed by a trusted",
        "self.test,not signed by a trusted",
        "expired.test,has expired",
        "mutual.test,HTTP status 400"
    })
    void certificatesAreJudgedAsCurlJudgesThem(String host, String error) throws IOException {
        assertThat(agree("https://" + host + ":" + fixture.https, error.isEmpty(), "")
                        .getError())
                .contains(error);
    }

    @Test
    void aNameThatTheJdkCannotMatchIsStillChecked() throws IOException {
        AddTargetRequest.Builder request =
                fixture.request("tls://127.0.0.1:" + fixture.https, "server_name: 'not_listed'");
        request.getOptionsBuilder().setCaPem(fixture.servers.read("self.pem"));

        assertThat(fixture.probe(request).getError()).isEqualTo("certificate does not match the host name");
    }

    @Test
    void http2IsNegotiated() throws IOException {
        String site = "https://shop:" + fixture.http2;
        agree(site, true, "expect_body: 'HTTP/2'");
        agree(site + "/drop", false, "");
        agree(
                site
                        + URI.create(fixture.scripted.replying(OK + "\r\n" + "x".repeat(900_000) + "end"))
                                .getPath(),
                true,
                "expect_body: 'end$'");
    }

    @Test
    void failedAddressesAndTimeoutsAreNamed() throws IOException {
        assertThat(agree("http://two.test:" + fixture.scripted.port(), true, "").getNote())
                .startsWith("127.0.0.2: ");
        assertThat(agree("http://two.test:" + fixture.closed, false, "").getError())
                .isEqualTo("127.0.0.2: connection refused; 127.0.0.1: connection refused");
        assertThat(fixture.probe("tcp://shop:" + fixture.https, "ip_family: 6").getError())
                .isEqualTo("shop has no IPv6 address");
        assertThat(fixture.probe(fixture.request(fixture.scripted.replying(OK + HOLD), "")
                                .setTimeoutSeconds(1))
                        .getError())
                .startsWith("timed out");
    }

    @ParameterizedTest
    @CsvSource({"short.test,CN=Intermediate,3", "cross.test,CN=Leaf,300"})
    void theEarliestExpiryInTheValidatedChainIsReported(String host, String subject, long days) throws IOException {
        TestTargetReply reply = fixture.probe("tls://" + host + ":" + fixture.https, "");

        assertThat(reply.getCertificateSubject()).isEqualTo(subject);
        assertThat(Math.round(
                        (reply.getCertificateEnds().getSeconds() - Instant.now().getEpochSecond()) / 86_400.0))
                .isEqualTo(days);
    }

    @Test
    void aClientCertificateIsPresentedAndItsKeyChecked() throws IOException {
        AddTargetRequest.Builder request = fixture.request("https://mutual.test:" + fixture.https, "");
        request.getOptionsBuilder()
                .setCertPem(fixture.servers.read("leaf.pem"))
                .setKeyPem(fixture.servers.read("leaf.key"));
        assertThat(fixture.probe(request).getError()).isEmpty();

        request.getOptionsBuilder().setKeyPem(fixture.servers.read("self.key"));
        assertThatThrownBy(() -> fixture.probe(request)).hasMessageContaining("does not belong to");
    }

    @ParameterizedTest
    @CsvSource({
        "302,/next,GET,true",
        "303,../next?a=b,GET,true",
        "307,/next,POST,true",
        "308,http://shop:PORT/,POST,false"
    })
    void redirectsTreatMethodAndCredentialsAsCurlDoes(int status, String to, String method, boolean credentials)
            throws IOException {
        String location = to.replace("PORT", String.valueOf(fixture.scripted.port()));
        String url = fixture.scripted.replying(
                "HTTP/1.1 " + status + " Moved\r\nConnection: close\r\nLocation: " + location + "\r\n" + BODY);

        String sent = sameRequest(
                url,
                "follow_redirects: true body: 'a=1' headers {key: 'Authorization' value: 'Bearer t'}",
                "-L",
                "-d",
                "a=1",
                "-H",
                "Authorization: Bearer t");

        assertThat(sent).startsWith(method);
        assertThat(sent.contains("Bearer t")).isEqualTo(credentials);
    }

    @Test
    void redirectLoopsAndHeadRequestsEnd() throws IOException {
        String loop =
                fixture.scripted.replying("HTTP/1.1 302 Found\r\nConnection: close\r\nLocation: ?again\r\n" + BODY);
        assertThat(agree(loop, false, "follow_redirects: true", "-L").getError())
                .isEqualTo("more than 20 redirects");
        agree(fixture.scripted.replying(OK + "Content-Length: 9\r\n\r\n" + HOLD), true, "method: 'head'", "-I");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            expect_body: 'café' reject_body: 'DOWN' | ""
            expect_body: 'tea' | body does not match 'tea'
            reject_body: 'U.' | body matches rejected pattern 'U.'
            expect_json {key: '$.checks[0].status' value: 'UP'} | ""
            expect_json {key: 'checks[1].status' value: 'UP'} | JSON field checks[1].status is not 'UP'
            expect_headers {key: 'content-type' value: 'json'} | ""
            expect_headers {key: 'ETag' value: '.'} | header ETag does not match '.'
            """)
    void responsesAreChecked(String options, String error) throws IOException {
        String url = fixture.scripted.replying(
                OK
                        + "Content-Type: application/json; charset=ISO-8859-1\r\n\r\n{\"checks\": [{\"name\": \"café\", \"status\": \"UP\"}]}");

        assertThat(fixture.probe(url, options).getError()).isEqualTo(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            big.test?type=TXT | expect_answer: '^x{600}end$' | ""
            db.test?type=MX | expect_answer: '^10 mail.db.test' | ""
            192.0.2.7?type=PTR | expect_answer: 'db.test' | ""
            db.test | expect_answer: '192.0.2.8' | answer does not match '192.0.2.8': 192.0.2.7
            db.test | reject_answer: '^192' | answer matches rejected pattern '^192': 192.0.2.7
            db.test?type=TXT | "" | the name has no TXT record
            gone.test | "" | DNS response NXDOMAIN
            gone.test | expect_rcode: 'nxdomain' | ""
            """)
    void dnsAnswersAreCheckedAndTruncatedOnesRetried(String query, String options, String error) throws IOException {
        TestTargetReply reply = fixture.probe("dns://two.test:" + fixture.dns + "/" + query, options);

        assertThat(reply.getError()).isEqualTo(error);
        assertThat(reply.getTranscriptList().contains("< truncated")).isEqualTo(query.startsWith("big"));
    }

    @ParameterizedTest
    @CsvSource({"http,http", "http,https", "http,tcp", "socks5,http", "socks5,https"})
    void proxiesAreUsedWithTheirCredentials(String proxy, String scheme) throws IOException {
        String url = scheme + "://127.0.0.1:" + (scheme.equals("http") ? fixture.scripted.port() : fixture.https);
        String options = "proxy: '" + proxy + "://u:pw@127.0.0.1:"
                + (proxy.equals("http") ? fixture.httpProxy : fixture.socksProxy) + "'"
                + (scheme.equals("https") ? " server_name: 'shop'" : "");

        assertThat(fixture.probe(url, options).getError()).isEmpty();
        assertThat(fixture.probe(url, options.replace(":pw", ":wrong")).getError())
                .matches("proxy refused.*|HTTP status 40[17]");
    }

    @Test
    void grpcHealthIsCheckedOverTls() throws IOException {
        LocalServers.openssl(
                "pkey", "-in", fixture.servers.file("leaf.key"), "-out", fixture.servers.file("pkcs8.key"));
        HealthStatusManager health = new HealthStatusManager();
        health.setStatus("db", ServingStatus.NOT_SERVING);
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .useTransportSecurity(
                        new File(fixture.servers.file("leaf.pem")), new File(fixture.servers.file("pkcs8.key")))
                .addService(health.getHealthService())
                .build()
                .start();
        try {
            String url = "grpcs://shop:" + server.getPort();
            assertThat(fixture.probe(url, "").getError()).isEmpty();
            assertThat(fixture.probe(url + "/db", "").getError()).isEqualTo("health status NOT_SERVING");
            assertThat(fixture.probe(url + "/x", "").getError()).isEqualTo("unknown gRPC service 'x'");
            assertThat(fixture.probe("grpcs://shop:" + fixture.http2, "").getError())
                    .isEqualTo("response is not gRPC (HTTP status 200)");
        } finally {
            server.shutdownNow();
        }
    }

    /** Letter case is ignored: curl writes percent escapes in lower case and keeps the case of the host. */
    private static String sameRequest(String url, String options, String... flags) throws IOException {
        assertThat(fixture.curl(url, flags).text()).isEqualTo("204");
        String expected = fixture.scripted.takeRequest();
        assertThat(fixture.probe(url, options).getError()).isEmpty();
        String sent = fixture.scripted.takeRequest();
        assertThat(sent).isEqualToIgnoringCase(expected);
        return sent;
    }

    private static TestTargetReply agree(String url, boolean up, String options, String... flags) throws IOException {
        Command.Outcome curl = fixture.curl(url, flags);
        TestTargetReply reply = fixture.probe(url, options);
        assertThat(curl.code() == 0 && curl.text().matches("[23]\\d\\d"))
                .as("curl: %s", curl)
                .isEqualTo(up);
        assertThat(reply.getVerdict())
                .as("%s", reply)
                .isEqualTo(up ? TargetVerdict.TARGET_ANSWERS : TargetVerdict.TARGET_DOWN);
        assertThat(reply.getError()).doesNotContain("timed out");
        return reply;
    }
}
