package io.gossamer.host.resources;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.os.ProcFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class DiskArraysTest {
    @Test
    void onlyArraysAndPoolsThatLackADiskAreDegraded(@TempDir Path proc) throws IOException {
        assertThat(DiskArrays.degraded(new ProcFiles(proc))).isEmpty();
        Files.writeString(proc.resolve("mdstat"), """
                Personalities : [raid0] [raid1] [raid6] [raid5] [raid4]
                md0 : active raid1 sdb1[1] sda1[0] sdz1[2](S)
                      1046528 blocks super 1.2 [2/2] [UU]
                      [==>..................]  check = 12.6% (132096/1046528) finish=0.1min speed=132096K/sec

                md1 : active (auto-read-only) raid1 sdb2[1](W)(F) sda2[0]
                      976630464 blocks super 1.2 [2/1] [U_]
                      bitmap: 2/8 pages [8KB], 65536KB chunk

                md2 : active raid5 sde1[3] sdd1[1] sdc1[0]
                      1953260544 blocks super 1.2 level 5, 512k chunk, algorithm 2 [3/2] [UU_]
                      [>....................]  recovery =  0.4% (4096/976630272) finish=83.1min speed=195000K/sec

                md3 : active raid0 sdg1[1] sdf1[0]
                      2093056 blocks super 1.2 512k chunks

                md4 : broken raid0 sdi1[1] sdh1[0]
                      2093056 blocks super 1.2 512k chunks

                md127 : inactive sdk[1](S) sdj[0](S)
                      10402 blocks super external:imsm

                unused devices: <none>
                """);
        Path zfs = proc.resolve("spl/kstat/zfs");
        Files.writeString(Files.createDirectories(zfs.resolve("rpool")).resolve("state"), "ONLINE\n");
        Files.writeString(Files.createDirectories(zfs.resolve("tank")).resolve("state"), "DEGRADED\n");
        Files.writeString(zfs.resolve("arcstats"), "hits 4 1\n");

        assertThat(DiskArrays.degraded(new ProcFiles(proc)))
                .containsOnly(
                        entry("/dev/md1", "is degraded: it has 1 of its 2 disks; sdb2 failed"),
                        entry("/dev/md2", "is degraded: it has 2 of its 3 disks; it is being rebuilt"),
                        entry("/dev/md4", "is broken"),
                        entry("tank", "is DEGRADED"));
    }
}
