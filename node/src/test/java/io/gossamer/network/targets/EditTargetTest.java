package io.gossamer.network.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossamer.control.service.ReplicationModule;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.ProbeOptions;
import io.gossamer.proto.RemoveTargetRequest;
import io.gossamer.proto.TargetAdminGrpc;
import io.gossamer.proto.TargetRecord;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
final class EditTargetTest {
    @Test
    void aChangeOfAnEarlierVersionIsRefused(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            AddTargetRequest.Builder shop = AddTargetRequest.newBuilder()
                    .setName("shop")
                    .setUrl("http://127.0.0.1:" + node.ports().http() + "/livez");
            String first = node.mesh().addTarget(shop.build()).getTarget().getVersion();
            node.mesh()
                    .removeTarget(RemoveTargetRequest.newBuilder()
                            .setName("shop")
                            .setExpectedVersion(first)
                            .build());
            String version = node.mesh().addTarget(shop.build()).getTarget().getVersion();
            assertThat(version).isNotEqualTo(first);
            var targets = TargetAdminGrpc.newBlockingStub(node.channel());

            assertThat(targets.editTarget(shop.setExpectedVersion(version)
                                    .setEverySeconds(30)
                                    .build())
                            .getUpdatedList())
                    .containsExactly("shop");
            assertThatThrownBy(() -> targets.editTarget(shop.setEverySeconds(20).build()))
                    .hasMessageContaining("changed meanwhile");
            assertThatThrownBy(() -> node.mesh()
                            .removeTarget(RemoveTargetRequest.newBuilder()
                                    .setName("shop")
                                    .setExpectedVersion(version)
                                    .build()))
                    .hasMessageContaining("changed meanwhile");
        }
    }

    @Test
    void ofSimultaneousChangesOfOneVersionOnlyOneIsApplied(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            var targets = TargetAdminGrpc.newFutureStub(node.channel());
            for (int round = 0; round < 10; round++) {
                AddTargetRequest.Builder shop = AddTargetRequest.newBuilder()
                        .setName("shop" + round)
                        .setUrl("http://127.0.0.1:" + node.ports().http() + "/livez");
                String version = node.mesh().addTarget(shop.build()).getTarget().getVersion();
                shop.setExpectedVersion(version);

                // Each change is named by the interval that it leaves, which is 0 for the removal.
                Map<Long, Future<?>> changes = new TreeMap<>();
                for (long seconds = 21; seconds <= 24; seconds++) {
                    changes.put(
                            seconds,
                            targets.editTarget(
                                    shop.setEverySeconds((double) seconds).build()));
                }
                if (round % 2 == 1) {
                    RemoveTargetRequest removal = RemoveTargetRequest.newBuilder()
                            .setName(shop.getName())
                            .setExpectedVersion(version)
                            .build();
                    changes.put(0L, MeshGrpc.newFutureStub(node.channel()).removeTarget(removal));
                }
                changes.values().removeIf(change -> catchThrowable(change::get) != null);

                TargetRecord left = node.module(ReplicationModule.class)
                        .control()
                        .view()
                        .targets()
                        .getOrDefault(shop.getName(), TargetRecord.getDefaultInstance());
                assertThat(changes).containsOnlyKeys(left.getEveryNanos() / 1_000_000_000);
            }
        }
    }

    @Test
    void anEditKeepsCredentialsButNeverSendsThemToAnotherUrl(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            String site = "http://127.0.0.1:" + node.ports().http();
            ProbeOptions options =
                    ProbeOptions.newBuilder().putHeaders("X-Key", "k").build();
            String shown = node.mesh()
                    .addTarget(AddTargetRequest.newBuilder()
                            .setName("shop")
                            .setUrl(site + "/livez?token=hidden")
                            .setOptions(options)
                            .build())
                    .getTarget()
                    .getUrl();
            var targets = TargetAdminGrpc.newBlockingStub(node.channel());
            AddTargetRequest.Builder edit =
                    AddTargetRequest.newBuilder().setName("shop").setEverySeconds(30);

            assertThat(targets.editTarget(edit.setUrl(shown).build()).getUpdatedList())
                    .containsExactly("shop");
            assertThatThrownBy(() -> targets.editTarget(
                            edit.setUrl(site + "/other?token=***").build()))
                    .hasMessageContaining("masked value");
            assertThatThrownBy(() ->
                            targets.editTarget(edit.setUrl(site + "/other").build()))
                    .hasMessageContaining("not sent to a new URL");

            assertThat(node.module(ReplicationModule.class)
                            .control()
                            .view()
                            .targets()
                            .values())
                    .singleElement()
                    .returns(site + "/livez?token=hidden", TargetRecord::getFullUrl)
                    .returns(options, TargetRecord::getOptions)
                    .returns(30_000_000_000L, TargetRecord::getEveryNanos);
        }
    }
}
