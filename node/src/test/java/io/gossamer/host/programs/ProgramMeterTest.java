package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.history.hosts.ProgramSamples;
import io.gossamer.proto.ProgramSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class ProgramMeterTest {
    private static final String CRON = "/system.slice/cron.service";

    private final Path root;
    private final FakeHost host;

    ProgramMeterTest(@TempDir Path root) {
        this.root = root;
        host = new FakeHost(root);
        host.meter();
    }

    private void cpu(String group, double seconds) {
        host.write("sys/fs/cgroup" + group + "/cpu.stat", "usage_usec " + Math.round(seconds * 1e6) + "\n");
    }

    private void ticks(int pid, int user) throws IOException {
        host.write(pid + "/stat", Files.readString(root.resolve(pid + "/stat")).replace(" 5 5 ", " " + user + " 5 "));
    }

    private ProgramSample last(String name) {
        return host.used.reversed().stream()
                .filter(sample -> sample.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void whatNoScanSeesCountsUnderItsUnitAndNothingCountsTwice() throws IOException {
        host.process(10, "cron", 0, CRON);
        host.process(11, "pg_dump", 0, CRON + "/below");
        cpu(CRON, 500);
        host.write("sys/fs/cgroup" + CRON + "/io.stat", "8:0 rbytes=70 wbytes=10 rios=1\n");
        host.write("sys/dev/block/253:0/slaves/sda1", "");
        host.pass(122);
        assertThat(last("cron").getCpuSeconds())
                .as("the time before the first scan")
                .isZero();

        ticks(11, 705);
        cpu(CRON, 510);
        host.write(
                "sys/fs/cgroup" + CRON + "/io.stat", "253:0 rbytes=30 wbytes=990\n8:0 rbytes=100 wbytes=1000 rios=2\n");
        host.pass(60);

        assertThat(last("pg_dump").getCpuSeconds()).isEqualTo(7);
        assertThat(last("pg_dump").hasReadBytes()).isFalse();
        assertThat(last("cron").getCpuSeconds()).isEqualTo(3);
        assertThat(last("cron").getReadBytes()).isEqualTo(30);
        assertThat(last("cron").getWrittenBytes()).isEqualTo(990);
        assertThat(last("cron").getMemoryBytes()).isEqualTo(250 * 4096);
    }

    @Test
    void aUnitThatComesBackHasRestartedUnlessATimerStartsIt() throws IOException {
        host.pass(2);
        for (double seconds : new double[] {3, 2, 1}) {
            for (String unit : new String[] {"/system.slice/backup.service", "/system.slice/worker.service"}) {
                host.createdGroups.add(unit);
                cpu(unit, seconds);
            }
            host.pass(4);
        }
        host.pass(60);

        assertThat(last("backup").getCpuSeconds()).isEqualTo(6);
        assertThat(last("backup").getRestarts()).isZero();
        assertThat(last("backup").hasMemoryBytes()).isFalse();
        assertThat(last("worker").getRestarts()).isEqualTo(2);
    }

    @Test
    void theSmallestProgramsAreSummed() throws IOException {
        for (int pid = 100; pid < 200; pid++) {
            host.process(pid, "p" + pid, 0, "/");
        }
        host.pass(2);
        for (int pid = 100; pid < 200; pid++) {
            ticks(pid, 5 + pid);
        }
        host.pass(60);

        assertThat(host.used).hasSize(ProgramSamples.STORED_MAX + 1);
        assertThat(last("p199").getCpuSeconds()).isEqualTo(1.99f);
        assertThat(host.used.stream().mapToDouble(ProgramSample::getCpuSeconds).sum())
                .isCloseTo(149.5, within(0.01));
        assertThat(host.used.stream().mapToLong(ProgramSample::getMemoryBytes).sum())
                .isEqualTo(100 * 250 * 4096);
    }
}
