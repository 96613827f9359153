package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.time.ManualClock;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorFloodsTest {
    private final ManualClock clock = new ManualClock();
    private final LogSource logs = new LogSource("h1", clock, UnaryOperator.identity());
    private final ErrorFloods finder = new ErrorFloods("h1", logs, clock.wallMillis());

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
}
