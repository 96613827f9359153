package io.gossamer.alerting.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.alerting.paging.Announcements;
import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.paging.Victim;
import io.gossamer.alerting.route.Grouping;
import io.gossamer.alerting.route.Route;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.Tally;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Command;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.StateMoment;
import io.gossamer.proto.StateStamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When an alert is held or covered for a receiver, and every reason for which it must still go out. */
class PagingTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String SYMPTOM = Rules.NODE_STORAGE;
    private static final String CRITICAL_SYMPTOM = Rules.TARGET_DOWN;
    private static final String CAUSE = Rules.NODE_IMPAIRED;

    private final ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    private final Map<String, Detection> detections = new TreeMap<>();
    private final AlertBook book = new AlertBook(
            AlertRules.shipped(Duration.ofMinutes(5)),
            new Outbox(List.of(new Receiver("log", true)), Duration.ofHours(4), routing()));
    private Set<String> held = Set.of();
    private Map<String, String> causes = Map.of();
    private Map<String, Victim> victims = Map.of();
    private Map<String, String> severities = Map.of();
    private String inhibitor = "";
    private long index;
    private int second;

    /** Team "shop" has its own receiver; all other alerts go to "ops" and after a minute to "boss". */
    private static Routing routing() {
        Grouping grouping = Grouping.defaults(Duration.ofHours(4));
        return new Routing(
                Stream.of("shop", "ops", "boss")
                        .map(name -> new Routing.Destination(Route.catchAll(name, grouping), true, true))
                        .toList(),
                List.of(
                        route("shop", Matchers.parse(List.of("team=shop")), List.of()),
                        route(
                                "ops",
                                Matchers.parse(List.of("team!=shop")),
                                List.of(new Route.Escalation(Duration.ofMinutes(1), "boss")))));
    }

    private static Route route(String receiver, Matchers matchers, List<Route.Escalation> escalations) {
        Grouping grouping = Grouping.defaults(Duration.ofHours(4));
        return new Route(receiver, matchers, receiver, false, grouping, List.of(), List.of(), escalations, List.of());
    }

    private void detect(String rule, String team, boolean ripe) {
        detections.put(
                rule, new Detection(new Finding(rule, rule, rule, "bad", Map.of("team", team), List.of()), ripe));
    }

    private void link(String symptom) {
        run(1);
        plan(Set.of(), Map.of(CausePlan.trouble(symptom, symptom), alert(CAUSE).getId()));
    }

    private void plan(Set<String> held, Map<String, String> causes) {
        this.held = held;
        this.causes = causes;
    }

    private CausePlan currentPlan() {
        Map<String, List<Relation>> relations = new HashMap<>();
        held.forEach(trouble -> relations.put(trouble, List.of(new Relation.Awaits("an analysis"))));
        causes.forEach((trouble, cause) -> relations.put(trouble, List.of(new Relation.ExplainedBy(cause))));
        return new CausePlan(PagingLimits.CAUSE_WAIT, relations, victims, Map.of(), severities, Map.of(), Set.of());
    }

    private void linkedPair(String symptomTeam) {
        detect(CAUSE, "infra", true);
        detect(SYMPTOM, symptomTeam, true);
        link(SYMPTOM);
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            book.useCauses(currentPlan());
            StateMoment now =
                    StateMoment.newBuilder().setStateNanos(++second * SECOND).build();
            Commands.alertsInParts(
                            stamp(),
                            book.step(
                                    state.view(),
                                    List.copyOf(detections.values()),
                                    (rule, key) -> Verdict.over("recovered"),
                                    (rule, key) -> rule.equals(SYMPTOM) && !inhibitor.isEmpty()
                                            ? Optional.of(new Relation.PartOf(inhibitor))
                                            : Optional.empty(),
                                    now))
                    .forEach(this::apply);
        }
    }

    private StateStamp stamp() {
        return StateStamp.newBuilder().setElapsedNanos(second * SECOND).build();
    }

    private void apply(Command command) {
        state.apply(++index, command.toByteArray());
    }

    private void settleCause(NotificationState outcome) {
        apply(Commands.notified(
                stamp(),
                alert(CAUSE).getNotificationsList().stream()
                        .map(record -> NotificationOutcome.newBuilder()
                                .setAlertId(alert(CAUSE).getId())
                                .setReceiver(record.getReceiver())
                                .setTransition(record.getTransition())
                                .setSequence(record.getSequence())
                                .setState(outcome)
                                .build())
                        .toList()));
    }

    private void silenceCause() {
        apply(Commands.addSilence(
                stamp(),
                SilenceRecord.newBuilder()
                        .setId("s")
                        .putMatchers("rule", CAUSE)
                        .setForNanos(3_600 * SECOND)
                        .build()));
    }

    private AlertRecord alert(String rule) {
        return state.view().open(rule, rule).orElseThrow();
    }

    private List<String> receivers(String rule) {
        return alert(rule).getNotificationsList().stream()
                .map(NotificationRecord::getReceiver)
                .toList();
    }

    @Test
    void aReceiverThatGotTheCauseGetsNothingElse() {
        linkedPair("infra");
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        run(70);
        settleCause(NotificationState.NOTIFICATION_SENT);
        run(600);
        assertThat(receivers(CAUSE)).containsExactlyInAnyOrder("log", "ops", "boss");
        assertThat(receivers(SYMPTOM)).containsExactly("log");
        assertThat(alert(SYMPTOM).getCauseId()).isEqualTo(alert(CAUSE).getId());
    }

    @Test
    void anotherReceiverStillGetsItsAlert() {
        linkedPair("shop");
        run(18);
        assertThat(receivers(SYMPTOM)).containsExactlyInAnyOrder("log", "shop");
    }

    @Test
    void aHeldAlertGoesOutAsSoonAsItIsReleased() {
        detect(SYMPTOM, "infra", true);
        plan(Set.of(CausePlan.trouble(SYMPTOM, SYMPTOM)), Map.of());
        run(45);
        assertThat(receivers(SYMPTOM)).containsExactly("log");
        plan(Set.of(), Map.of());
        run(1);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void aCauseThatNeverFiresHidesNothing() {
        linkedPair("infra");
        detect(CAUSE, "infra", false);
        run(16 + 120);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void aSilencedCauseHidesNothing() {
        silenceCause();
        linkedPair("infra");
        run(17);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void silencingAndAcknowledgingACauseThatWasSentReleasesNoFlood() {
        linkedPair("infra");
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        apply(Commands.acknowledge(stamp(), alert(CAUSE).getId(), "me", ""));
        silenceCause();
        run(300);
        assertThat(receivers(SYMPTOM)).containsExactly("log");
    }

    @Test
    void anEscalationThatTheCauseDoesNotReachIsKept() {
        linkedPair("infra");
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        silenceCause();
        run(60);
        assertThat(receivers(SYMPTOM)).containsExactly("log", "boss");
    }

    @Test
    void aCauseThatFailedToArriveHidesNothing() {
        linkedPair("infra");
        run(20);
        settleCause(NotificationState.NOTIFICATION_FAILED);
        run(1);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void aCauseThatStaysQueuedHidesNothingForLong() {
        linkedPair("infra");
        run(16 + 120);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void aMoreSevereAlertIsNotHidden() {
        detect(CAUSE, "infra", true);
        run(20);
        detect(CRITICAL_SYMPTOM, "infra", true);
        link(CRITICAL_SYMPTOM);
        run(6);
        assertThat(receivers(CRITICAL_SYMPTOM)).contains("ops");
    }

    @Test
    void troubleThatStartsLongAfterItsCauseWasAcknowledgedIsNews() {
        detect(CAUSE, "infra", true);
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        apply(Commands.acknowledge(stamp(), alert(CAUSE).getId(), "me", ""));
        run(300);
        linkedPair("infra");
        run(16);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void anAlertThatOutlivesItsCauseGoesOutByItself() {
        linkedPair("shop");
        detect(CAUSE, "shop", true);
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        detections.remove(CAUSE);
        run(110);
        assertThat(receivers(SYMPTOM)).containsExactly("log");
        run(15);
        assertThat(receivers(SYMPTOM)).contains("shop");
        assertThat(alert(SYMPTOM).getCauseId()).isEmpty();
    }

    @Test
    void anInhibitionIsShownAsALinkAndWithholdsNothingOnceItEnds() {
        detect(CAUSE, "infra", true);
        detect(SYMPTOM, "infra", true);
        run(1);

        inhibitor = alert(CAUSE).getId();
        run(20);
        assertThat(alert(SYMPTOM).getCauseId()).isEqualTo(inhibitor);
        inhibitor = "";
        run(1);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void anIncidentIsSentAgainOnlyIfItsTrackedCauseWasReplaced() {
        AlertRecord.Builder incident = AlertRecord.newBuilder().setRule(CausePlan.RULE);
        incident.getCauseBuilder().setHeadline("first");
        incident.addNotificationsBuilder().setState(NotificationState.NOTIFICATION_SENT);
        List<Boolean> resent = new ArrayList<>();
        for (long diagnosedNanos : List.of(0L, 7L, 7L)) {
            StateMoment now = StateMoment.newBuilder().setStateNanos(++second).build();
            CausePlan plan = diagnosing(
                    incident,
                    CauseSuspect.newBuilder()
                            .setHeadline("other words " + second)
                            .build());
            AlertRecord before = incident.build();
            incident.getEpisodeBuilder().getIncidentBuilder().setDiagnosedNanos(diagnosedNanos);
            new IncidentRecords(plan, state.view(), now).diagnose(incident.setDescribedAt(now), before);
            resent.add(incident.getGrownAt().equals(now));
        }
        assertThat(resent).containsExactly(false, true, false);
    }

    private static CausePlan diagnosing(AlertRecord.Builder alert, CauseSuspect suspect) {
        return new CausePlan(
                Duration.ZERO,
                Map.of(),
                Map.of(),
                Map.of(CausePlan.trouble(alert), suspect),
                Map.of(),
                Map.of(),
                Set.of());
    }

    @Test
    void aProgramsAlertFollowsTheLossAlthoughItsOwnTextStays() {
        AlertRecord.Builder down =
                AlertRecord.newBuilder().setRule("program_down").setKey("api");
        down.getCauseBuilder().setLoss("67%");
        down.addNotificationsBuilder().setState(NotificationState.NOTIFICATION_SENT);
        CauseSuspect present = CauseSuspect.newBuilder().setLoss("100%").build();
        CausePlan plan = diagnosing(down, present);
        List<String> losses = new ArrayList<>();

        for (long age : List.of(8L, 16L)) {
            StateMoment now =
                    StateMoment.newBuilder().setStateNanos(age * SECOND).build();
            new IncidentRecords(plan, state.view(), now).diagnose(down, down.build());
            losses.add(down.getCause().getLoss());
        }

        assertThat(losses).containsExactly("67%", "100%");
        assertThat(down.hasGrownAt()).as("an update").isFalse();
    }

    @Test
    void aRuleStaysWithItsResolvedIncidentForAsLongAsItLooksBack() {
        AlertRecord.Builder incident = AlertRecord.newBuilder()
                .setId("c")
                .setRule(CausePlan.RULE)
                .setKey("c")
                .setPhase(AlertPhase.PHASE_FIRING)
                .setRevision(1);
        apply(Commands.alerts(
                stamp(), List.of(AlertChange.newBuilder().setAfter(incident).build())));
        incident.setPhase(AlertPhase.PHASE_RESOLVED).setRevision(2).getResolvedAtBuilder();
        apply(Commands.alerts(
                stamp(),
                List.of(AlertChange.newBuilder()
                        .setExpectedRevision(1)
                        .setAfter(incident)
                        .build())));
        Map.of("ShopErrors", 360, CausePlan.OBJECTIVE_RULE, 2_100).forEach((rule, seconds) -> {
            AlertRecord.Builder alert = AlertRecord.newBuilder()
                    .setRule(rule)
                    .setKey("1-a|query-rule")
                    .setCauseId("c");
            assertThat(Stream.of(seconds - 1, seconds).map(at -> {
                        new IncidentRecords(
                                        currentPlan(),
                                        state.view(),
                                        StateMoment.newBuilder()
                                                .setStateNanos(at * SECOND)
                                                .build())
                                .link(alert, alert.build(), List.of());
                        return alert.getCauseId();
                    }))
                    .containsExactly("c", "");
        });
    }

    @Test
    void aLateFailureIsOneUpdateOfItsCause() {
        linkedPair("infra");
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        reportLateFailure();
        run(35);
        assertThat(receivers(CAUSE)).filteredOn("ops"::equals).hasSize(2);
        assertThat(alert(CAUSE).getLateFailuresList()).hasSize(1);
        assertThat(Announcements.isFresh(alert(CAUSE), latestMessage())).isTrue();
        assertThat(receivers(SYMPTOM)).containsExactly("log");
    }

    @Test
    void aLateFailureJoinsAnUpdateThatStillWaitsInItsGroup() {
        detections.put(
                "wiki",
                new Detection(new Finding(SYMPTOM, "wiki", "wiki", "bad", Map.of("team", "shop"), List.of()), true));
        detect(CAUSE, "shop", true);
        detect(SYMPTOM, "shop", true);
        run(1);
        String blog = CausePlan.trouble(SYMPTOM, SYMPTOM);
        String wiki = CausePlan.trouble(SYMPTOM, "wiki");
        plan(Set.of(), Map.of(blog, alert(CAUSE).getId(), wiki, alert(CAUSE).getId()));
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        reportLateFailure();
        run(35);
        victims = Map.of(blog, victims.get(blog), wiki, new Victim("wiki", "wiki fails", second * SECOND, true));
        run(5);
        NotificationRecord update = Outbox.last(alert(CAUSE).toBuilder(), "shop", Outbox.FIRING);
        assertThat(Announcements.news(alert(CAUSE), update)).containsExactly("blog fails", "wiki fails");

        settleCause(NotificationState.NOTIFICATION_SENT);
        run(200);
        assertThat(receivers(CAUSE)).filteredOn("shop"::equals).hasSize(2);
        assertThat(state.view().open(SYMPTOM, "wiki").orElseThrow().getNotificationsList())
                .map(NotificationRecord::getReceiver)
                .containsExactly("log");
    }

    @Test
    void aVictimThatRecoversBeforeItsUpdateIsSaidToHaveAndIsAnnouncedAgainIfItReturns() {
        linkedPair("infra");
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        reportLateFailure();
        run(2);
        Detection failing = detections.remove(SYMPTOM);
        run(35);
        assertThat(latestNews()).containsExactly("blog fails (this has ended)");

        settleCause(NotificationState.NOTIFICATION_SENT);
        detections.put(SYMPTOM, failing);
        run(50);
        assertThat(receivers(CAUSE)).filteredOn("ops"::equals).hasSize(3);
        assertThat(latestNews()).containsExactly("blog fails");
    }

    @Test
    void onlyASiteThatFailsAfterThePageIsFreshNews() {
        linkedPair("infra");
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        victims = Map.of(CausePlan.trouble(SYMPTOM, SYMPTOM), new Victim("blog", "blog fails", 0, true));
        run(35);
        assertThat(latestNews()).containsExactly("blog fails");
        assertThat(Announcements.isFresh(alert(CAUSE), latestMessage())).isFalse();
    }

    private NotificationRecord latestMessage() {
        return Outbox.last(alert(CAUSE).toBuilder(), "ops", Outbox.FIRING);
    }

    private List<String> latestNews() {
        return Announcements.news(alert(CAUSE), latestMessage());
    }

    @Test
    void aLateFailureGoesOutByItselfIfItsCauseSendsNoUpdates() {
        linkedPair("infra");
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        silenceCause();
        reportLateFailure();
        run(2);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void aSiteThatFailsLongAfterThePageIsANewOutage() {
        detect(CAUSE, "infra", true);
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        run(300);
        linkedPair("infra");
        run(20);
        assertThat(receivers(SYMPTOM)).as("a mere effect").containsExactly("log");

        reportLateFailure();
        run(1);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void aCauseThatHasNoRoomToNameAVictimDoesNotStandForIt() {
        detect(CAUSE, "infra", true);
        Map<String, String> links = new HashMap<>();
        Map<String, Victim> named = new HashMap<>();
        List<String> sites =
                Stream.iterate(0, i -> i + 1).limit(60).map(i -> "site " + i).toList();
        sites.forEach(site -> detections.put(
                site,
                new Detection(new Finding(SYMPTOM, site, site, "bad", Map.of("team", "infra"), List.of()), true)));
        run(1);
        sites.forEach(
                site -> links.put(CausePlan.trouble(SYMPTOM, site), alert(CAUSE).getId()));
        plan(Set.of(), links);
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        victims = named;
        int covered = 0;
        for (String site : sites) {
            named.put(CausePlan.trouble(SYMPTOM, site), new Victim(site, "\u20ac".repeat(500), 0, true));
            run(1);
            if (state.view().open(SYMPTOM, site).orElseThrow().getNotificationsList().stream()
                    .anyMatch(each -> each.getReceiver().equals("ops"))) {
                break;
            }
            covered++;
        }
        assertThat(covered).as("victims that the cause names").isBetween(1, 59);
        assertThat(alert(CAUSE).getSerializedSize()).isLessThan(ControlLimits.SHIPPED.recordBytesMax() / 4);
    }

    @Test
    void allHoldsShareOneDeadline() {
        detect(CAUSE, "infra", false);
        detect(SYMPTOM, "infra", true);
        plan(Set.of(CausePlan.trouble(SYMPTOM, SYMPTOM)), Map.of());
        run(16 + 60);
        assertThat(alert(SYMPTOM).getDecisionsList()).singleElement().satisfies(held -> {
            assertThat(held.getReason()).isEqualTo("an analysis");
            assertThat(held.getUntil().getStateNanos()).isEqualTo((16 + 120) * SECOND);
        });
        link(SYMPTOM);
        run(58);
        assertThat(receivers(SYMPTOM)).containsExactly("log");
        run(1);
        assertThat(receivers(SYMPTOM)).contains("ops");
    }

    @Test
    void alertsThatExplainEachOtherDoNotWaitForEachOther() {
        linkedPair("infra");
        causes = Map.of(
                CausePlan.trouble(SYMPTOM, SYMPTOM), alert(CAUSE).getId(),
                CausePlan.trouble(CAUSE, CAUSE), alert(SYMPTOM).getId());
        run(17);
        assertThat(Stream.of(CAUSE, SYMPTOM).filter(rule -> receivers(rule).contains("ops")))
                .hasSize(1);
    }

    @Test
    void aRiseIsSentAtOnceAndEndsTheAcknowledgement() {
        detect(CAUSE, "infra", true);
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        apply(Commands.acknowledge(stamp(), alert(CAUSE).getId(), "me", ""));
        severities = Map.of(CausePlan.trouble(CAUSE, CAUSE), "critical");
        run(1);
        assertThat(alert(CAUSE).hasAcknowledged()).isFalse();
        assertThat(receivers(CAUSE)).filteredOn("ops"::equals).hasSize(2);
    }

    /** Release 0.6 recorded neither decisions nor the severity of a message. */
    @Test
    void alertsOfAnEarlierLeaderAreNotSentAgainAndStillRise() {
        linkedPair("infra");
        run(20);
        settleCause(NotificationState.NOTIFICATION_SENT);
        for (String rule : List.of(CAUSE, SYMPTOM)) {
            AlertRecord.Builder old = alert(rule).toBuilder().clearDecisions();
            old.getNotificationsBuilderList().forEach(NotificationRecord.Builder::clearSeverity);
            apply(Commands.alerts(
                    stamp(),
                    List.of(AlertChange.newBuilder()
                            .setExpectedRevision(old.getRevision())
                            .setAfter(old)
                            .build())));
        }
        plan(Set.of(), Map.of());
        run(10);
        assertThat(receivers(SYMPTOM)).containsExactly("log");
        assertThat(receivers(CAUSE)).filteredOn("ops"::equals).hasSize(1);

        severities = Map.of(CausePlan.trouble(CAUSE, CAUSE), "critical");
        run(1);
        assertThat(receivers(CAUSE)).filteredOn("ops"::equals).hasSize(2);
    }

    private void reportLateFailure() {
        victims = Map.of(CausePlan.trouble(SYMPTOM, SYMPTOM), new Victim("blog", "blog fails", second * SECOND, true));
    }
}
