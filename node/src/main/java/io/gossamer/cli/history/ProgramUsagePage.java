package io.gossamer.cli.history;

import io.gossamer.cli.output.Cell;
import io.gossamer.cli.output.Csv;
import io.gossamer.cli.output.Page;
import io.gossamer.cli.output.Table;
import io.gossamer.cli.output.Units;
import io.gossamer.cli.output.Words;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.HostUsage;
import io.gossamer.proto.ProgramSample;
import io.gossamer.proto.ProgramTotals;
import io.gossamer.proto.ProgramUsageReply;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The output of {@code programs --since}. */
@NullMarked
final class ProgramUsagePage {
    /** A smaller change of memory is noise. */
    private static final long GROWTH_BYTES_MIN = 1_000_000;

    private ProgramUsagePage() {}

    private static List<ProgramTotals> rows(ProgramUsageReply reply) {
        return reply.getHostsList().stream()
                .flatMap(host -> host.getProgramsList().stream())
                .toList();
    }

    static Csv csv(ProgramUsageReply reply) {
        return Csv.of(ProgramTotals.getDescriptor(), rows(reply));
    }

    static void print(ProgramUsageReply reply, Page page) {
        List<ProgramTotals> rows = rows(reply);
        Table table = new Table()
                .left("NODE", "PROGRAM")
                .right("CPU", "PEAK", "MEMORY", "PEAK", "GROWTH", "READ", "WRITTEN", "FILES", "RESTARTS");
        for (ProgramTotals row : rows) {
            ProgramSample sum = row.getSum();
            table.row(Stream.of(
                            row.getNode(),
                            sum.getName(),
                            cores(row.getCpuCores()),
                            cores(row.getCpuCoresMax()),
                            bytes(sum.hasMemoryBytes(), sum.getMemoryBytes()),
                            bytes(sum.hasMemoryBytes(), sum.getMemoryMaxBytes()),
                            growth(row),
                            bytes(sum.hasReadBytes(), sum.getReadBytes()),
                            bytes(sum.hasWrittenBytes(), sum.getWrittenBytes()),
                            sum.hasDescriptors() ? String.valueOf(sum.getDescriptors()) : "-",
                            String.valueOf(sum.getRestarts()))
                    .map(Cell::of)
                    .toArray(Cell[]::new));
        }
        if (!table.isEmpty()) {
            page.table(table).blank();
        }
        printLargest(
                page,
                "Most CPU",
                rows,
                ProgramTotals::getCpuCores,
                row -> Units.age(Math.ceil(row.getSum().getCpuSeconds())) + " of CPU time, busiest from "
                        + Units.time(Units.instant(row.getBusiestAt()), page.now()));
        printLargest(
                page,
                "Most memory",
                rows,
                row -> (double) row.getSum().getMemoryMaxBytes(),
                row -> bytes(true, row.getSum().getMemoryMaxBytes()));
        boolean allIoCounted = rows.stream().allMatch(row -> row.getSum().hasReadBytes());
        if (allIoCounted) {
            printLargest(page, "Most disk I/O", rows, ProgramUsagePage::io, row -> Units.bytes(io(row)));
        }
        printLargest(
                page,
                "Grew most",
                rows,
                row -> row.getMemoryGrowthBytes() < GROWTH_BYTES_MIN ? 0 : (double) row.getMemoryGrowthBytes(),
                ProgramUsagePage::growth);
        if (!allIoCounted) {
            page.line("The disk I/O of some programs is not counted by themselves or their units; see docs/hosts.md.");
        }
        int omitted =
                reply.getHostsList().stream().mapToInt(HostUsage::getOmitted).sum();
        if (omitted > 0) {
            page.line("Not listed: " + Phrases.count(omitted, "smaller program")
                    + ". Name a node to see all of its programs.");
        }
        for (HostUsage host : reply.getHostsList()) {
            if (!host.getCopyOn().isEmpty()) {
                page.line(host.getNode() + " does not answer. This is its copy on " + host.getCopyOn() + ".");
            }
            if (host.getProgramsCount() == 0) {
                page.line(host.getNode()
                        + " has no samples of programs in this range. With host.watch, it takes one a minute.");
            }
        }
        Words.unreached(reply.getUnreachedList(), page);
    }

    private static void printLargest(
            Page page,
            String title,
            List<ProgramTotals> rows,
            ToDoubleFunction<ProgramTotals> amount,
            Function<ProgramTotals, String> words) {
        rows.stream()
                .filter(row ->
                        amount.applyAsDouble(row) > 0 && !row.getSum().getName().equals("(other)"))
                .max(Comparator.comparingDouble(amount))
                .ifPresent(row -> page.line(
                        title + ": " + row.getSum().getName() + " on " + row.getNode() + ", " + words.apply(row)));
    }

    private static double io(ProgramTotals row) {
        return (double) row.getSum().getReadBytes() + row.getSum().getWrittenBytes();
    }

    private static String cores(double cores) {
        return Units.percent(cores).replace(" ", "");
    }

    private static String bytes(boolean known, long bytes) {
        return known ? Units.bytes((double) bytes) : "-";
    }

    private static String growth(ProgramTotals row) {
        long bytes = row.getMemoryGrowthBytes();
        if (Math.abs(bytes) < GROWTH_BYTES_MIN) {
            return row.hasMemoryGrowthBytes() ? "0" : "-";
        }
        return (bytes > 0 ? "+" : "-") + Units.bytes((double) Math.abs(bytes));
    }
}
