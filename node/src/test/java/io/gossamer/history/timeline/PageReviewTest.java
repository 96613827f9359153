package io.gossamer.history.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AlertReview;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsReply;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PageReviewTest {
    private final PageReview review = new PageReview(TimeRange.ofMillis(100_000, 1_000_000));

    private static PastIncident.Builder alert(String id, String rule, int from, int to, String receiver) {
        PastIncident.Builder alert = PastIncident.newBuilder()
                .setId(id)
                .setRule(rule)
                .setFiringAt(Timestamps.fromSeconds(from))
                .setResolvedAt(Timestamps.fromSeconds(to));
        alert.getAlertBuilder()
                .setRule(rule)
                .putLabels("service", "shop")
                .addNotificationsBuilder()
                .setReceiver(receiver)
                .setSentAt(alert.getFiringAt());
        return alert;
    }

    private AlertReview of(PastIncident.Builder... alerts) {
        review.add(PastIncidentsReply.newBuilder()
                .addAllIncidents(Stream.of(alerts)
                        .map(alert -> PageReview.listed(alert.build()))
                        .toList())
                .build());
        return review.build();
    }

    @Test
    void anIncidentIsOnePageUnderTheRuleOfItsFirstAlert() {
        AlertReview found = of(
                alert("early", "service_errors", 50, 150, "ops"),
                alert("a", "root_cause", 210, 270, "ops").setSeverity("critical"),
                alert("a0", "service_absent", 190, 270, "log").setCauseId("a").setSilenced(true),
                alert("af", "error_flood", 195, 270, "log").setCauseId("a"),
                alert("a1", "service_errors", 200, 270, "log").setCauseId("a"),
                alert("a2", "service_latency", 205, 270, "log").setCauseId("a"),
                alert("b", "service_errors", 400, 700, "ops").setAcknowledgedBy("ops"),
                alert("open", "service_errors", 900, 0, "ops").clearResolvedAt(),
                alert("unrouted", "service_latency", 500, 600, "log"));
        assertThat(found.getRowsList())
                .containsExactly(AlertReview.Row.newBuilder()
                        .setSubject("shop")
                        .setRule("service_errors")
                        .setPages(3)
                        .setCritical(1)
                        .setUnacknowledged(1)
                        .setMedianSeconds(100)
                        .setTotalSeconds(460)
                        .setSetting("tracing.alerts.services.shop.error_ratio")
                        .build());
        assertThat(found.getNotesList()).isEmpty();
    }

    @Test
    void withoutRecordedDeliveriesItCountsWhatWouldHavePaged() {
        AlertReview found = of(
                alert("a", "link_loss", 200, 300, "log").clearAlert(),
                alert("b", "link_loss", 400, 500, "log").setSilenced(true));
        assertThat(found.getPages()).isEqualTo(1);
        assertThat(found.getRows(0).getSetting()).isEqualTo("alerting.rules.link_loss");
        assertThat(found.getNotes(0)).contains("would have paged");
    }

    @Test
    void aFloodDoesNotHeadTheIncidentThatItJoined() {
        AlertReview found = of(
                alert("a", "root_cause", 210, 270, "ops"),
                alert("af", "error_flood", 195, 270, "log").setCauseId("a"),
                alert("at", "target_down", 200, 270, "log").setCauseId("a"));
        assertThat(found.getRowsList()).map(AlertReview.Row::getRule).containsExactly("target_down");
    }
}
