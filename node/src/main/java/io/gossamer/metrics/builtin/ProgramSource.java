package io.gossamer.metrics.builtin;

import io.gossamer.history.hosts.ProgramSamples;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.ProgramSample;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/** What a host's programs have used, as series. */
@NullMarked
public final class ProgramSource extends HistorySource {
    private static final Set<String> NAMES = gauges(1).keySet();

    private final HostSource.Reader hosts;

    /** @param hosts gives samples with their programs */
    public ProgramSource(Supplier<Labels> own, Clock clock, HostSource.Reader hosts) {
        super(own, clock);
        this.hosts = hosts;
    }

    private static Map<String, ToDoubleFunction<ProgramSample>> gauges(double seconds) {
        return Map.of(
                "gossamer_program_cpu_cores", each -> Math.round(each.getCpuSeconds() / seconds * 1e6) / 1e6,
                "gossamer_program_memory_bytes", each -> known(each.hasMemoryBytes(), (double) each.getMemoryBytes()),
                "gossamer_program_read_bytes_per_second",
                        each -> known(each.hasReadBytes(), Math.rint(each.getReadBytes() / seconds)),
                "gossamer_program_written_bytes_per_second",
                        each -> known(each.hasWrittenBytes(), Math.rint(each.getWrittenBytes() / seconds)),
                "gossamer_program_descriptors", each -> known(each.hasDescriptors(), each.getDescriptors()),
                "gossamer_program_restarts", ProgramSample::getRestarts);
    }

    private static double known(boolean known, double value) {
        return known ? value : Double.NaN;
    }

    @Override
    public Set<String> names() {
        return NAMES;
    }

    @Override
    void read(Scan scan) throws StorageException {
        Set<String> programs = new HashSet<>();
        for (HostSample sample : hosts.read(scan.range, scan.stepMillis)) {
            if (sample.getProgramsCount() > 0) {
                HostSource.add(
                        scan,
                        HostSource.endMillis(sample, scan),
                        gauges(ProgramSamples.seconds(sample.getProgramsList())),
                        "program",
                        sample.getProgramsList(),
                        ProgramSample::getName,
                        programs);
            }
        }
    }
}
