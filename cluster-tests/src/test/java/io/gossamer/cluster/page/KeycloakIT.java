package io.gossamer.cluster.page;

import static io.gossamer.cluster.Cli.WAIT_SECONDS;
import static io.gossamer.cluster.Cli.at;
import static io.gossamer.cluster.Cli.awaitOutput;
import static io.gossamer.cluster.Cli.awaitWrite;
import static io.gossamer.cluster.Cli.ok;
import static io.gossamer.cluster.Cli.program;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpServer;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.Cli;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/sign-in.md with Keycloak, nginx and a browser, and then takes away the serving node, the leader, the quorum and Keycloak. */
@NeedsBrowser
@Tag("soak")
class KeycloakIT extends ClusterTest {
    private static final String CLIENT_SECRET = "a secret: with+odd/characters%";
    private static final String REALM = """
            {"realm": "company", "enabled": true, "groups": [{"name": "on-call"}, {"name": "sales"}], "clients": [%s], "users": [%s, %s]}""";
    private static final String USER = """
            {"username": "%1$s", "enabled": true, "email": "%1$s@example.com", "firstName": "A", "lastName": "B", "groups": ["%2$s"],
             "credentials": [{"type": "password", "value": "password"}]}""";
    private static final String NEW_SIGNING_KEY = """
            {"name": "next", "providerId": "rsa-generated", "providerType": "org.keycloak.keys.KeyProvider", "config": {"priority": ["200"]}}""";

    /** Keeps the last request that finished a sign-in, to replay it. */
    private static final String RECORD_FINISH = """
            const send = window.fetch;
            window.fetch = (url, options) => (String(url).endsWith("oidc/finish") && localStorage.setItem("finish", options.body), send(url, options));""";

    @TempDir
    Path directory;

    private final List<JsonObject> notifications = new CopyOnWriteArrayList<>();
    private final int proxyPort = FreePorts.block();
    private final String site = "https://127.0.0.1:" + proxyPort;
    private Path certificate;
    private Path key;
    private Keycloak keycloak;
    private Process nginx;
    private HttpServer receiver;
    private Browser browser;
    private DaemonProcess nonVoter;
    private String token;

    @Test
    void aPersonStaysSignedInWhateverFails() throws Exception {
        setUp();
        refusesAPersonWithoutARole();
        signsInWhileTheServingNodeDies();
        acknowledgesTheLeadersDeathFromItsLink();
        signsInWithoutAQuorumAndWithANewKey();
        signsInWithATokenWhileKeycloakIsDown();
    }

    private void refusesAPersonWithoutARole() throws IOException {
        browser.visit(site + "/#/node/n4?range=6h");
        browser.awaitText("#single-sign-on", "Sign in with localhost");
        look("dialog");
        browser.click("#single-sign-on");
        enterPassword("bob");
        browser.awaitText("dialog.login", "bob is in no group that has a role in Gossamer");
        assertThat(browser.text("dialog.login")).contains("lists /sales");
        look("refused");
        keycloak.administer("/company/logout-all", "{}");
    }

    private void signsInWhileTheServingNodeDies() throws IOException {
        browser.click("#single-sign-on");
        browser.await("#username");
        DaemonProcess serving = node(status().getAsJsonObject("node"));
        serving.kill();
        enterPassword("ada");
        awaitSignedIn("ada (operator)");
        assertThat(browser.script("return location.href")).isEqualTo(site + "/#/node/n4?range=6h");
        assertThat(browser.script("return document.cookie")).isEqualTo("");

        String finish = (String) browser.script("return localStorage.getItem('finish')");
        assertThat(program(
                        "curl",
                        "-sS",
                        "--cacert",
                        certificate.toString(),
                        "--json",
                        finish,
                        site + "/auth/oidc/finish"))
                .contains("invalid_grant");
        serving.start();
        awaitWrite(serving);
    }

    private void acknowledgesTheLeadersDeathFromItsLink() throws IOException {
        DaemonProcess leader = node(status().getAsJsonObject("raft").getAsJsonObject("leader"));
        notifications.clear();
        leader.kill();
        Await.until(
                "a notification of " + leader,
                WAIT_SECONDS,
                () -> linkAbout(leader).isPresent());
        String link = linkAbout(leader).orElseThrow();
        assertThat(link).startsWith(site + "/#/incident/");

        browser.visit("about:blank");
        browser.visit(link);
        browser.click("#acknowledge");
        browser.click("dialog button[type=submit]");
        browser.awaitText("#acknowledged", "ada");
        Await.until(
                "the audit entry",
                WAIT_SECONDS,
                () -> at(nonVoter, "audit -o csv")
                        .text()
                        .lines()
                        .anyMatch(line -> line.contains("user:ada") && line.contains("acknowledge")));
    }

    private void signsInWithoutAQuorumAndWithANewKey() throws IOException {
        mesh.running().stream().filter(node -> node != nonVoter).forEach(DaemonProcess::kill);
        browser.visit(site + "/");
        awaitSignedIn("ada (operator)");
        assertThat(browser.text("#connection")).contains("n4");

        keycloak.administer("/company/components", NEW_SIGNING_KEY);
        browser.click("#sign-out");
        browser.click("#single-sign-on");
        awaitSignedIn("ada (operator)");
    }

    private void signsInWithATokenWhileKeycloakIsDown() throws IOException {
        keycloak.close();
        browser.click("#sign-out");
        browser.click("#single-sign-on");
        browser.awaitText("dialog.login", "the identity provider cannot be used");
        look("provider-down");
        browser.type("#login-token", token + "\n");
        awaitSignedIn("emergency (operator)");
        mesh.daemons().forEach(node -> assertThat(node.logText()).doesNotContain(CLIENT_SECRET));
    }

    private void enterPassword(String user) {
        browser.type("#username", user);
        browser.type("#password", "password\n");
    }

    private void awaitSignedIn(String account) {
        browser.click("#connection button");
        browser.awaitText(".account", account);
    }

    private void look(String name) throws IOException {
        for (int width : List.of(390, 1440)) {
            browser.size(width, 844);
            browser.screenshot(Path.of("target/page", "sign-in-" + name + "-" + width + ".png"));
        }
        assertThat(browser.violations()).isEmpty();
    }

    private Optional<String> linkAbout(DaemonProcess node) {
        return notifications.stream()
                .filter(message -> message.get("status").getAsString().equals("firing")
                        && message.get("subject").getAsString().equals(node.name()))
                .map(message -> message.get("link").getAsString())
                .findFirst();
    }

    /** Of the node to which the proxy sends this host. */
    private JsonObject status() throws IOException {
        return JsonParser.parseString(program(
                        "curl", "-fsS", "--cacert", certificate.toString(), "-u", ":" + token, site + "/api/v1/status"))
                .getAsJsonObject();
    }

    private DaemonProcess node(JsonObject reference) {
        return mesh.daemons().stream()
                .filter(node -> node.name().equals(reference.get("name").getAsString()))
                .findFirst()
                .orElseThrow();
    }

    private void setUp() throws IOException {
        Cli.need("nginx");
        certificate = directory.resolve("site.pem");
        key = directory.resolve("site.key");
        program(
                ("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=DNS:localhost,IP:127.0.0.1"
                                + " -out " + certificate + " -keyout " + key)
                        .split(" "));
        keycloak = new Keycloak(certificate, key, directory.resolve("keycloak.log"));
        startMesh();
        startProxy();
        startReceiver();
        apply("alerting: {external_url: \"" + site + "\"}");
        apply(example("yaml")
                        .replace("https://id.example.com", keycloak.url)
                        .replace("CLIENT_SECRET", '"' + CLIENT_SECRET + '"')
                + "    ca: |\n" + Files.readString(certificate).indent(6));
        assertThat(ok(nonVoter, "config show")).contains("client_secret").doesNotContain(CLIENT_SECRET);
        token = ok(nonVoter, "token create emergency --role operator");
        mesh.daemons().forEach(node -> awaitOutput(node, "token ls", "emergency"));

        JsonObject client = JsonParser.parseString(example("json").replace("https://gossamer.example.com", site))
                .getAsJsonObject();
        client.addProperty("secret", CLIENT_SECRET);
        keycloak.awaitReady();
        keycloak.administer(
                "", REALM.formatted(client, USER.formatted("ada", "/on-call"), USER.formatted("bob", "/sales")));
        browser = new Browser(proxyPort);
        browser.onEachLoad(RECORD_FINISH);
    }

    private void startMesh() throws IOException {
        Path config = directory.resolve("gossamer.yaml");
        assertThat(Cli.run(Map.of(), "init --bind 127.0.0.1 --config " + config).code())
                .isZero();
        List<String> seed = List.of(mesh.add("n1", List.of(), Map.of()).gossipAddress());
        mesh.add("n2", seed, Map.of());
        mesh.add("n3", seed, Map.of());
        nonVoter = mesh.add("n4", seed, Map.of("raft.never_vote", "true"));
        for (DaemonProcess node : mesh.daemons()) {
            node.addVariable("GOSSAMER_CONFIG", config.toString());
            node.start();
        }
        Await.until(
                "three voters",
                WAIT_SECONDS,
                () -> at(nonVoter, "raft -o csv").text().lines().count() == 4);
        awaitWrite(nonVoter);
    }

    private void startProxy() throws IOException {
        List<DaemonProcess> nodes = mesh.daemons();
        String server = example("nginx")
                .replace("web-1:7405", "127.0.0.1:" + nodes.get(0).port(4))
                .replace("web-2:7405", "127.0.0.1:" + nodes.get(1).port(4))
                .replace("web-3:7405", "127.0.0.1:" + nonVoter.port(4))
                .replace("listen 443", "listen 127.0.0.1:" + proxyPort)
                .replace("/etc/nginx/gossamer.example.com", directory + "/site")
                .replace("/etc/nginx/gossamer-ca.pem", nonVoter.dataDir() + "/security/ca.pem");
        Path file = Files.writeString(directory.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http { access_log off; client_body_temp_path body; proxy_temp_path proxy;
                       fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                %s}
                """.formatted(server));
        nginx = Children.ofOurs(
                new ProcessBuilder("nginx", "-p", directory + "/", "-e", "stderr", "-c", file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(Path.of("target/sign-in-nginx.log").toFile())
                        .start());
    }

    private void startReceiver() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        receiver.createContext("/", call -> {
            notifications.add(
                    JsonParser.parseString(new String(call.getRequestBody().readAllBytes(), UTF_8))
                            .getAsJsonObject());
            call.sendResponseHeaders(204, -1);
            call.close();
        });
        receiver.start();
        apply("""
                alerting:
                  receivers: [{name: hook, type: webhook, url: "http://127.0.0.1:%d/"}]
                  route: {receiver: hook, group_by: ["..."], group_wait: 0s}
                """.formatted(receiver.getAddress().getPort()));
    }

    private void apply(String document) throws IOException {
        ok(nonVoter, "config apply " + Files.writeString(directory.resolve("applied.yaml"), document));
    }

    /** The manual's first code block in this language. */
    private static String example(String language) throws IOException {
        Matcher block = Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(checkout().resolve("docs/sign-in.md")));
        assertThat(block.find()).as("an example in " + language).isTrue();
        return block.group(1);
    }

    @AfterEach
    void stop() throws IOException {
        if (browser != null) {
            browser.screenshot(Path.of("target/page/sign-in-last.png"));
            browser.close();
        }
        if (nginx != null) {
            nginx.destroyForcibly().onExit().join();
        }
        if (keycloak != null) {
            keycloak.close();
        }
        if (receiver != null) {
            receiver.stop(0);
        }
    }
}
