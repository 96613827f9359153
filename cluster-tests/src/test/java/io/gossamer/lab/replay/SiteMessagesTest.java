package io.gossamer.lab.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.AlertRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a receiver is sent about sites that only write access logs, with and without a known cause. */
@Tag("slow")
class SiteMessagesTest {
    private static final String ERROR = "KeyError: 'currency'";

    private LoggedSites sites;
    private LoggedSites.Route home;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        sites = new LoggedSites(directory);
        home = sites.add("shop", "GET", "/", 4);
    }

    @AfterEach
    void stop() {
        sites.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ERROR})
    void aRouteThatOnlyFailsIsCriticalAndInTheHeadline(String error) throws Exception {
        LoggedSites.Route checkout = sites.add("shop", "POST", "/checkout", 1);
        sites.run(300);
        sites.error = error;
        checkout.failedShare = 1;
        assertThat(sites.run(300)).singleElement().satisfies(page -> {
            assertThat(page.getSeverity()).isEqualTo("critical");
            assertThat(page.getCause().getHeadline())
                    .startsWith("100% of POST /checkout requests to shop fail")
                    .contains(error);
        });
    }

    @Test
    void aFewFailuresOnEveryRouteStayAWarning() throws Exception {
        List<LoggedSites.Route> routes = Stream.of("/cart", "/search", "/help")
                .map(path -> sites.add("shop", "GET", path, 1))
                .toList();
        sites.run(300);
        routes.forEach(route -> route.failedShare = 0.15);
        home.failedShare = 0.15;
        assertThat(sites.run(1_200)).singleElement().satisfies(page -> {
            assertThat(page.getSeverity()).isEqualTo("warning");
            assertThat(page.getCause().getHeadline()).contains("% of requests to shop fail");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ERROR})
    void severityAndShareFollowFailuresThatGrowSlowly(String error) throws Exception {
        sites.run(300);
        sites.error = error;
        home.failedShare = 0.1;
        assertThat(sites.run(600)).extracting(AlertRecord::getSeverity).containsExactly("warning");
        List<AlertRecord> later = new ArrayList<>();
        for (int minute = 0; minute < 15; minute++) {
            home.failedShare = Math.min(0.35, home.failedShare + 0.025);
            later.addAll(sites.run(60));
        }
        assertThat(later).singleElement().satisfies(rise -> {
            assertThat(rise.getSeverity()).isEqualTo("critical");
            assertThat(rise.getCause().getHeadline()).matches("(2[7-9]|3[0-9]|4[0-2])% of requests to shop fail.*");
            assertThat(rise.getSummary())
                    .containsPattern("(2[7-9]|3[0-9]|4[0-2])(\\.[0-9])?% of")
                    .contains(error);
        });
    }

    @Test
    void aSiteThatFailsJustAfterThePageIsAnnouncedOnce() throws Exception {
        LoggedSites.Route blog = sites.add("blog", "GET", "/", 4);
        sites.run(300);
        sites.error = ERROR;
        home.failedShare = 1;
        String incident = sites.run(35).get(0).getId();
        blog.failedShare = 1;

        assertThat(sites.run(45)).singleElement().satisfies(update -> {
            assertThat(update.getId()).isEqualTo(incident);
            assertThat(update.getLateFailuresList())
                    .last()
                    .satisfies(late -> assertThat(late.getText()).endsWith("% of requests to blog fail"));
        });
        assertThat(sites.run(600)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 300})
    void aSiteThatFailsWellAfterAnotherHasItsOwnPageAndItsOwnEnd(int laterSeconds) throws Exception {
        LoggedSites.Route blog = sites.add("blog", "GET", "/", 4);
        sites.run(300);
        sites.error = ERROR;
        home.failedShare = 1;
        String first = sites.run(laterSeconds).get(0).getId();
        blog.failedShare = 1;

        List<AlertRecord> sent = sites.run(120);
        assertThat(sent).singleElement().satisfies(page -> {
            assertThat(page.getId()).isNotEqualTo(first);
            assertThat(page.getSeverity()).isEqualTo("critical");
            assertThat(page.getSummary()).contains("to blog fail");
        });
        home.failedShare = 0;
        sites.run(240);
        assertThat(sites.resolved()).containsExactly(first);
        blog.failedShare = 0;
        sites.run(240);
        assertThat(sites.resolved()).containsExactly(sent.get(0).getId());
    }

    @Test
    void anUnrelatedFloodNeitherKeepsAnIncidentOpenNorIsQuotedByIt() throws Exception {
        sites.run(300);
        sites.error = ERROR;
        home.failedShare = 1;
        String incident = sites.run(40).get(0).getId();
        sites.lines.put("mailer", "ERROR cannot render the template welcome");
        List<AlertRecord> sent = new ArrayList<>(sites.run(120));
        home.failedShare = 0;
        sent.addAll(sites.run(180));

        assertThat(sites.resolved()).containsExactly(incident);
        assertThat(sent).singleElement().satisfies(warning -> {
            assertThat(warning.getId()).isNotEqualTo(incident);
            assertThat(warning.getSeverity()).isEqualTo("warning");
            assertThat(warning.getSummary()).contains("mailer");
        });
    }

    @Test
    void aProxysFailuresPageThoughItsBackEndIsTraced() throws Exception {
        home.traced = true;
        assertThat(sites.run(300)).isEmpty();
        home.failedShare = 0.4;

        assertThat(sites.run(180)).last().satisfies(page -> {
            assertThat(page.getSeverity()).isEqualTo("critical");
            assertThat(page.getLabelsMap()).containsEntry("environment", "production");
            assertThat(page.getSummary()).containsPattern("[345]\\d(\\.\\d)?% of (\\d+ )?requests to shop");
        });
    }

    @Test
    void sitesThatFailTogetherAreOnePageAndOneThatShowsItLateIsAnUpdate() throws Exception {
        LoggedSites.Route blog = sites.add("blog", "GET", "/", 4);
        LoggedSites.Route wiki = sites.add("wiki", "GET", "/", 1);
        sites.run(300);
        sites.error = ERROR;
        home.failedShare = 1;
        blog.failedShare = 1;
        wiki.failedShare = 0.4;
        List<AlertRecord> sent = sites.run(300);
        assertThat(sent)
                .hasSize(2)
                .extracting(AlertRecord::getId)
                .containsOnly(sent.get(0).getId());
        assertThat(sent.get(0).getCause().toString()).contains("of requests to blog fail", "of requests to shop fail");
        assertThat(sent.get(1).getLateFailuresList())
                .last()
                .satisfies(late -> assertThat(late.getText()).endsWith("wiki fail"));
    }

    @Test
    void aSiteThatOutlastsTheCauseOfItsIncidentGetsAnotherWithoutIt() throws Exception {
        LoggedSites.Route blog = sites.add("blog", "GET", "/", 4);
        sites.run(300);
        sites.error = ERROR;
        home.failedShare = 1;
        String first = sites.run(35).get(0).getId();
        blog.failedShare = 1;
        sites.run(60);
        sites.error = "";
        home.failedShare = 0;
        assertThat(sites.run(100))
                .singleElement()
                .satisfies(page -> assertThat(page.getSummary())
                        .contains("blog failed; cause unclear")
                        .doesNotContain(ERROR));
        assertThat(sites.resolved()).containsExactly(first);
    }
}
