package io.gossamer.core.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest implements HeapTrimmer.Heap {
    private static final long MIB = 1 << 20;

    private long nanos;
    private long committed = 100 * MIB;
    private long allocated;
    private Duration pause = Duration.ofMillis(10);
    private int shrinks;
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
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        collector,
                        "-XX:-ShrinkHeapInSteps",
                        "-Xms16m",
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Burst.class.getName())
                .redirectErrorStream(true)
                .start();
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
