package io.gossamer.services.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.logs.follow.FilePreview;
import io.gossamer.logs.follow.FileSource;
import io.gossamer.storage.trace.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files in testdata/jobs were written by the workers that they are named after, with jobs that end in every way. */
@NullMarked
class RealWorkersTest {
    private static List<LogEntry> read(String worker) throws IOException {
        return FilePreview.read(
                Path.of("src/test/resources/testdata/jobs", worker + ".txt"),
                new FileSource("", "", "", "auto", Optional.empty(), Optional.empty(), false),
                ZoneOffset.UTC,
                Instant.parse("2027-01-03T00:00:00Z"));
    }

    private static String tasks(List<LoggedRequest> requests, JobEvent.Stage stage) {
        return requests.stream()
                .filter(each -> each.job().orElseThrow().stage() == stage)
                .map(LoggedRequest::route)
                .sorted()
                .collect(Collectors.joining(" "));
    }

    /** Celery's failures are an exception, a hard and a soft time limit, a killed process and an unknown task. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            celery-5.6  | shop.mail shop.mail | job shop.gone shop.mail shop.mail shop.mail shop.soft | 4
            rq-2.12     | job jobs.mail       | jobs.gone jobs.mail jobs.mail jobs.mail     | 0
            sidekiq-8.1 | Shop::Mail          | Shop::Gone Shop::Mail Shop::Mail            | 0
            laravel-13  | App\\Jobs\\Mail     | App\\Jobs\\Mail App\\Jobs\\Mail             | 1
            """)
    void everyEndOfAJobCountsOnce(String worker, String succeeded, String failed, int deferred) throws IOException {
        JobLogs logs = new JobLogs();
        List<LoggedRequest> requests = new ArrayList<>();
        for (LogEntry entry : read(worker)) {
            logs.addTo(requests, JobEvent.in(entry.log().getBody().getStringValue()), worker, worker);
        }

        assertThat(tasks(requests, JobEvent.Stage.SUCCEEDED)).isEqualTo(succeeded);
        assertThat(tasks(requests, JobEvent.Stage.FAILED)).isEqualTo(failed);
        assertThat(requests)
                .filteredOn(each -> each.job().orElseThrow().stage() == JobEvent.Stage.DEFERRED)
                .hasSize(deferred);
    }

    /** Otherwise a busy worker's record would end only after 500 lines, too late to be counted. */
    @Test
    void eachOfLaravelsIndentedLinesIsARecord() throws IOException {
        assertThat(read("laravel-13")).hasSize(7);
    }
}
