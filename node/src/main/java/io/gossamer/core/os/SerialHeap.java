package io.gossamer.core.os;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** This process's heap under HotSpot's serial collector. Not thread-safe. */
@NullMarked
public final class SerialHeap implements HeapTrimmer.Heap {
    private static final String FREE_MIN = "MinHeapFreeRatio";
    private static final String FREE_MAX = "MaxHeapFreeRatio";
    private static final String TRIMMED_FREE_PERCENT = "15";

    private final HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    private final MemoryPoolMXBean eden;
    private long collections;
    private long edenUsedBytes;

    private SerialHeap(MemoryPoolMXBean eden) {
        this.eden = eden;
    }

    /** Empty with another collector, or without the launcher's {@code -XX:-ShrinkHeapInSteps}, which lets one collection suffice. */
    public static Optional<SerialHeap> find() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Eden Space"))
                .findFirst()
                .map(SerialHeap::new)
                .filter(heap -> heap.option("ShrinkHeapInSteps").equals("false"));
    }

    @Override
    public long committedBytes() {
        return Runtime.getRuntime().totalMemory();
    }

    @Override
    public long takeAllocatedBytes() {
        MemoryUsage usage = eden.getUsage();
        long count = collectors.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
        long bytes = (count - collections) * usage.getCommitted() + usage.getUsed() - edenUsedBytes;
        collections = count;
        edenUsedBytes = usage.getUsed();
        return bytes;
    }

    /** The usual ratios return afterwards, so that the heap grows as fast as ever when work arrives. */
    @Override
    public void shrink() {
        String min = option(FREE_MIN);
        String max = option(FREE_MAX);
        // The JVM refuses a minimum above the maximum, hence the order.
        options.setVMOption(FREE_MIN, "0");
        options.setVMOption(FREE_MAX, TRIMMED_FREE_PERCENT);
        options.setVMOption(FREE_MIN, TRIMMED_FREE_PERCENT);
        try {
            System.gc();
        } finally {
            options.setVMOption(FREE_MAX, max);
            options.setVMOption(FREE_MIN, min);
        }
    }

    private String option(String name) {
        return options.getVMOption(name).getValue();
    }
}
