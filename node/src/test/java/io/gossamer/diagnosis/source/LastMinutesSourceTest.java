package io.gossamer.diagnosis.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.diagnosis.cause.LastMinutesText;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.Program;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class LastMinutesSourceTest {
    private static final long DIED = Instant.parse("2026-01-01T03:12:00Z").toEpochMilli();

    private static List<String> sentences(LastMinutesSource source) {
        Facts facts = new Facts();
        source.observe(Inquiry.EVER, facts);
        return LastMinutesText.sentences(facts.observations());
    }

    private static HostSample sample(float memory, float cpu) {
        return HostSample.newBuilder().setMemoryUsed(memory).setCpuBusy(cpu).build();
    }

    private static Program program(String name, long bytes) {
        return Program.newBuilder()
                .setName(name)
                .setMemoryBytes(bytes)
                .setCpuCores(1)
                .build();
    }

    @Test
    void itNamesWhatRanOutWhoUsedItAndTheLastError() {
        LogEntry error = new LogEntry(
                Origin.of("orders"),
                LogRecord.newBuilder()
                        .setTimeUnixNano((DIED - 2_000) * 1_000_000)
                        .setBody(AnyValue.newBuilder().setStringValue("OutOfMemoryError:\nJava heap space"))
                        .build());

        assertThat(sentences(new LastMinutesSource(
                        "db-1",
                        DIED,
                        List.of(sample(0.4f, 0.95f), sample(0.99f, 0.96f)),
                        List.of(program("java", 900), program("sshd", 10)),
                        Optional.of(error),
                        List.of())))
                .containsExactly(
                        "db-1 stopped answering at 03:12:00 UTC; memory had risen to 99%, mostly java; CPU was at 96%",
                        "Its last error was \"OutOfMemoryError: Java heap space\", from orders at 03:11:58 UTC");
    }

    @Test
    void aQuietHostIsBlamedForNothing() {
        assertThat(sentences(new LastMinutesSource(
                        "db-1",
                        DIED,
                        List.of(sample(0.5f, 0.1f)),
                        List.of(program("java", 900)),
                        Optional.empty(),
                        List.of())))
                .containsExactly("db-1 stopped answering at 03:12:00 UTC");
    }

    @Test
    void theSummaryQuotesOnlyARecentError() {
        Entity java = Entity.instance("db-1", "java");
        Function<Long, String> withErrorAt = millis -> LastMinutesText.clauses(List.of(
                Observation.of(Entity.host("db-1"), Observation.Kind.LOST, DIED, DIED),
                Observation.of(Entity.host("db-1"), Observation.Kind.STEP, DIED, DIED)
                        .measuring(0.99, 0.4)
                        .quoting("memory")
                        .pointingAt(java),
                Observation.of(java, Observation.Kind.ERROR, millis, millis).quoting("no heap")));

        assertThat(withErrorAt.apply(DIED))
                .isEqualTo(
                        "it stopped answering at 03:12:00 UTC; memory had risen to 99%, mostly java; its last error was \"no heap\"");
        assertThat(withErrorAt.apply(DIED - 130_000)).endsWith("\"no heap\", 2 min earlier");
        assertThat(withErrorAt.apply(DIED - 3_600_000)).endsWith("mostly java");
    }

    private static LogEntry error(String body) {
        return new LogEntry(
                Origin.of("nginx"),
                LogRecord.newBuilder()
                        .setTimeUnixNano(DIED * 1_000_000)
                        .setSeverityNumberValue(17)
                        .setBody(AnyValue.newBuilder().setStringValue(body))
                        .build());
    }

    @Test
    void aVisitorDoesNotWriteTheLastError() {
        String open = "2026/01/01 03:12:00 [error] 7#7: *1 open() \"/srv/call this number now\" failed ";
        LogEntry own = error(open + "(24: Too many open files)");

        assertThat(LastMinutesSource.isOwnError(error(open + "(2: No such file or directory), client: 192.0.2.1")))
                .isFalse();
        assertThat(LastMinutesSource.isOwnError(own)).isTrue();
        assertThat(sentences(new LastMinutesSource("web-1", DIED, List.of(), List.of(), Optional.of(own), List.of())))
                .last()
                .asString()
                .contains("open() \"…\" failed (24: Too many open files)");
    }
}
