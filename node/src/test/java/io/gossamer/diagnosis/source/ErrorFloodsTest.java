package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.HostCondition;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.time.ManualClock;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorFloodsTest {
    private static final String REFUSED = "cannot use the cache: Connection refused";

    private final ManualClock clock = new ManualClock();
    private LogSource logs = new LogSource("h1", clock, UnaryOperator.identity());
    private ErrorFloods finder = new ErrorFloods("h1", logs, clock.wallMillis());
    private List<HostCondition> open = List.of();

    private void logForASecond(String program, String line) {
        logs.add(List.of(new LogEntry(
                Origin.of(program),
                LogRecord.newBuilder()
                        .setTimeUnixNano(clock.wallNanos())
                        .setSeverityText("error")
                        .setBody(AnyValue.newBuilder().setStringValue(line))
                        .build())));
        clock.advance(Duration.ofSeconds(1).toNanos());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PostgreSQL | permission denied for table hours                                  | 1
            PostgreSQL | duplicate key value violates unique constraint "stars_pkey"        | 0
            PostgreSQL | insert on table "stars" violates foreign key constraint "stars_fk" | 0
            gunicorn   | duplicate key value violates unique constraint "stars_pkey"        | 1
            """)
    void aConflictIsAFloodOnlyInTheProgramThatDidNotExpectIt(String program, String line, int floods) {
        clock.advance(Duration.ofMinutes(5).toNanos());
        for (int second = 0; second < 90; second++) {
            logForASecond(program, second == 85 ? "syntax error at or near SELEC" : line);
        }

        assertThat(finder.find(clock.wallMillis(), List::of)).hasSize(floods);
    }

    @ParameterizedTest
    @CsvSource({"cache, ledger", "ledger, cache"})
    void aFloodDoesNotQuoteTheLinesOfAnEarlierOne(String earlier, String present) {
        clock.advance(Duration.ofMinutes(30).toNanos());
        for (int second = 0; second < 10; second++) {
            logForASecond("gunicorn", "cannot use the " + earlier + ": Connection refused");
        }
        clock.advance(Duration.ofMinutes(2).toNanos());
        for (int second = 0; second < 70; second++) {
            logForASecond("gunicorn", "the " + present + " is out of reach: Connection refused");
        }

        assertThat(finder.find(clock.wallMillis(), List::of))
                .singleElement()
                .satisfies(flood -> assertThat(flood.getSummary()).contains(present));
    }

    private void restart() {
        logs = new LogSource("h1", clock, UnaryOperator.identity());
        finder = new ErrorFloods("h1", logs, clock.wallMillis());
    }

    /** Logs the line of each second unless it is empty, and returns the number of seconds with a flood. */
    private int pass(int seconds, IntFunction<String> lines) {
        int flooded = 0;
        for (int second = 0; second < seconds; second++) {
            String line = lines.apply(second);
            if (line.isEmpty()) {
                clock.advance(Duration.ofSeconds(1).toNanos());
            } else {
                logForASecond("gunicorn", line);
            }
            open = finder.find(clock.wallMillis(), () -> open);
            flooded += open.size();
        }
        return flooded;
    }

    private void raise(IntFunction<String> lines) {
        clock.advance(Duration.ofMinutes(30).toNanos());
        pass(300, lines);
        assertThat(open).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"1", "25", "45"})
    void aFloodOutlastsARestartUntilItsLinesStop(int gapSeconds) {
        IntFunction<String> retries = second -> second % gapSeconds == gapSeconds - 1 ? REFUSED : "";
        raise(retries);
        List<HostCondition> before = open;
        restart();

        assertThat(pass(900, retries)).isEqualTo(900);
        assertThat(open).isEqualTo(before);
        pass(300, second -> "");
        assertThat(open).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"600, 120", "600, 1200", "4000, 60"})
    void aFloodThatReturnsIsFoundAgainUntilItIsAHabit(int floodSeconds, int quietSeconds) {
        clock.advance(Duration.ofHours(1).toNanos());
        List<Boolean> found = new ArrayList<>();
        for (int flood = 0; flood < 4; flood++) {
            found.add(pass(floodSeconds, second -> "KeyError: 'price'") > floodSeconds - 90);
            pass(quietSeconds, second -> "");
            assertThat(open).isEmpty();
        }

        assertThat(found).containsExactly(true, true, true, false);
    }

    @Test
    void aFloodThatFallsBackToItsUsualRateEndsAndStaysEnded() {
        IntFunction<String> usual = second -> second % 15 == 0 ? "KeyError: 'price'" : "";
        pass(3600, usual);
        pass(600, second -> "KeyError: 'price'");
        assertThat(open).hasSize(1);

        pass(75, usual);
        assertThat(pass(900, usual)).isZero();
    }

    @Test
    void aFloodOfLinesThatAllDifferOutlastsARestart() {
        IntFunction<String> scattered = second ->
                "cannot use q" + (char) ('a' + second / 26) + (char) ('a' + second % 26) + ": Connection refused";
        raise(scattered);
        restart();

        assertThat(pass(600, scattered)).isEqualTo(600);
        pass(30, second -> "");
        assertThat(open).isEmpty();
    }

    @Test
    void aFloodThatEndedDuringARestartIsNotContinuedByAnotherError() {
        raise(second -> second % 45 == 0 ? REFUSED : "");
        restart();

        assertThat(pass(600, second -> second % 10 == 0 ? "permission denied for table hours" : ""))
                .isLessThanOrEqualTo(90);
        assertThat(open).isEmpty();
    }
}
