package io.gossamer.daemon.exporters;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.model.Tally;
import io.gossamer.time.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutcomeSeriesTest {
    @Test
    void labelSetsAreBoundedAndExpire() {
        ManualClock clock = new ManualClock();
        OutcomeSeries series = new OutcomeSeries(
                new OutcomeSeries.Names("calls", "errors", "latency_seconds", "calls"),
                List.of("service"),
                2,
                Duration.ofDays(1),
                clock);
        try (MetricsRegistry metrics = new MetricsRegistry()) {
            metrics.meters().getPrometheusRegistry().register(series);
            OutcomeSeries.Counts request = new OutcomeSeries.Counts();
            request.add(false, 10_000_000, 1);
            IntStream.range(0, 100).forEach(i -> series.addAll(List.of("s" + i), request));
            assertThat(metrics.scrape())
                    .contains(
                            "calls_total{service=\"(other)\"} 98.0",
                            "errors_total{service=\"s0\"} 0.0",
                            "{service=\"s0\",le=\"0.005\"} 0",
                            "{service=\"s0\",le=\"0.01\"} 1")
                    .doesNotContain("\"s2\"");
            clock.advance(TimeUnit.DAYS.toNanos(2));
            assertThat(metrics.scrape()).doesNotContain("service=");
        }
    }

    @Test
    void eachScraperSeesANewTallyCounterRiseFromZero() {
        Tally tally = new Tally("test");
        try (MetricsRegistry metrics = new MetricsRegistry()) {
            metrics.add(tally);
            List.of("a", "b").forEach(metrics::scrape);
            tally.add("drops", "full", 3);
            String counter = "gossamer_test_drops_total{reason=\"full\"} ";
            assertThat(metrics.scrape()).contains(counter + "3.0");
            for (String scraper : List.of("a", "b")) {
                assertThat(metrics.scrape(scraper)).contains(counter + "0.0");
                assertThat(metrics.scrape(scraper)).contains(counter + "3.0");
            }
            assertThat(metrics.scrape("newcomer")).contains(counter + "3.0");
        }
    }
}
