package io.gossamer.lab.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.LastLines;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.HostCondition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages that follow from logs alone, in virtual time. */
@Tag("slow")
class FollowedProgramsTest {
    private static final String ERROR = "error: template 'invoice' is missing";

    private LoggedSites host;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        host = new LoggedSites(directory);
        host.running.addAll(List.of("gunicorn", "mailer", "celery"));
    }

    @AfterEach
    void stop() {
        host.close();
    }

    @Test
    void aLastingFloodIsOneWarningHoweverManyProgramsLogIt() throws Exception {
        host.run(200);
        host.lines.putAll(Map.of("mailer", ERROR, "celery", ERROR));
        assertThat(host.run(900)).singleElement().satisfies(page -> {
            assertThat(page.getSeverity()).isEqualTo("warning");
            assertThat(page.getSummary()).contains(" on h1 ", ERROR);
        });
    }

    @Test
    void oldErrorsShortBurstsAndFailedLoginsAreNoFlood() throws Exception {
        host.lines.put("mailer", ERROR);
        assertThat(host.run(600)).isEmpty();
        host.lines.putAll(
                Map.of("celery", "Connection refused", "imap", "authentication failed for ann from 192.0.2.7"));
        assertThat(host.run(35)).isEmpty();
        host.lines.remove("celery");
        assertThat(host.run(600)).isEmpty();
    }

    @Test
    void aFloodEndsWhenItsLinesAreBackAtTheirUsualRate() throws Exception {
        LoggedSites.Route shop = host.add("shop", "GET", "/", 3);
        host.lines.put("gunicorn", ERROR);
        host.secondsPerLine = 15;
        host.run(600);
        shop.failedShare = 1;
        host.secondsPerLine = 1;
        assertThat(host.run(150)).hasSize(1);
        shop.failedShare = 0;
        host.secondsPerLine = 15;
        assertThat(host.run(900)).isEmpty();
    }

    @Test
    void linesThatDifferByANameAreOneFlood() throws Exception {
        host.run(200);
        host.lines.put("mailer", "error: NAME has no template");
        assertThat(host.run(300)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "Connection refused, 120, 1",
        "open spool: permission denied, 120, 1",
        "Connection refused, 50, 0",
        "error: no template, 250, 0"
    })
    void aFewLinesWarnIfTheProgramHasBeenCutOffForAMinute(String line, int seconds, int pages) throws Exception {
        host.secondsPerLine = 15;
        host.run(300);
        assertThat(logFor(line, seconds)).hasSize(pages);
    }

    @Test
    void aNightlyJobWarnsOnlyTwice() throws Exception {
        host.secondsPerLine = 15;
        for (int pages : List.of(1, 1, 0)) {
            host.run(3_600);
            assertThat(logFor("Connection refused", 120)).hasSize(pages);
        }
    }

    @Test
    void aFeedReaderAlwaysHasSomethingThatItCannotReach() throws Exception {
        host.secondsPerLine = 15;
        for (String feed : List.of("north", "south", "east")) {
            assertThat(logFor(feed + " refused: Connection refused", 20)).isEmpty();
        }
        assertThat(logFor("west refused: Connection refused", 120)).isEmpty();
    }

    /** The pages of that time and of the next five minutes. */
    private List<AlertRecord> logFor(String line, int seconds) throws Exception {
        host.lines.put("mailer", line);
        List<AlertRecord> pages = new ArrayList<>(host.run(seconds));
        host.lines.clear();
        pages.addAll(host.run(300));
        return pages;
    }

    @ParameterizedTest
    @CsvSource({"0.2, warning", "5, critical"})
    void requestsThatTakeSecondsAreAsGoodAsLost(double seconds, String severity) throws Exception {
        LoggedSites.Route shop = host.add("shop", "GET", "/", 3);
        host.run(300);
        shop.seconds = seconds;
        assertThat(host.run(120)).map(AlertRecord::getSeverity).containsExactly(severity);
    }

    @Test
    void theFloodOfAnOutageAddsNoPage() throws Exception {
        LoggedSites.Route shop = host.add("shop", "GET", "/", 3);
        host.run(200);
        shop.failedShare = 1;
        host.lines.put("gunicorn", ERROR);
        assertThat(host.run(600)).hasSize(1);
        shop.failedShare = 0;
        host.lines.clear();
        assertThat(host.run(300)).isEmpty();
    }

    @Test
    void aWorkerThatEndsPagesButAnIdleOrRestartedOneDoesNot() throws Exception {
        String job =
                "[2026-01-01 10:00:00,000: INFO/ForkPoolWorker-1] Task mail.send[0b5f0c52-1f3e-4c59-9a55-6f1d2c3b4a5e] succeeded in 0.1s: None";
        for (int downSeconds : List.of(0, 25, 60)) {
            host.lines.put("celery", job);
            assertThat(host.run(600)).isEmpty();
            host.lines.clear();
            host.running.remove("celery");
            List<AlertRecord> pages = new ArrayList<>(host.run(downSeconds));
            host.running.add("celery");
            pages.addAll(host.run(100));
            assertThat(pages)
                    .hasSize(downSeconds == 60 ? 1 : 0)
                    .map(AlertRecord::getSummary)
                    .allMatch(page -> page.startsWith("celery on h1 has stopped"));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "50, 1"})
    void theEndOfOneClientsCrawlIsNoOutage(int clients, int pages) throws Exception {
        LoggedSites.Route crawl = host.add("shop", "GET", "/", 5);
        crawl.clients = clients;
        host.run(300);
        crawl.perSecond = 0;
        assertThat(host.run(1_800)).hasSize(pages);
    }

    @Test
    void theAlertAboutACrashQuotesItsReason() throws Exception {
        for (String line : List.of("ModuleNotFoundError: No module named 'tax'", "Worker failed to boot.")) {
            host.lines.put("gunicorn", line);
            host.run(1);
        }
        HostCondition crash = HostRule.PROGRAM_DOWN
                .condition("1", "", "gunicorn exited (code 3)" + LastLines.ending(List.of("Worker failed to boot.")))
                .putLabels("program", "gunicorn")
                .build();
        assertThat(host.node.sources.complete(List.of(crash), List::of))
                .map(HostCondition::getSummary)
                .containsExactly("gunicorn exited (code 3); it logged \"ModuleNotFoundError: No module named 'tax'\"");
    }

    @Test
    void aProgramThatComesBackBrokenIsNoLongerSaidToHaveStopped() throws Exception {
        LoggedSites.Route shop = host.add("shop", "GET", "/", 3);
        host.run(300);
        shop.failedShare = 1;
        host.running.remove("gunicorn");
        assertThat(host.run(30))
                .map(AlertRecord::getSummary)
                .singleElement()
                .asString()
                .contains("has stopped");
        host.running.add("gunicorn");
        host.error = ERROR;
        assertThat(host.run(120))
                .map(AlertRecord::getSummary)
                .singleElement()
                .asString()
                .contains(ERROR);
    }

    @ParameterizedTest
    @CsvSource({"mail.send, false, 1", "mail.remind, false, 0", "mail.send, true, 0"})
    void quickJobsThatPileUpShowTheStallOfAQuietWorker(String held, boolean wasScheduled, int pages) throws Exception {
        if (wasScheduled) {
            job(held, 99, "received", 1);
        }
        for (int id = 0; id < 8; id++) {
            job("mail.send", id, "received", 0);
            assertThat(job("mail.send", id, "succeeded in 0.1s: None", 120)).isEmpty();
        }
        job("orders.export", 10, "received", 30);
        for (int id = 11; id < 14; id++) {
            assertThat(job(held, id, "received", 100)).isEmpty();
        }
        assertThat(host.run(600))
                .hasSize(pages)
                .allSatisfy(page -> assertThat(page.getSummary()).contains("celery finishes no jobs", "orders.export"));
    }

    private List<AlertRecord> job(String task, int id, String event, int thenSeconds) throws Exception {
        host.lines.put("celery", "[2026-01-01 10:00:00,000: INFO/MainProcess] Task " + task + "[" + id + "] " + event);
        List<AlertRecord> pages = new ArrayList<>(host.run(1));
        host.lines.clear();
        pages.addAll(host.run(thenSeconds));
        return pages;
    }
}
