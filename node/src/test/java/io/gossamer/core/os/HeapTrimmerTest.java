package io.gossamer.core.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest implements HeapTrimmer.Heap {
    private static final long MIB = 1 << 20;

    private long nanos;
    private long committed = 100 * MIB;
    private long allocated;
    private Duration pause = Duration.ofMillis(10);
    private int shrinks;
    private int collections;
    private final HeapTrimmer trimmer = new HeapTrimmer(this, () -> nanos);

    @Override
    public long committedBytes() {
        return committed;
    }

    @Override
    public long takeAllocatedBytes() {
        return allocated;
    }

    @Override
    public void shrink() {
        shrinks++;
        committed = 30 * MIB;
        nanos += pause.toNanos();
    }

    @Override
    public void collect() {
        collections++;
        committed = 90 * MIB;
    }

    private int shrinksAfter(int minutes) {
        for (int i = 0; i < minutes; i++) {
            nanos += Duration.ofMinutes(1).toNanos();
            trimmer.check();
        }
        return shrinks;
    }

    @Test
    void aBusyHeapIsLeftAloneAndAQuietOneIsTrimmedOncePerGrowth() {
        allocated = 200 * MIB;
        assertThat(shrinksAfter(10)).isZero();
        allocated = 10 * MIB;
        assertThat(shrinksAfter(60)).isEqualTo(1);
        committed = 50 * MIB;
        assertThat(shrinksAfter(60)).isEqualTo(2);
    }

    @Test
    void aBusyHeapIsCollectedWheneverItHasDoubled() {
        allocated = 200 * MIB;
        for (long megabytes : new long[] {127, 128, 179, 180}) {
            committed = megabytes * MIB;
            assertThat(shrinksAfter(2)).isZero();
            assertThat(collections).isEqualTo(megabytes < 128 ? 0 : megabytes < 180 ? 1 : 2);
        }
        allocated = 0;
        assertThat(shrinksAfter(1)).isEqualTo(1);
    }

    /** The options are those of the helpers in the start script. */
    @Test
    void garbageDoesNotFillAHelpersHeap() throws Exception {
        assertThat(java(
                        Helper.class,
                        "-XX:+UseSerialGC",
                        "-Xms2m",
                        "-Xmn1m",
                        "-Xmx80m",
                        "-XX:MaxHeapFreeRatio=30",
                        "-XX:MinHeapFreeRatio=10"))
                .isEqualToIgnoringNewLines("small true");
    }

    static final class Helper {
        public static void main(String[] args) {
            HeapTrimmer trimmer = HeapTrimmer.ofHelper(() -> 0);
            byte[][] recent = new byte[1_000][];
            long largest = 0;
            for (int i = 0; i < 100_000; i++) {
                recent[i % recent.length] = new byte[1_000];
                if (i % recent.length == 0) {
                    trimmer.check();
                    largest = Math.max(largest, Runtime.getRuntime().totalMemory());
                }
            }
            System.out.println("small " + (largest < 16 * MIB));
        }
    }

    @Test
    void aLongPauseIsNotRepeatedSoon() {
        pause = Duration.ofSeconds(1);
        assertThat(shrinksAfter(1)).isEqualTo(1);
        committed = 50 * MIB;
        assertThat(shrinksAfter(30)).isEqualTo(1);
        assertThat(shrinksAfter(5)).isEqualTo(2);
    }

    @Test
    void theSerialHeapShrinksAfterABurstAndKeepsItsOptions() throws Exception {
        assertThat(burst("-XX:+UseSerialGC")).contains("counted true, shrunk true, free 40 to 70");
        assertThat(burst("-XX:+UseParallelGC")).contains("not trimmed");
    }

    private static String burst(String collector) throws Exception {
        return java(Burst.class, collector, "-Xms16m", "-Xmx256m");
    }

    private static String java(Class<?> main, String... options) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-XX:-ShrinkHeapInSteps"));
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    static final class Burst {
        public static void main(String[] args) {
            System.out.println(SerialHeap.find().map(Burst::run).orElse("not trimmed"));
        }

        private static String run(SerialHeap heap) {
            long bytes = 1024L
                    * IntStream.range(0, 80_000)
                            .mapToObj(i -> new byte[1024])
                            .toList()
                            .size();
            boolean counted = heap.takeAllocatedBytes() > bytes / 2 && heap.takeAllocatedBytes() < bytes / 10;
            heap.shrink();
            var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return "counted %s, shrunk %s, free %s to %s"
                    .formatted(
                            counted,
                            heap.committedBytes() < 20 * MIB,
                            options.getVMOption("MinHeapFreeRatio").getValue(),
                            options.getVMOption("MaxHeapFreeRatio").getValue());
        }
    }
}
