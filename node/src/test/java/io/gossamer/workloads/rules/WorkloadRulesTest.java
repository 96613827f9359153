package io.gossamer.workloads.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.inventory.HostRule;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.PodReport;
import io.gossamer.proto.StateMoment;
import io.gossamer.time.ManualClock;
import io.gossamer.workloads.model.ClusterNode;
import io.gossamer.workloads.model.ClusterService;
import io.gossamer.workloads.model.Container;
import io.gossamer.workloads.model.Controller;
import io.gossamer.workloads.model.Fields;
import io.gossamer.workloads.model.JobRun;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WarningEvent;
import io.gossamer.workloads.model.WorkloadId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadRulesTest {
    private static final long NOW = Instant.parse("2026-03-01T12:00:00Z").toEpochMilli();
    private static final WorkloadId CART = new WorkloadId("shop", "Deployment", "cart");
    private static final Map<String, String> LABELS = Map.of("app", "cart", "job-name", "dump");

    private final List<JobRun> jobs = new ArrayList<>();
    private final List<WarningEvent> events = new ArrayList<>();
    private Map<String, String> selector = LABELS;
    private ClusterState state = ClusterState.EMPTY;
    private PodReport report = PodReport.getDefaultInstance();
    private int desired = 1;
    private boolean draining;
    private boolean controlled = true;
    private List<ClusterNode> nodes = List.of();
    private boolean nodeSilent;
    private long firstSightSeconds;

    private Pod pod(WorkloadId workload, boolean ready, String unschedulable, Container... containers) {
        return new Pod(
                "uid",
                "cart-1",
                workload,
                unschedulable.isEmpty() ? "n1" : "",
                List.of(),
                false,
                LABELS,
                Map.of(),
                Map.of(),
                unschedulable.isEmpty() ? "Running" : "Pending",
                false,
                ready,
                ready || nodeSilent,
                NOW,
                NOW,
                unschedulable,
                "",
                List.of(),
                List.of(containers),
                List.of(),
                List.of());
    }

    private static Container container(int restarts, long runningSince, Optional<Container.Run> last) {
        return new Container("app", "", "cart:7", false, 0, 128 << 20, restarts, "", "", runningSince, last, "", 0);
    }

    @ParameterizedTest
    @CsvSource({"40, false", "480, true"})
    void troubleLongAfterAGoodStartIsNotSinceTheDeploy(long seconds, boolean served) {
        Container unhealthy = container(0, NOW - 1000 * seconds, Optional.empty());
        Container crashed = container(1, 0, Optional.of(new Container.Run("Error", 1, 1000 * seconds, NOW)));

        Pod running = pod(CART, true, "", container(0, NOW - 1000 * seconds, Optional.empty()));
        Pod looping = pod(CART, false, "", container(4, 0, Optional.of(new Container.Run("Error", 1, 500, NOW))));

        for (Pod earlier : List.of(pod(CART, false, "", unhealthy), pod(CART, false, "", crashed), running)) {
            Rollouts rollouts = new Rollouts(change -> {}, WorkloadId::label);
            Stream.of("6", "7").forEach(revision -> rollouts.update(revision(revision), NOW));
            rollouts.watch(Stream.of(earlier), NOW);
            rollouts.watch(Stream.of(looping), NOW);
            assertThat(rollouts.since(looping)).isEqualTo(served ? "" : " since revision 7");

            rollouts.update(revision("8"), NOW);
            assertThat(rollouts.since(looping)).isEqualTo(" since revision 8");
        }
    }

    private static List<Controller> revision(String number) {
        return List.of(new Controller(CART, NOW, 1, number, List.of("cart:" + number), LABELS, false, false, ""));
    }

    /** The first alert within two hours in which nothing changes, with its second. */
    private String firstAlert(Pod... pods) throws Exception {
        GossamerConfig config = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
        state = new ClusterState(
                new ClusterState.Listing(
                        List.of(pods),
                        controlled
                                ? List.of(new Controller(CART, 0, desired, "7", List.of(), LABELS, false, false, ""))
                                : List.of(),
                        jobs,
                        List.of(new ClusterService("shop", "cart", List.of("10.96.0.9"), Map.of(), selector, Map.of())),
                        List.of(),
                        events),
                state);
        Assessor assessor = new Assessor();
        for (long second = 0; second < 7_200; second += 10) {
            WorkloadRules rules = new WorkloadRules(
                    config, NOW + 1000 * (firstSightSeconds + second), draining, pod -> report, pod -> "");
            for (Assessment found : assessor.assess(
                            state.workloads.values().stream(),
                            nodes,
                            rules,
                            OpenAlerts.NONE,
                            WorkloadId::name,
                            second * 1_000_000_000)
                    .values()) {
                if (found.due().isPresent()) {
                    return second + " " + found.summary();
                }
            }
        }
        return "";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | false | OOMKilled | 137 |    1 | 20 shop/cart crash-loops: OOMKilled at its 128 MiB limit
            1 | true  | OOMKilled | 137 |    1 | 60 shop/cart was OOMKilled at its 128 MiB limit
            2 | true  | Error     |   1 |   90 | 20 shop/cart crash-loops: exit code 1
            3 | false | Completed |   0 |    1 | 20 shop/cart crash-loops: exit code 0
            1 | true  | Error     |   1 |   90 | ''
            2 | true  | Error     |   1 |    1 | ''
            9 | true  | Error     |   1 | 9000 | ''
            9 | true  | Completed |   0 |  300 | ''
            2 | true  | Unknown   | 255 |   90 | ''
            """)
    void onlyRepeatedCrashesAndOomKillsAlert(
            int restarts, boolean running, String reason, int code, long lasted, String alert) throws Exception {
        assertThat(firstAlert(pod(
                        CART,
                        running,
                        "",
                        container(
                                restarts,
                                running ? NOW : 0,
                                Optional.of(new Container.Run(reason, code, 1000 * lasted, NOW))))))
                .isEqualTo(alert);
    }

    @Test
    void aStartingPodGetsLongerThanOneThatWasReady() throws Exception {
        Pod failing = pod(CART, false, "", container(0, NOW - 60_000, Optional.empty()));
        assertThat(firstAlert(failing)).startsWith("30 shop/cart has no ready endpoint");
        assertThat(firstAlert(pod(CART, false, "", container(0, NOW, Optional.empty()))))
                .startsWith("300 ");
        assertThat(firstAlert(failing, pod(new WorkloadId("shop", "Deployment", "canary"), true, "")))
                .isEmpty();
        nodeSilent = true;
        assertThat(firstAlert(pod(CART, false, "", container(0, NOW - 60_000, Optional.empty()))))
                .startsWith("300 ");
        desired = 0;
        assertThat(firstAlert()).isEmpty();
        assertThat(state.nodeAt("cart.shop.svc")).contains("n1");
    }

    @Test
    void aServiceThatLosesItsPodsToAWrongSelectorAlerts() throws Exception {
        assertThat(firstAlert(pod(CART, true, ""))).isEmpty();
        selector = Map.of("app", "kart");
        assertThat(firstAlert(pod(CART, true, "")))
                .isEqualTo("30 shop/cart has no ready endpoint: the service cart selects none of its pods");
    }

    /** With a pod that is not ready, the summary is about that pod. */
    @ParameterizedTest
    @CsvSource({"true, repaired", "false, repaired", "true, deleted", "true, scaled to zero"})
    void aNewLeaderKeepsTheAlertOfAWrongSelectorUntilItIsOver(boolean allReady, String ending) throws Exception {
        ManualClock clock = new ManualClock();
        Pod ready = pod(CART, true, "");
        Pod second = pod(CART, allReady, "", container(0, NOW, Optional.empty()));
        List<ClusterService> right = List.of(service("front", "cart"), service("unused", "other"));
        List<ClusterService> wrong = List.of(service("front", "kart"), service("unused", "other"));
        WorkloadTracker former = leader(clock);
        assertThat(troubleOf(former, clock, right, ready, ready)).isEmpty();
        Assessment found = troubleOf(former, clock, wrong, ready, second).orElseThrow();
        AlertRecord.Builder alert = AlertRecord.newBuilder()
                .setRule(found.due().orElseThrow().label())
                .setKey(CART.key())
                .setSummary(found.summary())
                .putAllLabels(WorkloadDetector.labels(found));
        found.evidence()
                .forEach(text -> alert.addEvidence(EvidenceRecord.newBuilder().setStatement(text)));
        AlertRecord firing = alert.build();
        AlertRecord resolving =
                alert.setClearSince(StateMoment.getDefaultInstance()).build();

        assertThat(troubleOf(leader(clock), clock, wrong, ready, ready)).isEmpty();
        assertThat(troubleOf(leader(clock, resolving), clock, wrong, ready, ready))
                .isEmpty();
        assertThat(troubleOf(leader(clock, firing), clock, right, ready, ready)).isEmpty();

        WorkloadTracker next = leader(clock, firing);
        assertThat(troubleOf(next, clock, wrong, ready, ready).map(Assessment::summary))
                .contains("shop/cart has no ready endpoint: the service front selects none of its pods");
        Optional<Assessment> after = switch (ending) {
            case "repaired" -> troubleOf(next, clock, right, ready, ready);
            case "deleted" -> troubleOf(next, clock, List.of(service("unused", "other")), ready, ready);
            default -> troubleOf(next, clock, wrong);
        };
        assertThat(after).isEmpty();
    }

    private static ClusterService service(String name, String app) {
        return new ClusterService("shop", name, List.of(), Map.of(), Map.of("app", app), Map.of());
    }

    private WorkloadTracker leader(ManualClock clock, AlertRecord... open) {
        WorkloadTracker tracker = new WorkloadTracker(clock, pod -> report, change -> {});
        tracker.useOpenAlerts(List.of(open));
        return tracker;
    }

    /** What is wrong with the cart after six minutes in which it has all the pods that it wants. */
    private static Optional<Assessment> troubleOf(
            WorkloadTracker tracker, ManualClock clock, List<ClusterService> services, Pod... pods) throws Exception {
        GossamerConfig config = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
        for (int minute = 0; minute <= 6; minute++) {
            tracker.update(new ClusterState.Listing(
                    List.of(pods),
                    List.of(new Controller(CART, 0, pods.length, "7", List.of(), LABELS, false, false, "")),
                    List.of(),
                    services,
                    List.of(),
                    List.of()));
            tracker.assess(config, List.of());
            clock.advance(60_000_000_000L);
        }
        return Optional.ofNullable(tracker.assessments().get(CART.key()));
    }

    @Test
    void aPodMayWaitForADrainedNodeUnlessItWasTheLast() throws Exception {
        Pod waiting = pod(CART, false, "no room", container(0, 0, Optional.empty()));
        assertThat(firstAlert(waiting, pod(CART, true, ""))).isEqualTo("300 shop/cart cannot be scheduled: no room");
        draining = true;
        assertThat(firstAlert(waiting, pod(CART, true, ""))).startsWith("3600 ");
        assertThat(firstAlert(waiting)).isEqualTo("300 shop/cart has no ready endpoint: no room");
    }

    @Test
    void onlyTheLatestRunOfAJobCountsAndOnlyIfItIsNews() throws Exception {
        desired = 0;
        WorkloadId dump = new WorkloadId("default", "CronJob", "dump");
        jobs.add(new JobRun(dump, "dump-1", 0, NOW - 86_400_000, "DeadlineExceeded"));
        assertThat(firstAlert()).isEmpty();
        jobs.add(new JobRun(dump, "dump-2", 0, NOW, "DeadlineExceeded"));
        assertThat(firstAlert()).isEqualTo("10 dump failed at 12:00 UTC (DeadlineExceeded)");
        jobs.add(new JobRun(dump, "", 0, NOW + 1, ""));
        assertThat(firstAlert()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "CRASH_LOOP, UNAVAILABLE, CRASH_LOOP",
        "CRASH_LOOP, OOM_KILL, CRASH_LOOP",
        "IMAGE_PULL, ROLLOUT_STUCK, IMAGE_PULL",
        "IMAGE_PULL, UNAVAILABLE, UNAVAILABLE",
        "UNAVAILABLE, UNSCHEDULABLE, UNSCHEDULABLE"
    })
    void anOpenAlertSpeaksForOtherTroubleOfItsWeight(String open, String due, String speaker) {
        Function<String, HostRule> rule = name -> HostRule.valueOf("WORKLOAD_" + name);
        Assessment found = new Assessment(
                CART, Set.of(rule.apply(due)), Optional.of(rule.apply(due)), "", List.of(), "cart", List.of());
        assertThat(WorkloadDetector.speaker(found, rule.apply(open)::equals)).contains(rule.apply(speaker));
    }

    @Test
    void aRolloutWhoseDeadlineStartsAgainIsNotOver() throws Exception {
        assertThat(firstAlert(pod(CART, true, ""), pod(CART, false, "", container(0, NOW, Optional.empty()))))
                .isEmpty();
        WorkloadRules rules = new WorkloadRules(
                ConfigLoader.load(Optional.empty(), Map.of(), Map.of()),
                NOW,
                false,
                pod -> PodReport.getDefaultInstance(),
                pod -> "");
        assertThat(rules.check(state.workloads.get(CART)))
                .extracting(Trouble::rule)
                .containsExactly(HostRule.WORKLOAD_ROLLOUT_STUCK);
    }

    @Test
    void aJobThatHasDeletedItsPodStillSaysHowThatEnded() throws Exception {
        desired = 0;
        WorkloadId dump = new WorkloadId("default", "Job", "dump");
        assertThat(firstAlert(
                        pod(dump, false, "", container(1, 0, Optional.of(new Container.Run("Error", 2, 1, NOW))))))
                .isEmpty();
        jobs.add(new JobRun(dump, "dump", 0, NOW, "BackoffLimitExceeded"));
        assertThat(firstAlert()).endsWith("(BackoffLimitExceeded): exit code 2");
    }

    @ParameterizedTest
    @CsvSource({"137, 137 (Liveness probe failed: 500)", "3, exit code 3"})
    void aLoopNamesTheProbeThatKills(int code, String ending) throws Exception {
        events.add(new WarningEvent("shop", "Pod", "cart-1", "Unhealthy", "Liveness probe failed: 500", NOW));
        assertThat(firstAlert(pod(
                        CART, false, "", container(1, 0, Optional.of(new Container.Run("Error", code, 30_000, NOW))))))
                .endsWith(ending);
    }

    @Test
    void aLoopNamesAProbeThatWasAnsweredWhateverTheExitCode() throws Exception {
        String probe = "Liveness probe failed: HTTP probe failed with statuscode: 404";
        events.add(new WarningEvent("shop", "Pod", "cart-1", "Unhealthy", probe, NOW));
        assertThat(firstAlert(
                        pod(CART, false, "", container(1, 0, Optional.of(new Container.Run("Error", 1, 30_000, NOW))))))
                .endsWith("exit code 1 (" + probe + ")");
    }

    @Test
    void aSecondEvictionForItsOwnLimitIsALoop() throws Exception {
        Pod evicted = Pod.of(Fields.parse("""
                {metadata: {name: cart-0, namespace: shop, ownerReferences: [{controller: true, kind: Deployment, name: cart}]},
                 status: {phase: Failed, reason: Evicted, message: 'Usage exceeds the limit. ', conditions: [{type: Ready, lastTransitionTime: '2026-03-01T11:59:00Z'}]}}
                """));
        assertThat(firstAlert(pod(CART, true, ""), evicted)).isEmpty();
        assertThat(firstAlert(pod(CART, true, ""), evicted, evicted))
                .isEqualTo("20 shop/cart keeps being evicted: Usage exceeds the limit");
    }

    @Test
    void aContainerThatCannotBeCreatedAlertsAsSoonAsAMissingImage() throws Exception {
        assertThat(firstAlert(waitingFor("CreateContainerConfigError")).split(" ")[0])
                .isEqualTo(firstAlert(waitingFor("ImagePullBackOff")).split(" ")[0])
                .isNotEqualTo(firstAlert(waitingFor("ContainerCreating")).split(" ")[0]);
    }

    private Pod waitingFor(String reason) {
        return pod(
                CART,
                false,
                "",
                new Container("app", "", "cart:7", false, 0, 0, 0, reason, "", 0, Optional.empty(), "", 0));
    }

    @Test
    void aMissingImageSaysWhy() throws Exception {
        Pod waiting = pod(
                CART,
                false,
                "",
                new Container(
                        "app",
                        "",
                        "cart:7",
                        false,
                        0,
                        0,
                        0,
                        "ImagePullBackOff",
                        "Back-off pulling image \"cart:7\"",
                        0,
                        Optional.empty(),
                        "",
                        0));
        assertThat(firstAlert(pod(CART, true, ""), waiting)).endsWith("cannot pull the image cart:7");
        events.add(new WarningEvent(
                "shop",
                "Pod",
                "cart-1",
                "Failed",
                "Failed to pull image \"cart:7\": rpc error: cart:7: not found",
                NOW));
        assertThat(firstAlert(pod(CART, true, ""), waiting)).endsWith("cannot pull the image cart:7: not found");
        assertThat(firstAlert(waiting)).endsWith("has no ready endpoint: cannot pull the image cart:7: not found");
    }

    @Test
    void aJobPastItsDeadlineKeepsItsLastLine() throws Exception {
        desired = 0;
        report = PodReport.newBuilder().addLastLines("waiting for a lock").build();
        WorkloadId dump = new WorkloadId("default", "Job", "dump");
        assertThat(firstAlert(pod(dump, true, "", container(0, NOW, Optional.empty()))))
                .isEmpty();
        jobs.add(new JobRun(dump, "dump", 0, NOW, "DeadlineExceeded"));
        assertThat(firstAlert()).endsWith("(DeadlineExceeded); last line: \"waiting for a lock\"");
    }

    @Test
    void aScheduledPodIsNotExplainedByTheScheduler() throws Exception {
        events.add(new WarningEvent("shop", "Pod", "cart-1", "FailedScheduling", "no room", NOW));
        assertThat(firstAlert(pod(CART, false, "", container(0, NOW, Optional.empty()))))
                .endsWith("cart-1 is NotReady");
    }

    @Test
    void aRefusedPodAlertsOnlyWhileItIsMissing() throws Exception {
        String refusal = "Error creating: pods \"x\" is forbidden: exceeded quota: q";
        events.add(new WarningEvent("shop", "Deployment", "cart", "FailedCreate", refusal, NOW));
        assertThat(firstAlert(pod(CART, true, ""))).isEmpty();
        desired = 2;
        assertThat(firstAlert(pod(CART, true, ""))).isEqualTo("600 shop/cart cannot create a pod: exceeded quota: q");
        desired = 0;
        WorkloadId dump = new WorkloadId("default", "Job", "dump");
        events.add(new WarningEvent("default", "Job", "dump", "FailedCreate", refusal, NOW));
        jobs.add(new JobRun(dump, "dump", 0, 0, ""));
        assertThat(firstAlert()).isEqualTo("600 dump cannot create a pod: exceeded quota: q");
        jobs.set(0, new JobRun(dump, "dump", 0, NOW + 1, ""));
        assertThat(firstAlert()).isEmpty();
    }

    @Test
    void anOperatorsOnlyPodIsMissed() throws Exception {
        controlled = false;
        WorkloadId db = new WorkloadId("shop", "Cluster", "db");
        assertThat(firstAlert(pod(db, true, ""))).isEmpty();
        assertThat(firstAlert()).isEqualTo("300 shop/db has no ready endpoint: 0 of 1 pods are ready");
        assertThat(firstAlert(pod(db, false, "no room", container(0, 0, Optional.empty()))))
                .isEqualTo("300 shop/db has no ready endpoint: no room");
    }

    @ParameterizedTest
    @CsvSource({"3000, 600", "9000, 60"})
    void aNewLeaderCountsTheTimeThatAPodHasWaited(long waited, int remaining) throws Exception {
        draining = true;
        firstSightSeconds = waited;
        Pod waiting = pod(CART, false, "no room", container(0, 0, Optional.empty()));
        assertThat(firstAlert(waiting, pod(CART, true, "")))
                .isEqualTo(remaining + " shop/cart cannot be scheduled: no room");
    }

    @Test
    void aNewLeaderKeepsTheAlertOfAnOperatorsWorkloadWithoutPods() throws Exception {
        ManualClock clock = new ManualClock();
        WorkloadId db = new WorkloadId("shop", "Cluster", "db");
        List<ClusterService> services =
                List.of(new ClusterService("shop", "db", List.of("10.96.0.9"), Map.of(), LABELS, Map.of()));
        WorkloadTracker former = leader(clock);
        assertThat(operatorsTrouble(former, clock, services, pod(db, true, ""))).isEmpty();
        Assessment found = operatorsTrouble(former, clock, services).get(0);
        AlertRecord.Builder alert = AlertRecord.newBuilder()
                .setRule(found.due().orElseThrow().label())
                .setKey(db.key())
                .setSummary(found.summary())
                .putAllLabels(WorkloadDetector.labels(found));
        found.evidence()
                .forEach(text -> alert.addEvidence(EvidenceRecord.newBuilder().setStatement(text)));

        WorkloadTracker next = leader(clock, alert.build());
        assertThat(operatorsTrouble(next, clock, services)).containsExactly(found);
        assertThat(operatorsTrouble(next, clock, List.of())).isEmpty();
        assertThat(operatorsTrouble(next, clock, services)).isEmpty();
    }

    private static List<Assessment> operatorsTrouble(
            WorkloadTracker tracker, ManualClock clock, List<ClusterService> services, Pod... pods) throws Exception {
        GossamerConfig config = ConfigLoader.load(Optional.empty(), Map.of(), Map.of());
        Controller other = new Controller(CART, 0, 0, "7", List.of(), Map.of(), false, false, "");
        for (int minute = 0; minute <= 6; minute++) {
            tracker.update(
                    new ClusterState.Listing(List.of(pods), List.of(other), List.of(), services, List.of(), List.of()));
            tracker.assess(config, List.of());
            clock.advance(60_000_000_000L);
        }
        return List.copyOf(tracker.assessments().values());
    }

    @Test
    void anArgoRolloutWantsThePodsOfAllItsReplicaSets() {
        Controller rollout = Stream.of(9, 10)
                .map(revision -> Controller.of("Rollout", Fields.parse("""
         {metadata: {namespace: shop, annotations: {'rollout.argoproj.io/revision': '%d'}, ownerReferences: [{controller: true, name: cart}]}, spec: {replicas: 2}}
         """.formatted(revision))))
                .reduce(Controller::plus)
                .orElseThrow();
        assertThat(rollout)
                .extracting(Controller::id, Controller::desired, Controller::revision)
                .containsExactly(new WorkloadId("shop", "Rollout", "cart"), 4, "10");
    }

    @ParameterizedTest
    @CsvSource({"9, 300 shop/cart has 1 of 10 pods ready: cart-1 is NotReady", "3, ''"})
    void mostPodsUnreadyAlert(int unready, String alert) throws Exception {
        desired = 10;
        assertThat(firstAlert(IntStream.range(0, 10)
                        .mapToObj(i -> pod(CART, i >= unready, "", container(0, NOW - 60_000, Optional.empty())))
                        .toArray(Pod[]::new)))
                .isEqualTo(alert);
    }

    private static ClusterNode node(String spec, boolean ready) {
        return ClusterNode.of(Fields.parse(
                "{metadata: {name: n1}, spec: {%s}, status: {conditions: [{type: Ready, status: %s, message: 'PLEG is not healthy'}]}}"
                        .formatted(spec, ready)));
    }

    @ParameterizedTest
    @CsvSource({
        "other, 120 Node n1 is not ready: PLEG is not healthy",
        "aws-node-termination-handler/spot-itn, ''",
        "cloud.google.com/impending-node-termination, ''"
    })
    void aNodeThatIsNotReadyAlertsUnlessItIsBeingReclaimed(String taint, String alert) throws Exception {
        nodes = List.of(node("taints: [{key: '" + taint + "'}]", false));
        assertThat(firstAlert(pod(CART, true, ""))).isEqualTo(alert);
    }

    @ParameterizedTest
    @CsvSource({"ToBeDeletedByClusterAutoscaler, 5", "other, 7"})
    void nodesThatKeepLeavingDoNotHideAnUnschedulablePod(String taint, int minutes) throws Exception {
        ManualClock clock = new ManualClock();
        WorkloadTracker tracker = new WorkloadTracker(clock, pod -> report, change -> {});
        for (int minute = 0; minute <= minutes; minute++) {
            tracker.update(new ClusterState.Listing(
                    List.of(pod(CART, false, "no room")),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(node(minute % 2 == 0 ? "unschedulable: true, taints: [{key: " + taint + "}]" : "", true)),
                    List.of()));
            tracker.assess(ConfigLoader.load(Optional.empty(), Map.of(), Map.of()), List.of());
            clock.advance(60_000_000_000L);
        }
        assertThat(tracker.assessments().get(CART.key()).due()).contains(HostRule.WORKLOAD_UNSCHEDULABLE);
    }

    @Test
    void aCronJobThatHangsIsJudgedByItsEarlierRuns() throws Exception {
        desired = 0;
        WorkloadId dump = new WorkloadId("default", "CronJob", "dump");
        jobs.add(new JobRun(dump, "dump-2", NOW - 2 * 86_400_000, 0, ""));
        assertThat(firstAlert()).startsWith("0 dump has not finished");
        jobs.set(0, new JobRun(dump, "dump-2", NOW, 0, ""));
        assertThat(firstAlert()).isEmpty();
        jobs.add(new JobRun(dump, "dump-1", NOW - 1_800_000, NOW, ""));
        assertThat(firstAlert())
                .isEqualTo(
                        "5400 dump has not finished the run that began at 12:00 UTC; earlier runs took up to 30 minutes");
    }

    @Test
    void theOnlyPodOfAWorkerWithoutAServiceMustBeReady() throws Exception {
        selector = Map.of("app", "other");
        Pod failing = pod(CART, false, "", container(0, NOW - 60_000, Optional.empty()));

        assertThat(firstAlert(pod(CART, true, ""))).isEmpty();
        assertThat(firstAlert(failing)).startsWith("300 shop/cart has 0 of 1 pods ready");
        assertThat(firstAlert(pod(CART, false, "", container(0, NOW, Optional.empty()))))
                .startsWith("900 shop/cart has 0 of 1 pods ready");
        controlled = false;
        assertThat(firstAlert(failing)).isEmpty();
    }
}
