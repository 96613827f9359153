package io.gossamer.notify.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.gossamer.notify.Message;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Escape;
import org.junit.jupiter.api.Test;

class IncidentMessageTest {
    private static final String INCIDENT = """
            status: "firing" cluster: "shop" alert_id: "a1" rule: "root_cause" severity: "critical" subject: "checkout version 1.1.0"
            starts_at: "1970-01-01T13:14:35Z"
            cause {
              kind: "version" subject: "checkout version 1.1.0"
              headline: "83% of POST /orders requests fail since checkout 1.1.0"
              description: 'checkout version 1.1.0: INSERT INTO orders fails with "no column gift_wrap"'
              onset { seconds: 47661 } affected_services: "storefront" example_traces: "789f9b59cbc5a23c04ecd7e1fdc4f865"
              evidence {
                text: 'In 10 sampled traces, the failure begins at calls to postgresql with "no column gift_wrap".'
                quotation: '"no column gift_wrap"' brief: "In 10 sampled traces, the failure begins at calls to postgresql."
              }
              changes { at { seconds: 47660 } summary: "checkout 1.1.0 was deployed" }
            }
            """;

    private static MessageModel model(AlertNotification.Builder alert) {
        return new MessageModel(Message.of(alert.build()), "https://mesh");
    }

    private static AlertNotification.Builder incident() throws Exception {
        return TextFormat.parse(INCIDENT, AlertNotification.class).toBuilder();
    }

    /** As a receiver without a field for the title shows it. */
    private static String text(AlertNotification.Builder alert) {
        return new MessageTemplate(MessageTemplate.DEFAULT_MESSAGE, Escape::line).render(model(alert), 10_000);
    }

    private static String render(String template, AlertNotification.Builder alert) {
        return new MessageTemplate(template, Escape::line).render(model(alert), 10_000);
    }

    private static AlertNotification.Builder measured() throws Exception {
        AlertNotification.Builder alert = incident();
        TextFormat.merge("""
                service: "shop" mechanism: "limit" loss_subject: "shop" loss: "98% of requests to shop fail"
                page {
                  cause: "Likely cause: MariaDB on db-1 is at a limit" start { seconds: 47661 } end { seconds: 47675 }
                  lines: ["one", "two", "three", "four", "five", "six"] as_usual: "Redis on db-1"
                }
                """, alert.getCauseBuilder());
        return alert;
    }

    @Test
    void statesTheImpactOnceThenTheCauseAndFiveMeasurements() throws Exception {
        assertThat(text(measured())).isEqualTo("""
                [FIRING] 98% of requests to shop fail
                Likely cause: MariaDB on db-1 is at a limit

                Seen 13:14:21–13:14:35 UTC
                • one
                • two
                • three
                • four
                • five
                As usual: Redis on db-1
                Also: storefront is affected
                Since 1970-01-01 13:14:21 UTC (critical root_cause)
                Open in Gossamer (cluster shop): https://mesh/#/incident/a1""");
        assertThat(render(MessageTemplate.DEFAULT_LINE, measured()))
                .isEqualTo("[FIRING] 98% of requests to shop fail. Likely cause: MariaDB on db-1 is at a limit");
    }

    @Test
    void aLineThatReadsLikeTheSummaryStillGivesItsReason() throws Exception {
        String statement = "shop/cart keeps crashing: exit code 1; last line: \"no such table\"";
        AlertNotification.Builder alert = measured().setCondition(statement);
        alert.getCauseBuilder().getPageBuilder().setLines(0, statement);
        assertThat(text(alert)).contains("• " + statement + "\n");
    }

    @Test
    void anUpdateAboutVictimsCallsTheLeadingAlertTheirLikelyCause() throws Exception {
        AlertNotification.Builder alert = measured()
                .setRule("program_stuck")
                .setCondition("puma on web-2 is frozen: its process is suspended")
                .setSequence(2)
                .addLateFailures("57% of requests to shop fail");
        alert.getCauseBuilder().clearLoss().clearHeadline().getPageBuilder().clearTitle();
        assertThat(text(alert))
                .startsWith("[FIRING] Also: 57% of requests to shop fail\nLikely cause: puma on web-2 is frozen\n");
    }

    @Test
    void theReleasedVariablesKeepTheirValues() throws Exception {
        assertThat(render(
                                "{{title}}|{{description}}|{{firstStep}}|{{affected}}|{{#changes}}{{.}}{{/changes}}|"
                                        + "{{#findings}}{{.}}{{/findings}}|{{#traces}}{{{url}}}{{/traces}}",
                                incident())
                        .split("\\|", -1))
                .containsExactly(
                        "[FIRING] 83% of POST /orders requests fail since checkout 1.1.0",
                        "checkout version 1.1.0: INSERT INTO orders fails with \"no column gift_wrap\".",
                        "Roll back checkout version 1.1.0.",
                        "storefront",
                        "checkout 1.1.0 was deployed at 13:14:20 UTC",
                        "In 10 sampled traces, the failure begins at calls to postgresql.",
                        "https://mesh/#/trace/789f9b59cbc5a23c04ecd7e1fdc4f865");
    }

    @Test
    void anIncidentThatWasStoredWithoutAPageShowsItsEvidence() throws Exception {
        assertThat(text(incident()))
                .startsWith("[FIRING] 83% of POST /orders requests fail since checkout 1.1.0\n")
                .contains("• In 10 sampled traces, the failure begins at calls to postgresql\n")
                .containsOnlyOnce("no column gift_wrap");
    }

    @Test
    void anAlertAboutAProgramThatLeadsAnIncidentIsItsCause() throws Exception {
        AlertNotification.Builder alert = incident()
                .setRule("program_stuck")
                .setSubject("Redis on h2")
                .setCondition("Redis on h2 is frozen: its process is suspended")
                .setSummary("Redis on h2 is frozen: its process is suspended; affects storefront;"
                        + " 100% of requests to shop fail");
        alert.getCauseBuilder().clearHeadline().setLoss("100% of requests to shop fail");
        assertThat(model(alert).title()).isEqualTo("[FIRING] 100% of requests to shop fail: Redis on h2 is frozen");
        assertThat(text(alert))
                .startsWith("[FIRING] 100% of requests to shop fail\nLikely cause: Redis on h2 is frozen\n")
                .containsOnlyOnce("its process is suspended")
                .containsOnlyOnce("100% of requests")
                .containsOnlyOnce("storefront");
    }

    @Test
    void anyOtherAlertIsTitledByItsFirstClause() throws Exception {
        AlertNotification.Builder alert = incident()
                .clearCause()
                .setRule("node_unreachable")
                .setSubject("h2")
                .setSummary("h2 is unreachable: h1 and h3 cannot reach it")
                .addEvidence("h1 gets no answer");
        assertThat(text(alert))
                .startsWith("[FIRING] h2 is unreachable\n• h1 and h3 cannot reach it\n• h1 gets no answer\nSince 1970");
        assertThat(text(alert.setSummary("The queue is long"))).startsWith("[FIRING] The queue is long (h2)\n");
        assertThat(text(alert.setSummary("h2 logs \"fatal error: no space\"")))
                .startsWith("[FIRING] h2 logs \"fatal error: no space\"\n");
    }

    @Test
    void everyFailureThatIsAnnouncedIsNamedOnce() throws Exception {
        AlertNotification.Builder alert =
                measured().addLateFailures("99% of requests to blog fail").addLateFailures("wiki is failing");
        assertThat(text(alert.setSequence(1)))
                .startsWith("[FIRING] 98% of requests to shop fail\n")
                .contains("Also: 99% of requests to blog fail\nAlso: wiki is failing\n");
        assertThat(text(alert.setSequence(2)))
                .startsWith("[FIRING] Also: 99% of requests to blog fail\n")
                .containsOnlyOnce("blog")
                .containsOnlyOnce("wiki");
    }

    @Test
    void anEscalationSaysWhoDidNotAcknowledge() throws Exception {
        assertThat(text(incident().addEscalatedFrom("pager")))
                .contains("Escalated, because pager did not acknowledge.");
    }

    @Test
    void anUpdateIsNotTitledLikeAPage() throws Exception {
        assertThat(text(measured().setUpdate(true))).startsWith("[UPDATE] 98% of requests to shop fail");
    }

    @Test
    void aResolutionSaysOnlyWhatEndedAndAfterHowLong() throws Exception {
        assertThat(text(measured()
                        .setStatus("resolved")
                        .setRecoveredAt("1970-01-01T13:39:00Z")
                        .setEndsAt("1970-01-01T13:40:02Z")
                        .setResolveReason("the measurements are back to normal")))
                .isEqualTo("""
                        [RESOLVED] shop has recovered
                        Ended after 24m, at 1970-01-01 13:39:00 UTC: the measurements are back to normal
                        Open in Gossamer (cluster shop): https://mesh/#/incident/a1""");
    }

    @Test
    void theFirstStepFollowsTheCauseAndUndoesNothingOnAGuess() throws Exception {
        AlertNotification.Builder alert = incident();
        alert.getCauseBuilder().setKind("service").setService("catalog").putAttributes("flag live-prices", "on");
        assertThat(render("{{firstStep}}", alert)).isEqualTo("Switch the flag live-prices back in catalog.");
        alert.getCauseBuilder().setMechanism("error").setSubject("PostgreSQL on h2");
        assertThat(render("{{firstStep}}", alert)).isEqualTo("Read the log of PostgreSQL on h2.");
        assertThat(render(
                        "{{firstStep}}",
                        alert.clearCause().setRule("node_unreachable").setSubject("h2")))
                .startsWith("Check the power and the network of h2");
        assertThat(render("{{firstStep}}", alert.setRule("my_rule"))).isEmpty();
    }
}
