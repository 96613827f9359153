package io.gossamer.logs.logql;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class LabelFilterTest {
    private static final String START = "{} | logfmt | ";

    /** Of the 16 lines in which each of four labels is 0 or 1. */
    private static List<String> kept(LogPipeline pipeline) {
        EntryFilter filter = new EntryFilter(pipeline, "n1");
        return IntStream.range(0, 16)
                .mapToObj(bits -> "a=%d b=%d c=%d d=%d".formatted(bits >> 3, bits >> 2 & 1, bits >> 1 & 1, bits & 1))
                .filter(line -> filter.test(new LogEntry(
                        Origin.of("shop"),
                        LogRecord.newBuilder()
                                .setBody(AnyValue.newBuilder().setStringValue(line))
                                .build())))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a=1 or b=1 and c=1         | a=1 or (b=1 and c=1)
            a=1 and b=1 or c=1         | a=1 and b=1 or c=1
            a=1 and b=1 or c=1 and d=1 | a=1 and b=1 or (c=1 and d=1)
            a=1 or b=1, c=1            | a=1 or (b=1, c=1)
            a=1, b=1 or c=1            | a=1, (b=1 or c=1)
            a=1 or b=1 c=1 or d=1      | a=1 or (b=1 (c=1 or d=1))
            (a=1 or b=1) and c=1       | (a=1 or b=1) and c=1
            """)
    void itGroupsAsLokiDoesAndItsTextMeansTheSameToEveryRelease(String filter, String grouped) {
        LogPipeline pipeline = LogPipeline.parse(START + filter);

        assertThat(pipeline).hasToString(START + grouped);
        assertThat(LogPipeline.parse(START + grouped)).hasToString(START + grouped);
        assertThat(kept(pipeline)).isNotEmpty().isEqualTo(kept(LogPipeline.parseStored(START + grouped)));
    }

    @Test
    void aDeletionFromAnEarlierReleaseSelectsNoMoreLines() {
        assertThat(kept(LogPipeline.parseStored(START + "a=1 or b=1 and c=1")))
                .hasSize(6)
                .allMatch(line -> line.contains("c=1"));
    }
}
