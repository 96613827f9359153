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

    private static String text(AlertNotification.Builder alert) {
        return new MessageTemplate(MessageTemplate.DEFAULT_TEXT, Escape::line).render(model(alert), 10_000);
    }

    @Test
    void leadsWithImpactAndCauseAndSaysEachFactOnce() throws Exception {
        assertThat(model(incident()).title())
                .isEqualTo("[FIRING] 83% of POST /orders requests fail since checkout 1.1.0");
        assertThat(text(incident())).isEqualTo("""
                FIRING (critical) 83% of POST /orders requests fail since checkout 1.1.0
                checkout version 1.1.0: INSERT INTO orders fails with "no column gift_wrap".
                First step: Roll back checkout version 1.1.0.
                Since 1970-01-01 13:14:21 UTC
                Affected: storefront
                Change: checkout 1.1.0 was deployed at 13:14:20 UTC
                - In 10 sampled traces, the failure begins at calls to postgresql.
                Example trace: https://mesh/#/trace/789f9b59cbc5a23c04ecd7e1fdc4f865

                Open in Gossamer (cluster shop): https://mesh/#/incident/a1""");
    }

    @Test
    void anAlertAboutAProgramThatLeadsAnIncidentAlsoLeadsWithTheImpact() throws Exception {
        AlertNotification.Builder alert = incident()
                .setRule("program_stuck")
                .setSubject("Redis on h2")
                .setCondition("Redis on h2 is frozen: its process is suspended")
                .setSummary("Redis on h2 is frozen: its process is suspended; affects storefront;"
                        + " 100% of requests to shop fail");
        alert.getCauseBuilder().clearHeadline().setLoss("100% of requests to shop fail");
        assertThat(model(alert).title()).isEqualTo("[FIRING] 100% of requests to shop fail: Redis on h2 is frozen");
        assertThat(text(alert))
                .contains("its process is suspended.\nFirst step: Resume or restart Redis on h2.")
                .containsOnlyOnce("100% of requests")
                .containsOnlyOnce("storefront");
    }

    @Test
    void aFailureThatIsAnnouncedLaterDoesNotGetTheStepForTheEarlierCause() throws Exception {
        AlertNotification.Builder alert = incident().addLateFailures("99% of requests to blog fail");
        assertThat(text(alert.setSequence(1))).contains("First step: Roll back checkout");
        assertThat(text(alert.setSequence(2)))
                .contains("Also: 99% of requests to blog fail", "check whether this failure has the same cause")
                .doesNotContain("Roll back");
    }

    @Test
    void anEscalationSaysWhoDidNotAcknowledge() throws Exception {
        assertThat(text(incident().addEscalatedFrom("pager")))
                .contains("Escalated, because pager did not acknowledge.");
    }

    @Test
    void aResolutionSaysHowLongItLasted() throws Exception {
        assertThat(text(incident()
                        .setStatus("resolved")
                        .setEndsAt("1970-01-01T13:39:00Z")
                        .setResolveReason("it no longer affects any service")))
                .contains("ended 1970-01-01 13:39:00 UTC after 24m: it no longer affects any service")
                .doesNotContain("First step");
    }

    @Test
    void theFirstStepFollowsTheCause() throws Exception {
        AlertNotification.Builder alert = incident();
        alert.getCauseBuilder().setKind("service").setService("catalog").putAttributes("flag live-prices", "on");
        assertThat(text(alert)).contains("First step: Switch the flag live-prices back in catalog.\n");
        alert.getCauseBuilder().setKind("unknown");
        assertThat(text(alert)).contains("First step: Open the incident");
        assertThat(text(alert.clearCause().setRule("node_unreachable").setSubject("h2")))
                .contains("First step: Check the power and the network of h2");
        assertThat(text(alert.setRule("my_rule"))).doesNotContain("First step");
    }

    @Test
    void anIncidentOfAnOlderLeaderKeepsItsOwnText() throws Exception {
        AlertNotification.Builder old = incident().setSummary("checkout fails").addEvidence("seen in traces");
        old.getCauseBuilder().clearHeadline().clearDescription();
        assertThat(model(old).title()).isEqualTo("[FIRING] root_cause: checkout version 1.1.0");
        assertThat(text(old)).contains("checkout fails\nSince 1970-01-01 13:14:35 UTC", "- seen in traces");
    }
}
