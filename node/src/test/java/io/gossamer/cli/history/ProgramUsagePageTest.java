package io.gossamer.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cli.output.Page;
import io.gossamer.history.hosts.ProgramSamples;
import io.gossamer.proto.HostUsage;
import io.gossamer.proto.ProgramTotals;
import io.gossamer.proto.ProgramUsageReply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramUsagePageTest {
    /** Twenty programs, largest first. The smallest grew most. */
    private static List<ProgramTotals.Builder> programs() {
        List<ProgramTotals.Builder> all = new ArrayList<>();
        for (int size = 20; size > 0; size--) {
            ProgramTotals.Builder each = ProgramTotals.newBuilder()
                    .setNode("n1")
                    .setCpuCores(size)
                    .setMemoryGrowthBytes(size == 1 ? 37_500_000 : 2_000_000);
            each.getSumBuilder().setName("p" + size).setCpuSeconds(size).setReadBytes(size * 1_000_000L);
            all.add(each);
        }
        return all;
    }

    private static String overview(List<ProgramTotals.Builder> all) {
        List<ProgramTotals> largest = ProgramSamples.largest(
                all.stream().map(ProgramTotals.Builder::build).toList(), 8);
        Page page = Page.compact(Instant.EPOCH);
        ProgramUsagePage.print(
                ProgramUsageReply.newBuilder()
                        .addHosts(
                                HostUsage.newBuilder().addAllPrograms(largest).setOmitted(all.size() - largest.size()))
                        .build(),
                page);
        return page.text();
    }

    @Test
    void superlativesCoverTheProgramsThatAreNotListed() {
        assertThat(overview(programs()))
                .contains(
                        "Grew most: p1 on n1, +37.5 MB",
                        "Most disk I/O: p20 on n1",
                        "Not listed: 11 smaller programs.");
    }

    @Test
    void noProgramHasTheMostDiskIoWhileThatOfAnotherIsUnknown() {
        List<ProgramTotals.Builder> all = programs();
        all.get(15).getSumBuilder().clearReadBytes();

        assertThat(overview(all)).contains("is not counted").doesNotContain("Most disk I/O");
    }
}
