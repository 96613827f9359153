package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.inventory.Pods;
import io.gossamer.proto.CallReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallerNamesTest {
    private static final String GROUP = "/kubepods/pod%1$.32s/%1$s".formatted("a".repeat(64));
    private static final Pods PODS = uid -> Optional.of(
            new Pods.Identity("shop", "reader", "reader-1", "reader", List.of("10.0.0.6"), Map.of(), List.of()));

    @Test
    void aPodThatRunsOnlyAScriptIsStillACaller(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.process(600, "sh", 0, GROUP);
        host.write("600/net/tcp", "heading\n");
        host.pass(20);
        assertThat(host.callerNames(PODS).of(List.of()).byAddress()).isEqualTo(Map.of("10.0.0.6", "sh"));

        host.process(601, "importer", 0, GROUP);
        host.pass(20);
        assertThat(host.callerNames(PODS).of(List.of()).byAddress()).isEqualTo(Map.of("10.0.0.6", "importer"));
    }

    @Test
    void aScriptThatHasEndedIsKnownByItsUnit(@TempDir Path directory) throws Exception {
        FakeHost host = new FakeHost(directory);
        Path slice = Files.createDirectories(directory.resolve("groups/system.slice"));
        try (UnitGroups groups = host.unitGroups) {
            groups.watch(directory.resolve("groups"));
            Path group = Files.createDirectories(slice.resolve("system-report.slice/report@daily.service"));
            long id = (Long) Files.getAttribute(group, "unix:ino");
            for (int tries = 0; tries < 1_000 && groups.unitOf(id).isEmpty(); tries++) {
                Thread.sleep(10);
            }
            Files.delete(group);

            CallReport.Owner owner = CallReport.Owner.newBuilder().setCgroup(id).build();
            assertThat(host.callerNames(PODS).of(List.of(owner)).units()).containsEntry(owner, "report@daily");
        }
    }

    @Test
    void theChildrenOfASupervisorAreKnownOnlyByTheirUser(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.write("etc/passwd", "shop:x:5000:5000::/srv:/bin/sh\n");
        host.process(600, "ingest", 5000, "/system.slice/supervisor.service");
        host.pass(20);
        CallReport.Owner owner = CallReport.Owner.newBuilder().setUid(5000).build();
        assertThat(host.callerNames(PODS).of(List.of(owner)).byOwner()).containsEntry(owner, "ingest");

        host.process(601, "notifier", 5000, "/system.slice/supervisor.service");
        host.pass(20);
        assertThat(host.callerNames(PODS).of(List.of(owner))).satisfies(found -> {
            assertThat(found.byOwner()).containsEntry(owner, "");
            assertThat(found.users()).containsEntry(owner, "shop");
        });
    }

    @Test
    void theHolderOfLastingSocketsIsNotTheOnlyApplicationOfItsUser(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory);
        host.process(600, "billing", 5000, "/");
        host.process(601, "report", 5000, "/");
        host.descriptors(600, 100, 1);
        host.descriptors(601, 200, 1);
        host.pass(20);
        CallReport.Owner held =
                CallReport.Owner.newBuilder().setUid(5000).setInode(200).build();

        assertThat(host.callerNames(PODS).of(List.of(held))).satisfies(found -> {
            assertThat(found.byOwner()).containsEntry(held, "report");
            assertThat(found.applications()).containsEntry(held, "");
        });
    }
}
