package io.gossamer.calls.wire;

import static io.gossamer.calls.wire.Network.failures;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.calls.wire.Network.Frame;
import io.gossamer.proto.CallCounts;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Damages real conversations with brokers, MongoDB and Memcached. {@code -Dseed.first=N -Dseeds=N} runs other seeds. */
@NullMarked
@Timeout(120)
class MessageFuzzTest {
    private static final int FIRST_SEED = Integer.getInteger("seed.first", 0);
    private static final int SEEDS = Integer.getInteger("seeds", 100);
    private static final int HEADER_BYTES = 52;

    static Stream<String> transcripts() {
        return Stream.of(
                ("amqp-publish amqp-consume amqp-login mqtt-publish mqtt-consume mqtt-login nats-request nats-consume nats-login"
                                + " memcached-text memcached-binary memcached-meta mongodb-commands mongodb-tail kafka-produce kafka-group kafka-fetch")
                        .split(" ", -1));
    }

    private static List<Frame> record(String name) {
        List<Frame> frames = new ArrayList<>();
        Network recorder = new Network();
        recorder.held = frames;
        recorder.flow().open().play(Flow.transcript(name));
        return frames;
    }

    private static CallCounts count(List<Frame> frames) {
        Network network = new Network();
        frames.forEach(network::add);
        network.pass(20_000);
        CallCounts counts = network.counts();
        network.pass(2 * WireLimits.IDLE_WHILE_WAITING / 1_000);
        network.window();
        assertThat(network.table.streams)
                .as("open requests of connections that are over")
                .isZero();
        return counts;
    }

    private static void damage(
            String name, BiConsumer<List<Frame>, Random> damage, BiConsumer<String, CallCounts> check) {
        List<Frame> intact = record(name);
        for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            String run = name + " with -Dseed.first=" + seed;
            List<Frame> frames = new ArrayList<>(intact);
            damage.accept(frames.subList(2, frames.size()), new Random(seed * 0x9e37_79b9_7f4a_7c15L));
            try {
                check.accept(run, count(frames));
            } catch (RuntimeException defect) {
                throw new AssertionError(run, defect);
            }
        }
    }

    private static List<String> reasons(CallCounts counts) {
        return counts.getFailuresList().stream()
                .map(each -> each.getKind() + " " + each.getCode())
                .filter(reason -> !reason.equals("REJECTED "))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void lostCutAndReorderedPacketsInventNoFailure(String name) {
        List<String> real = reasons(count(record(name)));
        damage(
                name,
                (frames, random) -> {
                    for (int left = 1 + random.nextInt(5); left > 0 && frames.size() > 2; left--) {
                        int at = random.nextInt(frames.size() - 1);
                        Frame frame = frames.get(at);
                        int kept = HEADER_BYTES + random.nextInt(frame.bytes().length - HEADER_BYTES + 1);
                        switch (random.nextInt(4)) {
                            case 0 -> frames.add(at + 1 + random.nextInt(frames.size() - at), frame);
                            case 1 -> Collections.swap(frames, at, at + 1);
                            case 2 -> frames.remove(at);
                            default ->
                                frames.set(
                                        at,
                                        new Frame(Arrays.copyOf(frame.bytes(), kept), frame.length(), frame.micros()));
                        }
                    }
                },
                (run, counts) -> assertThat(counts.getProtocol().isEmpty() ? List.<String>of() : reasons(counts))
                        .as(run)
                        .allMatch(reason ->
                                real.stream().anyMatch(each -> each.endsWith(reason.replaceFirst("\\S+", "")))));
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void corruptBytesThrowNothingAndLeakNothing(String name) {
        damage(
                name,
                (frames, random) -> frames.replaceAll(frame -> {
                    byte[] bytes = frame.bytes().clone();
                    int size = bytes.length - HEADER_BYTES;
                    for (int left = random.nextInt(3) * random.nextInt(3); left > 0 && size > 0; left--) {
                        int at = HEADER_BYTES + random.nextInt(random.nextBoolean() ? Math.min(size, 48) : size);
                        int end = Math.min(bytes.length, at + 1 + random.nextInt(2) * random.nextInt(6));
                        int value = random.nextBoolean()
                                ? random.nextInt()
                                : "\0\1\177\200\377 \r\n9".charAt(random.nextInt(9));
                        Arrays.fill(bytes, at, end, (byte) value);
                    }
                    return new Frame(bytes, frame.length(), frame.micros());
                }),
                (run, counts) -> {
                    assertThat(counts.toString()).as(run).doesNotContain("s3c", "cret");
                    assertThat(failures(counts)).as(run).allMatch(failure -> failure.matches("[ -~]{1,120}"));
                });
    }

    @ParameterizedTest
    @CsvSource({
        "amqp-publish, 15, 19",
        "mqtt-publish, 3, 5",
        "nats-request, 5, 7",
        "memcached-text, 0, 2",
        "memcached-binary, 0, 2",
        "mongodb-tail, 2, 4",
        "kafka-produce, 6, 8"
    })
    void aCallAllocatesNothing(String name, int from, int to) {
        List<String> transcript = Flow.transcript(name);
        List<Frame> frames = new ArrayList<>();
        Network network = new Network();
        Flow flow = network.flow().open().play(transcript.subList(0, to));
        network.held = frames;
        for (int i = 0; i < 1_000; i++) {
            flow.play(transcript.subList(from, to));
        }
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < frames.size(); i++) {
            network.add(frames.get(i));
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(4L * frames.size());
        CallCounts counts = network.counts();
        assertThat(counts.getSucceeded()).isGreaterThanOrEqualTo(1_000);
    }
}
