package io.gossamer.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.ApplyConfigReply;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.AuditRequest;
import io.gossamer.proto.ConfigHistoryReply;
import io.gossamer.proto.ConfigHistoryRequest;
import io.gossamer.proto.ConfigVersionInfo;
import io.gossamer.proto.FileChunk;
import io.gossamer.proto.MeshConfigRequest;
import io.gossamer.proto.MeshConfigurationGrpc;
import io.gossamer.proto.RemoveTargetRequest;
import io.gossamer.proto.ReportsGrpc;
import io.gossamer.proto.RollbackConfigRequest;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.StatusPageRequest;
import io.gossamer.proto.StatusRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class MeshConfigApiTest {

    private static ApplyConfigRequest.Builder chat(String secret) {
        return ApplyConfigRequest.newBuilder()
                .setBy("me")
                .setSource("a.yaml")
                .setDocument("alerting:\n  receivers:\n    - {name: chat, type: slack, url: 'http://127.0.0.1:9/"
                        + secret + "'}\n");
    }

    private static List<String> receivers(EmbeddedNode node) {
        return node.context().config().section(NotificationConfig.SECTION).receivers().stream()
                .map(ReceiverSettings::name)
                .toList();
    }

    @Test
    void appliesShowsAndRollsBackWithoutRevealingACredential(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node =
                EmbeddedNode.start(directory, "n1", Map.of("alerting.receivers", "[{name: own, type: plugin}]"))) {
            var api = MeshConfigurationGrpc.newBlockingStub(node.channel());
            List<Object> replies = new ArrayList<>();

            replies.add(api.applyConfig(chat("SECRET1").setDryRun(true).build()));
            assertThat(receivers(node)).containsExactly("own");
            assertThat(api.meshConfig(MeshConfigRequest.newBuilder()
                                    .setWithLocal(true)
                                    .build())
                            .getJson())
                    .isEqualTo("{\"alerting\":{\"receivers\":[{\"name\":\"own\",\"type\":\"plugin\"}]}}");
            ApplyConfigReply first = api.applyConfig(chat("SECRET1").build());
            assertThat(first.getDiffList()).contains("+    - name: chat", "+      url: \"********\"");
            assertThat(first.getWarningsList())
                    .anyMatch(warning -> warning.contains("no TLS"))
                    .anyMatch(warning -> warning.contains("no longer used"));
            node.reload("log.level", "info");
            assertThat(receivers(node)).containsExactly("chat");
            assertThat(node.mesh().status(StatusRequest.getDefaultInstance()).getMeshConfig())
                    .isEqualTo("mesh-wide version 1 overrides this host's file for: receivers");

            assertThat(api.applyConfig(chat("SECRET1").build()).getChanged()).isFalse();
            ApplyConfigReply second =
                    api.applyConfig(chat("SECRET2").setExpectedVersion(1).build());
            assertThat(second.getDiffList()).contains("+      url: \"******** (changed)\"");
            assertThatThrownBy(() -> api.applyConfig(
                            chat("SECRET3").setExpectedVersion(1).build()))
                    .hasMessageContaining("changed meanwhile");
            assertThatThrownBy(
                            () -> api.applyConfig(chat("SECRET3', colour: 'red").build()))
                    .hasMessageContaining("a.yaml:3: alerting.receivers.colour: unknown key");
            ApplyConfigReply unchanged = api.rollbackConfig(RollbackConfigRequest.getDefaultInstance());
            assertThat(unchanged.getChanged()).isFalse();
            assertThat(unchanged.getWarningsList()).anyMatch(warning -> warning.contains("current ones stay in use"));
            api.applyConfig(chat("SECRET2', timeout: '3s").build());
            replies.add(api.rollbackConfig(
                    RollbackConfigRequest.newBuilder().setVersion(1).build()));
            assertThat(api.applyConfig(chat("SECRET2").build()).getChanged()).isFalse();

            ConfigHistoryReply history = api.configHistory(ConfigHistoryRequest.getDefaultInstance());
            assertThat(history.getVersionsList())
                    .extracting(ConfigVersionInfo::getComment)
                    .containsExactly("rollback to version 1", "", "", "");
            Object audit = SecurityGrpc.newBlockingStub(node.channel()).audit(AuditRequest.getDefaultInstance());
            assertThat(audit.toString()).contains("rollback-config");
            replies.addAll(
                    List.of(first, second, history, audit, api.meshConfig(MeshConfigRequest.getDefaultInstance())));
            assertThat(replies.toString()).doesNotContain("SECRET");

            api.applyConfig(
                    ApplyConfigRequest.newBuilder().addUnset("receivers").build());
            assertThat(receivers(node)).containsExactly("own");
            assertThatThrownBy(() -> api.rollbackConfig(RollbackConfigRequest.getDefaultInstance()))
                    .hasMessageContaining("version 4 needs alerting.receivers.chat.url, which was erased");
        }
    }

    private static ApplyConfigRequest alerting(String keys) {
        return ApplyConfigRequest.newBuilder()
                .setDocument("alerting: {" + keys + "}")
                .build();
    }

    @Test
    void aPartOfTheReceiversSectionDoesNotSilentlyRemoveTheRest(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            var api = MeshConfigurationGrpc.newBlockingStub(node.channel());
            api.applyConfig(alerting("receivers: [{name: a}], route: {receiver: a}"));

            for (String part : List.of(
                    "route: {receiver: log}", "time_intervals: [{name: n, time_intervals: [{weekdays: [monday]}]}]")) {
                assertThatThrownBy(() -> api.applyConfig(alerting(part)))
                        .hasMessageContaining("would remove every receiver");
            }
            assertThat(receivers(node)).containsExactly("a");
            assertThat(api.applyConfig(alerting("receivers: [{name: b}]")).getWarningsList())
                    .anyMatch(warning -> warning.contains("the current route is removed"));
            assertThat(api.applyConfig(alerting("receivers: []")).getWarningsList())
                    .anyMatch(warning -> warning.contains("removes every receiver"));
            assertThat(receivers(node)).isEmpty();
        }
    }

    @Test
    void aSiteOfTheStatusPageThatIsNoTargetCausesAWarning(@TempDir Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of())) {
            var api = MeshConfigurationGrpc.newBlockingStub(node.channel());
            ApplyConfigRequest.Builder page =
                    ApplyConfigRequest.newBuilder().setDocument("status_page: {sites: [{name: Shop, target: shop}]}");
            String warning = "status_page.sites names 'shop', which is no target, so the page shows it as Unknown";

            assertThat(api.applyConfig(page.setDryRun(true).build()).getWarningsList())
                    .containsExactly(warning);
            assertThat(api.applyConfig(page.setDryRun(false).build()).getWarningsList())
                    .containsExactly(warning);
            node.mesh()
                    .addTarget(AddTargetRequest.newBuilder()
                            .setName("shop")
                            .setUrl("tcp://127.0.0.1:" + node.ports().grpc())
                            .build());
            assertThat(node.mesh()
                            .removeTarget(RemoveTargetRequest.newBuilder()
                                    .setName("shop")
                                    .build())
                            .getText())
                    .isEqualTo(
                            "Removed target shop; the status page shows it as Unknown until you remove it from status_page.sites");

            FileChunk.Builder file = FileChunk.newBuilder();
            ReportsGrpc.newBlockingStub(node.channel())
                    .statusPage(StatusPageRequest.getDefaultInstance())
                    .forEachRemaining(file::mergeFrom);
            assertThat(file.getWarningsList()).containsExactly(warning);
            assertThat(file.getData().toStringUtf8()).contains("Shop</h2><span class=\"state unknown\">");
        }
    }

    @Test
    void aHostThatLacksAReceiversFileCanRollBackAndChangeOtherSections(@TempDir Path directory, @TempDir Path files)
            throws Exception {
        Path url = Files.writeString(files.resolve("url"), "http://127.0.0.1:9/");
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of("config.files_dir", files.toString()))) {
            var api = MeshConfigurationGrpc.newBlockingStub(node.channel());
            ApplyConfigRequest filed = alerting("receivers: [{name: filed, type: slack, url_file: url}]");
            api.applyConfig(filed);
            Files.delete(url);

            assertThat(api.applyConfig(alerting("repeat_after: 1h")).getChanged())
                    .isTrue();
            api.applyConfig(alerting("receivers: [{name: other}]"));
            assertThatThrownBy(() -> api.applyConfig(filed)).hasMessageContaining("no such file");
            api.rollbackConfig(RollbackConfigRequest.getDefaultInstance());
            assertThat(receivers(node)).containsExactly("filed");
        }
    }
}
