package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.logs.format.LogParser;
import io.gossamer.proto.SocketSample;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.time.ManualClock;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashesTest {
    @ParameterizedTest
    @CsvSource({
        "UnicodeEncodeError: cannot encode character, 299, true",
        "UnicodeEncodeError: cannot encode character, 200, false",
        "CancelledError: task was cancelled,          299, false",
        "InterruptedException: sleep interrupted,     299, false"
    })
    void aWorkerHasCrashedIfItsLastWordsAreAnError(String line, int atSecond, boolean crashed) {
        ManualClock clock = new ManualClock();
        LocalSources sources = new LocalSources("h1", clock, LogParser::message);
        long startedMillis = clock.wallMillis();
        for (int second = 0; second < 330; second++) {
            SocketSample.Builder sample = SocketSample.newBuilder().setAtMillis(clock.wallMillis());
            if (second < 300) {
                sample.addInstancesBuilder().setName("worker").setStartedMillis(startedMillis);
            }
            sources.sockets.add(sample.build());
            if (second == atSecond) {
                sources.logs.add(List.of(new LogEntry(
                        Origin.of("worker"),
                        LogRecord.newBuilder()
                                .setTimeUnixNano(clock.wallNanos())
                                .setBody(AnyValue.newBuilder().setStringValue(line))
                                .build())));
            }
            clock.advance(Duration.ofSeconds(1).toNanos());
        }

        assertThat(sources.crashes().containsKey("worker")).isEqualTo(crashed);
    }
}
