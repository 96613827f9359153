package io.gossamer.cluster.notify;

import static io.gossamer.cluster.notify.NotifyingNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.gossamer.bench.notify.FileFaults;
import io.gossamer.bench.notify.OutboxCrashBench;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three daemons send to GreenMail while their leader dies. */
@Tag("soak")
class MailFailoverIT extends ClusterTest {
    private final GreenMail mail = startMail();

    static GreenMail startMail() {
        ServerSetup setup = new ServerSetup(FreePorts.block(), "127.0.0.1", "smtp");
        setup.setServerStartupTimeout(60_000);
        setup.setStartTlsEnabled(false);
        GreenMail server = new GreenMail(setup);
        server.start();
        return server;
    }

    @AfterEach
    void stopMail() {
        mail.stop();
    }

    @Test
    void theNextLeaderContinuesTheThreadAndReportsTheDeadHostOnce(@TempDir Path directory) throws Exception {
        FileFaults faults = new FileFaults(directory);
        for (int i = 1; i <= 3; i++) {
            faults.addNode(
                            mesh,
                            Map.of(
                                    "alerting.rules",
                                    NotifyingNode.QUIET_RULES,
                                    "alerting.route",
                                    "{group_by: [rule], group_wait: 1s, group_interval: 1s}",
                                    "alerting.receivers",
                                    "[{name: ops, type: email, smtp: 'smtp://127.0.0.1:%d', from: mesh@example.org, to: [ops@example.org]}, {name: spare, type: plugin, alerts: false, plugin: p%d}]"
                                            .formatted(mail.getSmtp().getPort(), i / 3)))
                    .start();
        }
        mesh.awaitVoters(3, 300);
        mesh.awaitComplete(300);
        faults.set(List.of("<db1>", "db2"));
        eventually(() -> assertThat(mails("[FIRING:2] <db1> is unreachable (and 1 more)"))
                .isNotEmpty());
        Await.until("the outcome is committed", 120, () -> OutboxCrashBench.queued(mesh) == 0);
        eventually(() -> assertThat(mesh.daemons().get(0).logText())
                .contains("Receiver settings differ between n1 and voter n3 (spare)")
                .doesNotContain("and voter n2"));
        Await.until("a leader", 120, () -> mesh.leader().isPresent());
        DaemonProcess leader = mesh.leader().orElseThrow();
        String dead = "[FIRING] " + leader.name() + " is unreachable";
        int before = mails(dead).size();

        leader.kill();
        eventually(() -> assertThat(mails(dead)).hasSizeGreaterThan(before));
        faults.set(List.of("<db1>"));
        eventually(() -> assertThat(mails("[RESOLVED] db2 is unreachable")).isNotEmpty());

        MimeMessage first = mails("[FIRING:2] <db1>").get(0);
        assertThat(mails("[RESOLVED] db2").get(0).getHeader("In-Reply-To")).containsExactly(first.getMessageID());
        Multipart parts = (Multipart) first.getContent();
        assertThat(parts.getBodyPart(0).getContent().toString())
                .contains("[FIRING] db2 is unreachable", "Since 20", "/#/incident/")
                .containsPattern("• n\\d: observer 1");
        assertThat(parts.getBodyPart(1).getContent().toString())
                .contains("&lt;db1&gt; is unreachable")
                .doesNotContain("<db1>");
        assertThat(mails(dead)).hasSize(before + 1);
    }

    private List<MimeMessage> mails(String subjectPrefix) throws Exception {
        List<MimeMessage> found = new ArrayList<>();
        for (MimeMessage message : mail.getReceivedMessages()) {
            if (message.getSubject().startsWith(subjectPrefix)) {
                found.add(message);
            }
        }
        return found;
    }
}
