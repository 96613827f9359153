package io.gossamer.history.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.reports.render.Figures;
import io.gossamer.history.reports.render.HtmlReport;
import io.gossamer.history.series.Aggregation;
import io.gossamer.history.series.ArchiveNodes;
import io.gossamer.history.series.EndSelector;
import io.gossamer.history.series.PartialSums;
import io.gossamer.proto.AggregateReply;
import io.gossamer.proto.AggregateRequest;
import io.gossamer.proto.HistorySumsGrpc;
import io.gossamer.proto.HoldingsReply;
import io.gossamer.proto.HoldingsRequest;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.PastIncidentsRequest;
import io.gossamer.proto.ReportRequest;
import io.gossamer.proto.ScanCursor;
import io.gossamer.proto.ScanSeriesReply;
import io.gossamer.proto.ScanSeriesRequest;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSlice;
import io.gossamer.proto.SeriesSums;
import io.gossamer.proto.SumSeriesRequest;
import io.gossamer.proto.Unreached;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What nodes and relays add up must equal what the asking node computes from every page. */
class SummedHistoryTest {
    private static final long NOW_MILLIS = 1_800_000_010_000L;
    private static final int NODES = 14;
    private static final int GROUP_SIZE = 4;

    private static final String DEAD_WITH_COPY = "n2";
    private static final String DEAD = "n3";
    private static final String RELEASED = "n4";

    private static final ReportsConfig CONFIG = new ReportsConfig(
            0.999,
            0.95,
            List.of(
                    new ReportsConfig.Objective("west", EndSelector.parse("zone=z1"), EndSelector.ALL, false, 0.99),
                    new ReportsConfig.Objective("t1", EndSelector.ALL, EndSelector.parse("t1"), true, 0.99)),
            List.of(),
            List.of());

    private final Mesh paged = new Mesh(node -> false);
    private final Mesh summed = new Mesh(node -> !node.equals(RELEASED));

    /** Seeded history, in two pages per node. */
    private static final class Mesh implements ArchiveNodes {
        final Predicate<String> givesSums;
        final Set<String> originsPaged = new HashSet<>();
        final List<SeriesEnd> nodes = IntStream.range(0, NODES)
                .mapToObj(i -> end("n" + i).setZone("z" + i % 3).build())
                .toList();
        final List<PastIncident> alerts = new ArrayList<>();
        int targets = 3;

        Mesh(Predicate<String> givesSums) {
            this.givesSums = givesSums;
        }

        private static SeriesEnd.Builder end(String name) {
            return SeriesEnd.newBuilder().setId(name).setName(name);
        }

        @Override
        @SuppressWarnings("unchecked") // the request's type determines the reply's
        public <Q, R> List<Unreached> askAll(MethodDescriptor<Q, R> method, Q request, BiConsumer<NodeRef, R> replies) {
            if (request instanceof PastIncidentsRequest) {
                replies.accept(NodeRef.getDefaultInstance(), (R)
                        PastIncidentsReply.newBuilder().addAllIncidents(alerts).build());
            }
            List<Unreached> unreached = new ArrayList<>();
            for (SeriesEnd node : request instanceof HoldingsRequest ? nodes : List.<SeriesEnd>of()) {
                NodeRef ref = NodeRef.newBuilder()
                        .setId(node.getId())
                        .setName(node.getName())
                        .build();
                if (Set.of(DEAD, DEAD_WITH_COPY).contains(node.getId())) {
                    unreached.add(Unreached.newBuilder().setNode(ref).build());
                } else {
                    replies.accept(ref, (R) HoldingsReply.newBuilder()
                            .addOriginals(node)
                            .addReplicas(nodes.get(2))
                            .addReplicas(nodes.get(5))
                            .build());
                }
            }
            return unreached;
        }

        @Override
        public void askForSums(
                List<NodeRef> holders,
                MethodDescriptor<SumSeriesRequest, SeriesSums> method,
                SumSeriesRequest request,
                BiConsumer<List<NodeRef>, SeriesSums> sums) {
            for (int first = 0; first < holders.size(); first += GROUP_SIZE) {
                List<NodeRef> answered = new ArrayList<>();
                List<SeriesSums> parts = new ArrayList<>();
                for (NodeRef holder : holders.subList(first, Math.min(holders.size(), first + GROUP_SIZE))) {
                    CompletableFuture<SeriesSums> part = PartialSums.ofOwnHistory(
                            describe(holder),
                            request,
                            method.equals(HistorySumsGrpc.getSumPeriodMethod())
                                    ? ReportBuilder.fold(request)
                                    : Aggregation.fold(request),
                            this::page);
                    if (givesSums.test(holder.getId()) && !part.isCompletedExceptionally()) {
                        answered.add(holder);
                        parts.add(part.join());
                    }
                }
                if (!parts.isEmpty()) {
                    sums.accept(answered, PartialSums.merge(request, parts));
                }
            }
        }

        @Override
        @SuppressWarnings("unchecked") // only pages are asked of single nodes
        public <Q, R> CompletableFuture<R> ask(NodeRef node, MethodDescriptor<Q, R> method, Q request) {
            originsPaged.add(((ScanSeriesRequest) request).getOrigin());
            return (CompletableFuture<R>) page((ScanSeriesRequest) request);
        }

        private CompletableFuture<ScanSeriesReply> page(ScanSeriesRequest request) {
            int ownTargets = request.getOrigin().equals("n0") ? targets : 3;
            List<SeriesEnd> ends = Stream.concat(
                            nodes.stream().filter(node -> request.getLinks()),
                            IntStream.range(0, request.getTargets() ? ownTargets : 0)
                                    .mapToObj(i -> end("t" + i).setTarget(true).build()))
                    .filter(end -> !end.getId().equals(request.getOrigin()))
                    .filter(EndSelector.parse(request.getTo())::matches)
                    .toList();
            ScanSeriesReply.Builder page = ScanSeriesReply.newBuilder();
            if (request.hasCursor()) {
                ends.stream().skip(2).forEach(to -> page.addSlices(slice(request, to)));
            } else {
                ends.stream().limit(2).forEach(to -> page.addSlices(slice(request, to)));
                page.setNext(ScanCursor.getDefaultInstance());
            }
            return CompletableFuture.completedFuture(page.build());
        }

        private static SeriesSlice slice(ScanSeriesRequest request, SeriesEnd to) {
            Random random = new Random(Objects.hash(request.getOrigin(), to.getId(), request.getStartUnixMillis()));
            SeriesSlice.Builder slice = SeriesSlice.newBuilder().setTo(to);
            long step = request.getStepMillis();
            for (long at = request.getStartUnixMillis() / step * step; at < request.getEndUnixMillis(); at += step) {
                if (slice.getStepsCount() == 0 || random.nextInt(3) == 0) {
                    slice.addStepsBuilder()
                            .setStartUnixMillis(at)
                            .setSent(100)
                            .setLost(random.nextInt(5))
                            .setUpMillis(random.nextLong(step / 2))
                            .setDownMillis(random.nextLong(step / 100))
                            .addRttBuckets(200 + random.nextInt(100))
                            .addRttCounts(90)
                            .setRttNanosMin(1 + random.nextInt(1_000))
                            .setRttNanosMax(1_000_000_000);
                }
            }
            return slice.build();
        }

        @Override
        public SeriesEnd describe(NodeRef node) {
            return nodes.get(Integer.parseInt(node.getId().substring(1)));
        }
    }

    private static NetworkReport report(Mesh mesh, String since) {
        return new ReportBuilder(
                        mesh,
                        List.of(),
                        CONFIG,
                        ReportRequest.newBuilder().setSince(since).build(),
                        NOW_MILLIS)
                .build(report -> {});
    }

    @Test
    void aReportIsTheSameAndReadsOnlyCopiesAndReleasedNodesInPages() {
        NetworkReport report = report(summed, "1d");

        assertThat(report).isEqualTo(report(paged, "1d"));
        assertThat(report.getOverall().getLinks()).isEqualTo((NODES - 1) * (NODES - 1));
        assertThat(report.getWorstLinksList()).hasSize(10).allMatch(line -> line.hasPrevious());
        assertThat(report.getTargetsCount()).isEqualTo(3);
        assertThat(report.getUnreachedCount()).isEqualTo(2);
        assertThat(summed.originsPaged).containsExactlyInAnyOrder(DEAD_WITH_COPY, RELEASED);
    }

    @ParameterizedTest
    @CsvSource({"zone,'',false,''", "zone,1h,false,zone=z1", "node,6h,false,''", "all,1h,true,''", "zone,'',true,''"})
    void anAggregateIsTheSame(String by, String step, boolean targets, String from) {
        AggregateRequest request = AggregateRequest.newBuilder()
                .setBy(by)
                .setStep(step)
                .setTargets(targets)
                .setFrom(from)
                .build();

        AggregateReply reply = Aggregation.run(summed, request, NOW_MILLIS);

        assertThat(reply.getGroupsList()).isNotEmpty();
        assertThat(reply).isEqualTo(Aggregation.run(paged, request, NOW_MILLIS));
        assertThat(summed.originsPaged).isSubsetOf(DEAD_WITH_COPY, RELEASED);
    }

    @Test
    void aNodeWithTooManyTargetsIsReadInPagesAndTheReportSaysWhatItCombined() {
        summed.targets = 2_100;
        paged.targets = 2_100;

        NetworkReport report = report(summed, "1m");

        assertThat(summed.originsPaged).contains("n0");
        assertThat(report.getObjectivesList()).isEqualTo(report(paged, "1m").getObjectivesList());
        assertThat(report.getNotesList()).anyMatch(note -> note.startsWith("Only 2000 targets were judged one by one"));
    }

    @Test
    void aRequestWithTooManyStepsIsRefused() {
        SumSeriesRequest.Builder request = SumSeriesRequest.newBuilder();
        request.getScanBuilder().setEndUnixMillis(TimeRange.DAY_MILLIS).setStepMillis(10_000);

        assertThatThrownBy(() -> Aggregation.fold(request.build())).hasMessageContaining("at most 2000 steps");
    }

    /** The targets with history, t0 to t2, and all nodes but n0 have been removed. */
    private NetworkReport selected(String from, String to) {
        List<SeriesEnd> present = List.of(
                Mesh.end("n0").build(),
                Mesh.end("shop").setTarget(true).build(),
                Mesh.end("t1-admin").setTarget(true).build());
        ReportRequest request = ReportRequest.newBuilder()
                .setSince("1h")
                .setFrom(from)
                .setTo(to)
                .build();
        return new ReportBuilder(paged, present, CONFIG, request, NOW_MILLIS).build(report -> {});
    }

    private static Timestamp at(int seconds) {
        return Timestamps.fromMillis(NOW_MILLIS - 1_000_000 + seconds * 1000L);
    }

    private static PastIncident.Builder down(String site) {
        return PastIncident.newBuilder()
                .setId("down-" + site.hashCode())
                .setRule("target_down")
                .setSubject(site)
                .setSummary(site + " is down from n0")
                .setFiringAt(at(0));
    }

    @Test
    void aSelectorMustMatchSomethingThatExistsOrHasHistory() {
        paged.alerts.add(down("t0").build());

        assertThatThrownBy(() -> selected("", "shpo"))
                .hasMessage("no target or node matches 'shpo' now or in this range (did you mean 'shop'?)");
        assertThatThrownBy(() -> selected("m0", ""))
                .hasMessage("no node matches 'm0' now or in this range (did you mean 'n0'?)");
        assertThat(selected("n5", "t1").getTitle()).isEqualTo("Availability of t1");
        assertThat(selected("", "n5").getOverall().getLinks()).isEqualTo(NODES - 2);
        assertThat(HtmlReport.render(selected("", "shop")))
                .as("a site without measurements")
                .contains("Availability of shop")
                .doesNotContain("t0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nginx on n0 | t1-admin is down: nginx on n0 has stopped | nginx on n0 has stopped
            nginx on n0 | t0 is down: nginx on n0 has stopped       | nginx on n0 has stopped
            nginx on n0 | t1 is down: nginx on n0 has stopped       | t1 is down: nginx on n0 has stopped
            nginx on n0 | t1-admin is down; cause unclear           | t1 is down from n0
            t0          | t1 is down: calls to t0 fail              | t1 is down from n0
            t0          | ''                                        | t1 is down from n0
            """)
    void aSitesReportNamesNoOtherSite(String subject, String headline, String cause) {
        paged.alerts.add(PastIncident.newBuilder()
                .setId("cause")
                .setRule("root_cause")
                .setSubject(subject)
                .setHeadline(headline)
                .setSummary(subject + " has stopped; affects t0, t1 and t1-admin.")
                .setService("t1-admin")
                .setFiringAt(at(0))
                .build());
        Stream.of("t0", "t1")
                .forEach(site -> paged.alerts.add(down(site).setCauseId("cause").build()));

        NetworkReport report = selected("", "t1");

        assertThat(report.getSites().getOutagesList())
                .map(PastIncident::getHeadline)
                .containsExactly(cause);
        assertThat(report.getIncidentsList()).map(PastIncident::getSummary).containsExactly(cause);
        assertThat(report.toString()).doesNotContain("t0", "t1-admin");
    }

    @Test
    void outagesLastAsLongAsTheSiteWasDownThoughTheirAlertStaysOpen() {
        paged.alerts.add(down("t1")
                .addPauses(PastIncident.Pause.newBuilder().setStart(at(35)).setEnd(at(200)))
                .setRecoveredAt(at(240))
                .build());

        NetworkReport report = selected("", "t1");

        assertThat(report.getSites().getOutagesList())
                .map(outage -> Figures.duration(outage, report.getEnd()))
                .containsExactly("35 s", "40 s");
        assertThat(HtmlReport.render(report)).contains("with 2 outages").doesNotContain("ongoing");
    }
}
