package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerRenewalsTest {
    private final WorkerRenewals renewals = new WorkerRenewals();
    private final ProcessEntry master = new ProcessEntry(1, 0);
    private final List<Long> found = new ArrayList<>();

    private void scan(long second, long... workerStarts) {
        List<ProcessEntry> members = new ArrayList<>(List.of(master));
        for (long start : workerStarts) {
            members.add(new ProcessEntry(2, start * ProcessTable.TICKS_PER_SECOND));
        }
        renewals.update(
                List.of(new Family(master, members)),
                second * ProcessTable.TICKS_PER_SECOND,
                (family, ticks) -> found.add(ticks / ProcessTable.TICKS_PER_SECOND));
    }

    @ParameterizedTest
    @CsvSource({"php-fpm8.2, 1", "gunicorn, 1", "postgres, 0", "sshd, 0"})
    void aReloadCountsOnceWhenTheOldWorkersHaveDrained(String command, int count) {
        master.command = command;
        scan(500, 1, 1);
        scan(520, 1, 510, 510);
        scan(540, 510, 510);
        scan(560, 510, 510);
        assertThat(found).hasSize(count).allMatch(second -> second == 510);
    }

    @Test
    void workersThatAreRecycledOneByOneAreNoReload() {
        master.command = "gunicorn";
        scan(500, 1, 1);
        scan(520, 1, 510);
        scan(540, 510, 530);
        assertThat(found).isEmpty();
    }

    @Test
    void aReloadCountsOnceCrashingWorkersHaveSettled() {
        master.command = "php-fpm8.2";
        scan(500, 480, 490);
        scan(520, 505, 515);
        scan(640, 505, 515);
        scan(660, 650, 650);
        assertThat(found).containsExactly(650L);
    }

    @Test
    void neitherArePoolsThatStartWorkersOnDemand() {
        master.command = "php-fpm8.2";
        scan(500, 495, 495);
        scan(520);
        scan(600, 590, 590);
        assertThat(found).isEmpty();
    }
}
