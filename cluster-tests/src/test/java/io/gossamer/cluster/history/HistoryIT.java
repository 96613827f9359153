package io.gossamer.cluster.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.util.JsonFormat;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.bench.history.PrometheusProcess;
import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.cluster.Needs;
import io.gossamer.history.reports.export.Column;
import io.gossamer.history.reports.export.ExportFormat;
import io.gossamer.history.reports.export.RowWriter;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PeriodFigures;
import io.gossamer.proto.ReportLine;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three daemons that start on a {@link KnownMonth}, checked with the programs that consume their output. */
@Tag("extended")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HistoryIT {
    private static final int WAIT_SECONDS = 180;
    private static final int SPANS = 9000;
    private static final String SINCE = Instant.ofEpochMilli(KnownMonth.START).toString();
    private static final String UNTIL = Instant.ofEpochMilli(KnownMonth.END).toString();
    private static final String MONTH = "--since " + SINCE + " --until " + UNTIL;
    private static final Path CONFIG = ClusterTest.checkout().resolve("config");
    /** Reports are left here, to be looked at. */
    private static final Path REPORTS = ClusterTest.checkout().resolve("cluster-tests/target/reports");

    @TempDir
    static Path dir;

    private static MeshProcesses mesh;
    private static GreenMail mail;
    private static DaemonProcess n1;
    private static DaemonProcess n2;
    private static DaemonProcess n3;
    private static long lastSpanId;

    @BeforeAll
    static void start() throws Exception {
        mail = new GreenMail(new ServerSetup(FreePorts.block(), "127.0.0.1", "smtp"));
        mail.getSmtp().getServerSetup().setServerStartupTimeout(60_000);
        mail.getSmtp().getServerSetup().setStartTlsEnabled(false);
        mail.start();
        mesh = new MeshProcesses(ClusterTest.launcher(), Files.createDirectory(dir.resolve("mesh")));
        n1 = mesh.add("n1", List.of(), settings("eu", "web"));
        n2 = mesh.add("n2", List.of(n1.gossipAddress()), settings("eu", "db"));
        n3 = mesh.add("n3", List.of(n1.gossipAddress()), settings("us", "db"));
        KnownMonth.write(mesh.daemons());
        for (DaemonProcess node : mesh.daemons()) {
            node.start();
        }
        mesh.awaitComplete(WAIT_SECONDS);
        mesh.awaitVoters(3, WAIT_SECONDS);
        n1.api()
                .addTarget(AddTargetRequest.newBuilder()
                        .setName("open")
                        .setUrl("tcp://127.0.0.1:" + n1.port(4))
                        .setEverySeconds(2)
                        .build());
        n1.api()
                .addTarget(AddTargetRequest.newBuilder()
                        .setName("broken")
                        .setUrl("http://127.0.0.1:" + n1.port(4) + "/api/v1/no-such-route")
                        .setEverySeconds(2)
                        .build());
        sendSpans(n2, "cart", SPANS);
        for (DaemonProcess node : mesh.daemons()) {
            Await.until(
                    "backfill",
                    WAIT_SECONDS,
                    () -> Instant.parse(http(node)
                                            .json("/api/v1/history-usage")
                                            .get("rolledUpUntil")
                                            .getAsString())
                                    .toEpochMilli()
                            >= KnownMonth.END);
        }
        Await.until(
                "all names are archived",
                WAIT_SECONDS,
                () -> !cli(n1, "availability " + MONTH).contains("(none)"));
        Files.createDirectories(REPORTS);
    }

    private static Map<String, String> settings(String zone, String role) {
        return Map.of(
                "node.zone",
                zone,
                "node.tags",
                "{role: " + role + "}",
                "probe.period",
                "2s",
                "api.link_metrics",
                "true",
                "reports.min_coverage",
                "92%",
                "reports.objectives",
                "[{name: Inside Europe, from: zone=eu, to: zone=eu}, {name: Shop, target: shop, availability: 99.5%}, {name: Asia, from: zone=asia}]",
                "reports.schedules",
                "[{name: Operations, every: month, receiver: managers}]",
                "alerting.receivers",
                "[{name: managers, type: email, alerts: false, from: a@example.org, to: [b@example.org], smtp: 'smtp://127.0.0.1:"
                        + mail.getSmtp().getPort() + "'}]");
    }

    @AfterAll
    static void stop() throws IOException {
        mail.stop();
        Files.writeString(REPORTS.resolveSibling("history-daemons.log"), mesh.tails(100));
        mesh.close();
    }

    @Test
    void reportHasTheKnownFigures() throws Exception {
        NetworkReport report = report(MONTH);
        PeriodFigures all = report.getOverall().getCurrent();
        double linkHours = (6 * 28 - 2) * 24;
        assertThat(all.getSent()).isEqualTo(Math.round(linkHours * 20));
        assertThat(all.getLost()).isEqualTo(12 * 20 + 48);
        assertThat(all.getDownSeconds()).isEqualTo(12 * 3600);
        assertThat(all.getDegradedSeconds()).isEqualTo(24 * 3600);
        assertThat(all.getAvailabilityRatio()).isCloseTo(1 - 12 / linkHours, withinPercentage(1e-9));
        assertThat(all.getCoverageRatio()).isCloseTo(83 / 90.0, withinPercentage(1e-9));
        assertThat(report.getOverall().getPrevious().getAvailabilityRatio()).isEqualTo(1);
        assertThat(report.getOverall().getPrevious().getCoverageRatio()).isCloseTo(1 / 3.0, withinPercentage(1e-9));
        assertThat(IntStream.range(0, 30).filter(day -> !report.getSteps(day).hasAvailabilityRatio()))
                .containsExactly(10, 11);
        assertThat(report.getObjectivesList())
                .map(line -> line.getName() + ": " + line.getResult())
                .containsExactly(
                        "All links: missed",
                        "All targets: missed",
                        "Inside Europe: incomplete",
                        "Shop: met",
                        "Asia: no data");
        assertThat(report.getZonePairsList()).map(ReportLine::getName).containsExactly("eu → us", "us → eu", "eu → eu");
        assertThat(report.getZonePairs(1).getCurrent().getRttP50Seconds()).isCloseTo(0.080, withinPercentage(1));
        assertThat(report.getZonePairs(1).getCurrent().getRttP99Seconds())
                .isCloseTo(0.080 * Math.exp(0.2326), withinPercentage(2));
        assertThat(report.getWorstLinksList().subList(0, 3))
                .map(ReportLine::getName)
                .containsExactlyInAnyOrder("n1 → n3", "n3 → n1", "n2 → n3");
        assertThat(report.getTargets(0).getCurrent().getAvailabilityRatio())
                .isCloseTo(1 - 1 / 672.0, withinPercentage(1e-9));
        assertThat(report.getIncidentsList())
                .map(PastIncident::getRule)
                .containsExactly("link_down", "link_loss", "target_down");
        assertThat(report.getPreviousIncidentCount()).isEqualTo(1);
        assertThat(report("--since 30d").getServicesList())
                .map(service -> service.getName() + " " + service.getRequests() + " " + service.getErrors())
                .contains("cart 9000 900");
    }

    @Test
    void reportRendersAsHtmlAndPdf() throws Exception {
        cli(n3, "report " + MONTH + " --out", REPORTS.resolve("month.html"));
        assertThat(Files.readString(REPORTS.resolve("month.html")))
                .contains("99.698%", "92.2%", "&lt;script&gt;", "東京")
                .doesNotContain("<script")
                .isEqualTo(http(n1).get("/api/v1/report?since=" + SINCE + "&until=" + UNTIL));
        cli(n3, "report " + MONTH + " --out", REPORTS.resolve("month.pdf"));
        assertThat(tool("pdftotext", "-enc", "UTF-8", REPORTS.resolve("month.pdf"), "-"))
                .contains("99.698%", "92.2%", "Магазин", "Ελλάδα", "東京", "서울")
                .containsPattern("n3 is down\\s+6 ?h")
                .doesNotContain("[U+");
        assertThat(http(n1).get("/api/v1/report?since=2020-01-01&until=2020-02-01"))
                .contains("No links or targets were measured")
                .doesNotContain(">100%<");
    }

    @Test
    void selectsAndGroupsByZoneAndTag() {
        assertThat(cli(n3, "availability --from zone=eu --to tag=role=db --by tag=role " + MONTH)
                        .lines()
                        .skip(1))
                .map(line -> String.join(" ", Arrays.copyOf(line.split(" +"), 5)))
                .containsExactly("db db 1 100% 0.370%", "web db 2 99.553% 0.446%");
    }

    @Test
    void duckDbReadsEveryExportWithMatchingTotals() throws Exception {
        try (Connection db = DriverManager.getConnection("jdbc:duckdb:");
                Statement sql = db.createStatement()) {
            sql.execute("set autoinstall_known_extensions = false");
            for (String format : List.of("csv", "jsonl", "parquet")) {
                assertThat(exported(
                                sql,
                                "links --step 30m " + MONTH,
                                format,
                                "count(*), sum(sent), sum(lost), sum(down_seconds)::int, count(rtt_p50_seconds), epoch_ms(min(time))",
                                "true"))
                        .isEqualTo("7968|79680|288|43200|7944|" + KnownMonth.START);
                assertThat(exported(
                                sql, "targets " + MONTH, format, "count(*), sum(sent), sum(lost), min(target)", "true"))
                        .isEqualTo("672|13440|20|shop");
                assertThat(exported(
                                sql,
                                "alerts " + MONTH,
                                format,
                                "count(*), sum(duration_seconds)::int, sum(silenced::int), arg_max(summary, firing_at)",
                                "true"))
                        .isEqualTo("3|111600|1|" + (format.equals("csv") ? "'" : "") + KnownMonth.AWKWARD_TEXT);
                assertThat(exported(
                                sql,
                                "spans",
                                format,
                                "count(*), count(distinct span_id), sum(error::int), sum(duration_seconds)::int, min(node)",
                                "service = 'cart'"))
                        .isEqualTo("9000|9000|900|180|n2");
            }
            assertThat(exported(sql, "spans", "parquet", "min(typeof(time))", "true"))
                    .isEqualTo("TIMESTAMP WITH TIME ZONE");
            assertThat(exported(sql, "links --from nobody", "parquet", "count(*)", "true"))
                    .isEqualTo("0");

            Path large = dir.resolve("groups.parquet");
            long sum = 0;
            try (OutputStream out = Files.newOutputStream(large)) {
                RowWriter writer = ExportFormat.PARQUET.open(
                        List.of(new Column("n", Column.Type.INTEGER), new Column("flag", Column.Type.BOOLEAN)), out);
                Random random = new Random(1);
                for (int i = 0; i < 150_000; i++) {
                    long value = random.nextLong();
                    sum += i % 3 == 1 ? value % 1000 : 0;
                    writer.write(Arrays.asList(value, i % 3 == 0 ? null : i % 3 == 1));
                }
                writer.finish();
            }
            assertThat(select(sql, "count(distinct row_group_id)", "parquet_metadata('" + large + "')"))
                    .isEqualTo("2");
            assertThat(select(sql, "count(flag), sum(n % 1000) filter (flag)", "'" + large + "'"))
                    .isEqualTo("100000|" + sum);
        }
        HttpResponse<String> download = http(n2).send("/api/v1/export/targets.csv?since=" + SINCE + "&until=" + UNTIL);
        assertThat(download.body()).isEqualTo(cli(n1, "export targets --out - " + MONTH));
        assertThat(download.headers().firstValue("content-type")).contains("text/csv; charset=utf-8");
    }

    @Test
    void badInputIsRefusedAndKeepsTheEarlierFile() throws Exception {
        for (String path : List.of(
                "report?since=soon",
                "report?format=doc",
                "report?since=1h&until=2h",
                "export/users.csv",
                "export/links.xls",
                "export/links.csv?step=7s",
                "export/spans.csv?from=n1",
                "aggregate?by=colour",
                "aggregate?from=role=db",
                "aggregate?since=30d&step=10s",
                "timeline?limit=5000",
                "incidents?page_token=x")) {
            assertThat(http(n1).send("/api/v1/" + path).statusCode()).as(path).isEqualTo(400);
        }
        Path file = Files.writeString(dir.resolve("earlier.csv"), "earlier");
        assertThatThrownBy(() -> cli(n1, "export users --out", file))
                .hasMessageContaining("links, targets, alerts or spans");
        assertThatThrownBy(() -> cli(n1, "restore", file)).hasMessageContaining("nothing was restored");
        assertThat(file).hasContent("earlier");
        assertThat(dir).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void everyDashboardQueryReturnsDataFromPrometheus() throws Exception {
        assertThat(tool("promtool", "test", "rules", CONFIG.resolve("prometheus/rules-test.yml")))
                .contains("SUCCESS");
        List<String> queries = new ArrayList<>();
        try (Stream<Path> files = Files.list(CONFIG.resolve("grafana"))) {
            for (Path file : files.toList()) {
                for (JsonElement panel : JsonParser.parseString(Files.readString(file))
                        .getAsJsonObject()
                        .getAsJsonArray("panels")) {
                    panel.getAsJsonObject()
                            .getAsJsonArray("targets")
                            .forEach(target -> queries.add(target.getAsJsonObject()
                                    .get("expr")
                                    .getAsString()
                                    .replace("$__rate_interval", "5m")
                                    .replace("$zone", "eu|us")));
                }
            }
        }
        assertThat(queries).hasSizeGreaterThan(20);
        Path rules = Files.copy(CONFIG.resolve("prometheus/rules.yml"), dir.resolve("rules.yml"));
        Pattern.compile("gossamer_\\w+")
                .matcher(Files.readString(rules))
                .results()
                .forEach(metric -> queries.add(metric.group()));
        queries.addAll(List.of(
                "count(gossamer_link_loss_ratio) == 6",
                "count(gossamer_ready{zone='eu'}) == 2",
                "gossamer_service_errors_total{service='cart'} == 900"));
        String config = Files.readString(CONFIG.resolve("prometheus/prometheus.yml"))
                .replace("15s", "2s")
                .replace(":7405", ":" + n3.port(4));
        try (PrometheusProcess prometheus = new PrometheusProcess(dir, config)) {
            for (String query : queries) {
                Await.until(query, WAIT_SECONDS, () -> {
                    if (query.contains("service")) {
                        sendSpans(n1, "search", 10);
                    }
                    return !prometheus.query(query).isEmpty();
                });
            }
        }
    }

    @Test
    void topologyPassesYanglint() throws Exception {
        Path models = Path.of("/usr/share/yuma/modules/ietf");
        Needs.that(Files.isDirectory(models), "the IETF YANG modules are installed (libyuma-base)");
        String path = "/restconf/data/ietf-network:networks";
        Await.until(
                "six links have a delay",
                WAIT_SECONDS,
                () -> http(n1).get(path).split("round-trip-delay", -1).length == 7);
        Path data = Files.writeString(dir.resolve("topology.json"), http(n1).get(path));
        assertThat(tool(
                        "yanglint",
                        "-t",
                        "data",
                        "-f",
                        "xml",
                        "-p",
                        models,
                        models.resolve("ietf-network@2018-02-26.yang"),
                        models.resolve("ietf-network-topology@2018-02-26.yang"),
                        CONFIG.resolve("yang/gossamer-topology.yang"),
                        data))
                .contains("<loss>", "<state>up</state>", ">n3</name>");
    }

    @Test
    void anyNodeShowsTheEventsOfAll() throws Exception {
        Await.until(
                "n1 shows a link between the others",
                WAIT_SECONDS,
                () -> cli(n1, "timeline --kind link.").contains("n2 → n3"));
        String query = "/api/v1/timeline?kind_prefix=link.&since=1d&until=";
        String until = Instant.now().minusSeconds(1).toString();
        JsonArray paged = new JsonArray();
        for (String next = until; !next.isEmpty(); ) {
            JsonObject page = http(n1).json(query + next + "&limit=2");
            paged.addAll(page.getAsJsonArray("entries"));
            next = page.get("nextUntil").getAsString();
        }
        assertThat(paged)
                .containsExactlyInAnyOrderElementsOf(
                        http(n2).json(query + until).getAsJsonArray("entries"));
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void scheduledReportIsMailed() throws Exception {
        assertThat(mail.waitForIncomingEmail(WAIT_SECONDS * 1000L, 1)).isTrue();
        MimeMessage message = mail.getReceivedMessages()[0];
        assertThat(message.getSubject()).contains("Operations, month of");
        assertThat(((Multipart) message.getContent())
                        .getBodyPart(1)
                        .getInputStream()
                        .readNBytes(5))
                .asString(UTF_8)
                .isEqualTo("%PDF-");
        Await.until(
                "the delivery is recorded",
                WAIT_SECONDS,
                () -> cli(n3, "timeline --kind report.sent").contains("Operations"));
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void deadHostIsReadFromVotersAndItsBackupGivesTheSameAnswers() throws Exception {
        Await.until(
                "a real alert is archived",
                WAIT_SECONDS,
                () -> cli(n3, "incidents --since 1h").contains("broken"));
        String recent = "/api/v1/history?from=n3&to=n1";
        Await.until(
                "n1 holds a copy",
                WAIT_SECONDS,
                () -> !http(n1).json(recent + "&local_only=true")
                        .getAsJsonArray("points")
                        .isEmpty());
        String month = recent + "&start=" + SINCE + "&end=" + UNTIL;
        JsonArray points = http(n1).json(month).getAsJsonArray("points");
        assertThat(points).hasSize(28 * 8);
        String totals = cli(n1, "availability -o json --from n3 --by node --step 1d " + MONTH);
        Path backup = dir.resolve("n3.backup");
        cli(n3, "backup --out", backup);

        n3.kill();
        JsonObject copy = http(n2).json(recent);
        assertThat(copy.getAsJsonArray("points")).isNotEmpty();
        assertThat(copy.getAsJsonArray("unreached")).hasSize(1);
        assertThat(cli(n2, "availability --since 1h --from n3"))
                .contains("partial copy")
                .containsPattern("us +eu +2 ");
        NetworkReport partial = report(MONTH);
        assertThat(partial.getUnreached(0).getNode().getName()).isEqualTo("n3");
        assertThat(partial.getOverall().getCurrent().getCoverageRatio()).isCloseTo(55 / 90.0, withinPercentage(1e-9));
        assertThat(http(n1).send("/api/v1/export/links.csv").headers().firstValue("gossamer-unreached-nodes"))
                .contains("1");

        DaemonProcess fresh = mesh.add(
                        new DaemonProcess(ClusterTest.launcher(), dir.resolve("fresh"), "n3", List.of(), Map.of()))
                .start();
        Await.until("the new host is ready", WAIT_SECONDS, () -> http(fresh).answers("/readyz"));
        cli(fresh, "restore", backup);
        assertThat(http(fresh).json(month).getAsJsonArray("points")).isEqualTo(points);
        assertThat(cli(fresh, "availability -o json --from n3 --by node --step 1d " + MONTH))
                .isEqualTo(totals);
        assertThat(cli(fresh, "incidents")).contains("broken");
        assertThat(cli(fresh, "storage")).contains("replica_raw", "Rolled up until");
    }

    private static LocalHttp http(DaemonProcess node) {
        return new LocalHttp(node.port(4));
    }

    private static NetworkReport report(String options) throws IOException {
        NetworkReport.Builder report = NetworkReport.newBuilder();
        JsonFormat.parser().merge(cli(n2, "report --format json --out - " + options), report);
        return report.build();
    }

    /** Runs a command in this JVM and returns its standard output. */
    private static String cli(DaemonProcess node, String words, Path... files) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                Map.of("GOSSAMER_AT", "127.0.0.1:" + node.port(3)),
                false,
                Instant::now);
        int code = Main.run(
                terminal,
                Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(files).map(Path::toString))
                        .toArray(String[]::new));
        assertThat(code).as("%s: %s", words, err.toString(UTF_8)).isZero();
        return out.toString(UTF_8);
    }

    private static String tool(String program, Object... arguments) throws IOException {
        Needs.that(
                Stream.of(System.getenv("PATH").split(":", -1))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program))),
                program + " is installed");
        Command.Outcome outcome = Command.run(
                System.getenv(),
                WAIT_SECONDS,
                Stream.concat(Stream.of(program), Stream.of(arguments).map(Object::toString))
                        .toList());
        assertThat(outcome.code()).as(outcome.text()).isZero();
        return outcome.text();
    }

    private static String exported(Statement sql, String what, String format, String columns, String condition)
            throws SQLException {
        Path file = Path.of(dir.toString(), what.replaceAll("\\W", "") + "." + format);
        cli(n1, "export " + what + " --out", file);
        return select(sql, columns, "'" + file + "' where " + condition);
    }

    private static String select(Statement sql, String columns, String from) throws SQLException {
        try (ResultSet row = sql.executeQuery("select concat_ws('|', " + columns + ") from " + from)) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }

    /** Requests of 20 ms, every tenth failed. They share two start times, so that export pages end within a tie. */
    private static void sendSpans(DaemonProcess node, String service, int count) throws Exception {
        long micros = (System.currentTimeMillis() - 120_000) * 1000;
        StringJoiner spans = new StringJoiner(",", "[", "]");
        for (int i = 0; i < count; i++) {
            spans.add(
                    "{'traceId':'a%1$015x','id':'a%1$015x','kind':'SERVER','name':'get','timestamp':%2$d,'duration':20000,'localEndpoint':{'serviceName':'%3$s'},'tags':{%4$s}}"
                            .formatted(++lastSpanId, micros + i % 2, service, i % 10 == 0 ? "'error':'failed'" : "")
                            .replace('\'', '"'));
        }
        assertThat(http(node).post("/api/v2/spans", spans.toString()).statusCode())
                .isEqualTo(202);
    }
}
