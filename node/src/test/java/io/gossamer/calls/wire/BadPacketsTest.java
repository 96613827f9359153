package io.gossamer.calls.wire;

import static io.gossamer.calls.wire.Network.failures;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.calls.wire.Network.Frame;
import io.gossamer.proto.CallCounts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** Damages real conversations. {@code -Dseed.first=N -Dseeds=N} runs other seeds. */
class BadPacketsTest {
    private static final int FIRST_SEED = Integer.getInteger("seed.first", 0);
    private static final int SEEDS = Integer.getInteger("seeds", 150);

    private static final List<String> HEALTHY = List.of(
            "tls13-slow",
            "tls12-slow",
            "tls12-resumed",
            "tls13-early-tickets",
            "fastcgi-ok",
            "http-continue",
            "grpc-ok",
            "grpc-etcd-ok",
            "mysql-tls",
            "mysql-rows",
            "postgresql-prepared",
            "postgresql-tls",
            "postgresql-copy",
            "redis-pipeline",
            "redis-subscribe",
            "smtp-ok",
            "smtp-starttls");

    private static final List<String> ALL = Stream.concat(
                    HEALTHY.stream(),
                    Stream.of(
                            "tls13-expired",
                            "fastcgi-exception",
                            "http-errors",
                            "http2-errors",
                            "grpc-errors",
                            "grpc-deadline",
                            "grpc-etcd-error",
                            "mysql-errors",
                            "mysql-login",
                            "postgresql-errors",
                            "postgresql-login",
                            "redis-errors",
                            "smtp-unknown-user",
                            "smtp-full"))
            .toList();

    /** Gives the counts of each conversation and seed, after the damage. */
    private static void damage(
            List<String> names, BiConsumer<List<Frame>, Random> damage, BiConsumer<String, CallCounts> check) {
        SoftAssertions softly = new SoftAssertions();
        for (String name : names) {
            int errorsBefore = softly.errorsCollected().size();
            Network recorder = new Network();
            List<Frame> intact = new ArrayList<>();
            recorder.held = intact;
            recorder.flow().open().play(Flow.transcript(name));
            for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
                String run = name + " with -Dseed.first=" + seed;
                List<Frame> frames = new ArrayList<>(intact);
                damage.accept(frames, new Random(seed * 0x9e37_79b9_7f4a_7c15L));
                Network network = new Network();
                try {
                    frames.forEach(network::add);
                } catch (RuntimeException defect) {
                    throw new AssertionError(run, defect);
                }
                if (!frames.isEmpty() && isSyn(frames.get(frames.size() - 1))) {
                    network.table.doubtWaits(); // only the kernel's count of drops tells this from a connect without an
                    // answer
                }
                network.pass(2_000);
                CallCounts counts = network.counts();
                softly.check(() -> check.accept(run, counts));
                if (softly.errorsCollected().size() > errorsBefore) {
                    break;
                }
            }
        }
        softly.assertAll();
    }

    private static boolean isSyn(Frame frame) {
        return frame.bytes().length > 33 && frame.bytes()[33] == Packet.SYN;
    }

    private static void assertNoFailure(String run, CallCounts counts) {
        assertThat(failures(counts)).as(run).isEmpty();
    }

    private static void repeat(List<Frame> frames, Random random) {
        int at = random.nextInt(frames.size());
        frames.add(at + 1 + random.nextInt(frames.size() - at), frames.get(at));
    }

    private static void reorder(List<Frame> frames, Random random) {
        int at = random.nextInt(frames.size() - 1);
        Collections.swap(frames, at, Math.min(frames.size() - 1, at + 1 + random.nextInt(3)));
    }

    private static void cut(List<Frame> frames, Random random) {
        int at = random.nextInt(frames.size());
        Frame frame = frames.get(at);
        int headers = Math.min(52, frame.bytes().length);
        int kept = headers + random.nextInt(frame.bytes().length - headers + 1);
        frames.set(at, new Frame(Arrays.copyOf(frame.bytes(), kept), frame.length(), frame.micros()));
    }

    @Test
    void cutReorderedRepeatedAndDroppedPacketsInventNoFailure() {
        damage(
                HEALTHY,
                (frames, random) -> {
                    for (int left = 1 + random.nextInt(6); left > 0 && frames.size() > 2; left--) {
                        switch (random.nextInt(4)) {
                            case 0 -> repeat(frames, random);
                            case 1 -> reorder(frames, random);
                            case 2 -> cut(frames, random);
                            default -> frames.remove(random.nextInt(frames.size()));
                        }
                    }
                },
                BadPacketsTest::assertNoFailure);
    }

    @Test
    void startingAnywhereInventsNoFailureAndNoWait() {
        damage(
                HEALTHY,
                (frames, random) ->
                        frames.subList(0, random.nextInt(frames.size())).clear(),
                (run, counts) -> {
                    assertNoFailure(run, counts);
                    assertThat(counts.hasWaits()).as(run).isFalse();
                });
    }

    @Test
    void strayPacketsInventNoFailure() {
        damage(
                HEALTHY,
                (frames, random) -> {
                    for (int left = 20; left > 0; left--) {
                        byte[] bytes = new byte[random.nextInt(WireLimits.CAPTURED_BYTES)];
                        random.nextBytes(bytes);
                        if (bytes.length > 9) {
                            bytes[0] = (byte) (random.nextBoolean() ? 0x45 : 0x60);
                            bytes[6] = new byte[] {0, 6, 17, 58}[random.nextInt(4)];
                            bytes[7] = 0;
                            bytes[9] = new byte[] {1, 6, 17}[random.nextInt(3)];
                        }
                        frames.add(
                                random.nextInt(frames.size()),
                                new Frame(bytes, bytes.length + random.nextInt(2_000), 1_000_000));
                    }
                },
                // A stray SYN is a connect that gets no answer.
                (run, counts) ->
                        assertThat(failures(counts)).as(run).allMatch(failure -> failure.endsWith(" UNREACHABLE")));
    }

    @Test
    void cutMessagesLeakNoValue() {
        damage(
                ALL,
                (frames, random) -> {
                    for (int left = 10; left > 0; left--) {
                        cut(frames, random);
                    }
                },
                (run, counts) -> assertThat(counts.toString()).as(run).doesNotContain("s3c", "cret"));
    }

    @Test
    void corruptBytesThrowNothingAndGiveShortPrintableTexts() {
        damage(
                ALL,
                (frames, random) -> frames.replaceAll(frame -> {
                    byte[] bytes = frame.bytes().clone();
                    int from = random.nextInt(20) == 0 ? 0 : 52;
                    for (int left = random.nextInt(4); left > 0 && bytes.length > from; left--) {
                        int reach = Math.min(bytes.length - from, random.nextBoolean() ? 16 : bytes.length);
                        bytes[from + random.nextInt(reach)] = (byte)
                                (random.nextBoolean()
                                        ? random.nextInt()
                                        : "\0\1\177\377'\"\r\n9-".charAt(random.nextInt(10)));
                    }
                    return new Frame(bytes, frame.length(), frame.micros());
                }),
                (run, counts) ->
                        assertThat(failures(counts)).as(run).allMatch(failure -> failure.matches("[ -~…]{1,350}")));
    }
}
