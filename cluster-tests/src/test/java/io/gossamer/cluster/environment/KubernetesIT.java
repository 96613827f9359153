package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Runs the chart's pods in namespaces, with the variables, files and service names that Kubernetes would give them. */
@Tag("extended")
class KubernetesIT {
    private static final Path PACKAGING = ClusterTest.checkout().resolve("packaging");
    private static final int WAIT_SECONDS = 180;

    private record Pod(String kind, int number, Sandbox host, Process process) {}

    @TempDir
    Path cluster;

    private final Map<String, JsonObject> objects = new HashMap<>();
    private final Map<String, Pod> pods = new LinkedHashMap<>();
    private VirtualNetwork network;

    @BeforeEach
    void needHelm() throws IOException {
        Needs.that(
                Command.run(System.getenv(), 30, List.of("sh", "-c", "command -v helm"))
                                .code()
                        == 0,
                "helm is installed");
    }

    @Test
    void thePlainManifestIsTheChartsOutput() throws IOException {
        assertThat(render().text().strip())
                .as("run packaging/render-manifest")
                .isEqualTo(
                        Files.readString(PACKAGING.resolve("kubernetes.yaml")).strip());
    }

    @Test
    void packetsAreReadOnlyWithTheSwitch() throws IOException {
        assertThat(render().text()).doesNotContain("NET_RAW", "calls-helper");
        assertThat(render("--set", "access=null").text()).contains("DaemonSet").doesNotContain("NET_RAW");
        String manifest = render("--set", "access.calls=true").text();
        for (Object document : new Load(LoadSettings.builder().build()).loadAllFromString(manifest)) {
            JsonObject object = new Gson().toJsonTree(document).getAsJsonObject();
            objects.put(object.get("kind").getAsString(), object);
        }
        List<JsonElement> containers = at(objects.get("DaemonSet"), "spec", "template", "spec", "containers")
                .getAsJsonArray()
                .asList();
        assertThat(containers).hasSize(2);
        assertThat(containers.get(0).toString())
                .contains(
                        "{\"name\":\"calls\",\"mountPath\":\"/run/gossamer-calls\",\"readOnly\":true}",
                        "RUNTIME_DIRECTORY")
                .doesNotContain("NET_RAW");
        assertThat(containers.get(1).toString())
                .contains("calls-helper", "--reuid=7403", "--ambient-caps=+net_raw")
                .doesNotContain("/etc/gossamer");
        assertThat(objects.get("StatefulSet").toString()).doesNotContain("calls-helper");
    }

    @Test
    void noNetworkMaySendWithoutATokenByDefault() throws IOException {
        assertThat(render().text())
                .contains("anonymous_ingest: allow_from", "authentication: true")
                .doesNotContain("allow_from:");
    }

    @Test
    void thePodsVolumesAreHiddenOnK0s() throws IOException {
        assertThat(render("--kube-version", "v1.30.0+k0s").text())
                .contains("mountPath: \"/host/root/var/lib/k0s/kubelet/pods\"");
    }

    @Test
    void settingsThatWouldLosePagesAreRefused() throws IOException {
        assertThat(render("--set", "config.alerting.receivers=null").text()).contains("alerts would reach nobody");
        assertThat(render("--set", "voters.replicas=2").code()).isNotZero();
    }

    @Test
    @Tag("soak")
    @NeedsRoot
    void theMeshFormsTakesTracesIgnoresAScaleDownSurvivesReschedulingAndPages() throws Exception {
        for (Object document : new Load(LoadSettings.builder().build())
                .loadAllFromString(render(
                                "--set",
                                "example.enabled=true,access.api=false,access.fileSystems=false,config.tracing.allow_from={100.64.0.0/24}")
                        .text())) {
            JsonObject object = new Gson().toJsonTree(document).getAsJsonObject();
            objects.put(object.get("kind").getAsString(), object);
        }
        try (VirtualNetwork opened = new VirtualNetwork("100.64.0.")) {
            network = opened;
            writeVolumes();
            start("DaemonSet", "node-a", 1);
            start("DaemonSet", "node-b", 2);
            start("StatefulSet", "gossamer-voter-0", 10);
            start("StatefulSet", "gossamer-voter-1", 11);
            awaitOutput("node-a", "status", "4/4 alive");
            assertThat(gossamer("gossamer-voter-0", "status"))
                    .as("two founders are not enough")
                    .doesNotContainPattern("voters \\d/\\d");
            start("StatefulSet", "gossamer-voter-2", 12);
            awaitOutput("node-a", "status", "5/5 alive", "voters 3/3");

            start("Deployment", "shop", 20);
            awaitOutput("node-b", "traces", "POST /checkout");
            assertThat(curl("http://" + network.address(1) + ":7405/api/v2/traces"))
                    .isEqualTo("401");
            assertThat(curl(
                            "--http2-prior-knowledge",
                            "-XPOST",
                            "-Hcontent-type: application/grpc",
                            "http://" + network.address(1) + ":4317/"))
                    .isEqualTo("200");
            stop("shop");

            stop("node-b");
            awaitOutput("node-a", "status", "4/4 alive", "no alert firing");
            assertThat(network.webhooks()).as("a scale-down pages nobody").doesNotContain("node-b");

            for (int i = 0; i < 3; i++) {
                stop("gossamer-voter-" + i);
            }
            for (int i = 0; i < 3; i++) {
                start("StatefulSet", "gossamer-voter-" + i, 30 + i);
            }
            awaitOutput("gossamer-voter-0", "status", "4/4 alive", "voters 3/3");
            awaitOutput("gossamer-voter-1", "token create after-move", "gsm_");

            pods.get("node-a").process().destroyForcibly();
            network.awaitWebhook("node_unreachable");
        }
    }

    @Test
    void accessIsReadOnlyAndCanBeTurnedOff() throws IOException {
        assertThat(render().text())
                .doesNotContain("nodes/proxy", "privileged: true")
                .doesNotContainPattern("resources: \\[.*secrets|verbs: \\[(?!list, watch]|get])");
        assertThat(render("--set", "access=null,agents.hiddenPaths=null").text())
                .as("with the values of 0.4")
                .isEqualTo(render().text());
        assertThat(render(
                                "--set",
                                "access.api=false,access.processes=false,access.fileSystems=false,access.cgroups=false")
                        .text())
                .contains("kind: DaemonSet")
                .doesNotContain("ClusterRole", "hostPID:", "supplementalGroups", "/host/", "/var/log");
    }

    private static Command.Outcome render(String... options) throws IOException {
        List<String> words =
                new ArrayList<>(List.of(PACKAGING.resolve("render-manifest").toString()));
        words.addAll(List.of(options));
        return Command.run(System.getenv(), 60, words);
    }

    private void writeVolumes() throws IOException {
        Path config = Files.createDirectories(cluster.resolve("etc/gossamer/config"));
        Path secrets = Files.createDirectories(cluster.resolve("etc/gossamer/secrets"));
        Files.writeString(
                config.resolve("gossamer.yaml"),
                at(objects.get("ConfigMap"), "data", "gossamer.yaml").getAsString());
        Files.writeString(secrets.resolve("secret"), "0123456789abcdef0123456789abcdef");
        Files.writeString(secrets.resolve("webhook-url"), network.webhookUrl());
        Files.writeString(cluster.resolve("etc/nsswitch.conf"), "hosts: files\npasswd: files\n");
        Files.writeString(cluster.resolve("etc/host.conf"), "multi on\n");
        publishEndpoints();
    }

    private void publishEndpoints() throws IOException {
        Map<String, String> services = Map.of(
                "DaemonSet",
                "gossamer-peers.gossamer.svc",
                "StatefulSet",
                "gossamer-voters.gossamer.svc",
                "Deployment",
                "example");
        Files.writeString(
                cluster.resolve("hosts"),
                pods.values().stream()
                        .map(pod -> network.address(pod.number()) + " " + services.get(pod.kind()) + "\n")
                        .collect(Collectors.joining("", "127.0.0.1 localhost\n", "")));
    }

    private void start(String kind, String name, int number) throws IOException {
        Sandbox host = network.addHost(number, """
                mkdir -p %1$s/%2$s /mnt/upper /mnt/work /mnt/lib /mnt/lib-work
                mount -t overlay overlay -o lowerdir=%1$s/etc:/etc,upperdir=/mnt/upper,workdir=/mnt/work /etc
                mount --bind %1$s/hosts /etc/hosts
                mount -t overlay overlay -o lowerdir=/var/lib,upperdir=/mnt/lib,workdir=/mnt/lib-work /var/lib
                mkdir -p /var/lib/gossamer
                mount --bind %1$s/%2$s /var/lib/gossamer
                """.formatted(cluster, name));
        JsonObject container = at(objects.get(kind), "spec", "template", "spec", "containers")
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject();
        Map<String, String> fields = Map.of(
                "metadata.name", name, "status.podIP", network.address(number), "status.hostIP", network.address(1));
        Map<String, String> environment = Sandbox.lean();
        environment.put("GOSSAMER_NODE__DATA_DIR", "/var/lib/gossamer");
        for (JsonElement each : container.getAsJsonArray("env")) {
            JsonObject variable = each.getAsJsonObject();
            String value = variable.has("value")
                    ? variable.get("value").getAsString().replace("$(HOST_IP)", environment.getOrDefault("HOST_IP", ""))
                    : fields.get(
                            at(variable, "valueFrom", "fieldRef", "fieldPath").getAsString());
            environment.put(variable.get("name").getAsString(), value);
        }
        List<String> words =
                new ArrayList<>(List.of("unshare", "--uts", "sh", "-ec", "hostname $0; exec \"$@\"", name));
        if (container.has("command")) {
            container
                    .getAsJsonArray("command")
                    .forEach(word -> words.add(word.getAsString()
                            .replaceFirst("^java$", "/mnt/java/bin/java")
                            .replace("/opt/", "/mnt/")));
        } else {
            words.addAll(List.of(Sandbox.LAUNCHER, "agent"));
        }
        pods.put(name, new Pod(kind, number, host, host.start(name, environment, words.toArray(String[]::new))));
        publishEndpoints();
    }

    private void stop(String name) throws Exception {
        Pod pod = pods.remove(name);
        pod.process().destroy();
        assertThat(pod.process().waitFor(30, TimeUnit.SECONDS))
                .as("%s stops within the grace period", name)
                .isTrue();
        pod.host().run(Sandbox.bare(), "ip", "link", "del", "eth0");
        publishEndpoints();
    }

    private String gossamer(String pod, String arguments) throws IOException {
        return pods.get(pod)
                .host()
                .run(Sandbox.lean(), (Sandbox.LAUNCHER + " " + arguments).split(" "))
                .text();
    }

    private String curl(String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of("curl", "-s", "-m20", "-o/dev/null", "-w%{http_code}"));
        words.addAll(List.of(arguments));
        return pods.get("shop")
                .host()
                .run(Sandbox.bare(), words.toArray(String[]::new))
                .text()
                .strip();
    }

    private void awaitOutput(String pod, String arguments, String... parts) throws IOException {
        try {
            Await.until(
                    String.join(", ", parts),
                    WAIT_SECONDS,
                    () -> List.of(parts).stream().allMatch(gossamer(pod, arguments)::contains));
        } catch (RuntimeException | AssertionError late) {
            throw new AssertionError(
                    gossamer(pod, arguments) + pods.get(pod).host().log(pod), late);
        }
    }

    private static JsonElement at(JsonElement root, String... path) {
        JsonElement element = root;
        for (String name : path) {
            element = element.getAsJsonObject().get(name);
        }
        return element;
    }
}
