package io.gossamer.cluster.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.control.security.Secrets;
import io.gossamer.core.tls.LocalCredential;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Signs in to the web UI of a node that requires authentication, and out again. */
@NeedsBrowser
@Tag("extended")
class LoginIT extends ClusterTest {
    @Test
    void aTokenSignsInUntilTheUserSignsOut() throws Exception {
        DaemonProcess node = mesh.add(
                        "n1", List.of(), Map.of("network.secret", Secrets.generate(), "api.authentication", "true"))
                .start();
        Path credential = node.dataDir().resolve("security/credential");
        Await.until("the start", 180, () -> node.logText().contains("Started node") && Files.exists(credential));
        try (Browser browser = new Browser(node.port(4))) {
            browser.visit("http://127.0.0.1:" + node.port(4) + "/");
            browser.awaitText("dialog.login", "Continue with HTTPS");
            browser.click("dialog.login a");
            browser.type("dialog[open] #login-token", "gsm_wrong\n");
            browser.awaitText("dialog.login", "unknown, expired or revoked");
            browser.screenshot(checkout().resolve("cluster-tests/target/login.png"));

            browser.script("document.querySelector('#login-token').value = ''");
            browser.type("#login-token", LocalCredential.read(credential).token() + "\n");
            browser.awaitText("#verdict", "alive");
            browser.click("#connection button");
            browser.awaitText(".account", "local:n1 (admin)");
            assertThat(browser.script("return document.cookie")).isEqualTo("");
            browser.screenshot(checkout().resolve("cluster-tests/target/signed-in.png"));

            browser.click("#sign-out");
            browser.awaitText("dialog.login", "API token");
        }
    }
}
