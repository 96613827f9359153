package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Helm chart with its defaults, on a real cluster. */
@Tag("extended")
@NeedsRoot
@Timeout(3_000)
class ChartIT {
    private static final String CHART = "/share/gossamer";

    private final List<String> expected = new ArrayList<>();
    private TestCluster cluster;

    @BeforeEach
    void create(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        cluster = new TestCluster(ClusterTest.checkout(), work);
    }

    @AfterEach
    void remove() throws IOException {
        if (cluster != null) {
            try (TestCluster closing = cluster) {
                closing.node(1).pages("firing").forEach(page -> System.out.println(page.line()));
                System.out.println(
                        closing.sh(
                                "kubectl get pods -A -o wide; grep -hE 'WARN|ERROR' /var/log/pods/gossamer*/*/*.log | tail -n 30"));
            }
        }
    }

    private List<String> expect(int seconds, String... pages) {
        expected.addAll(List.of(pages));
        return cluster.node(1).awaitPages(seconds, expected);
    }

    @Test
    void aClusterOfOneNodeIsWatchedAfterOneInstall() throws IOException {
        cluster.start(1);
        cluster.sh("SCRAPE=true deploy web \"$serve\" \"$probe\"; deploy reader \"$read_web\"");
        cluster.sh("""
                deploy checkout "${checkout//CART_/WEB_}"
                kubectl label node node-1 microk8s.io/cluster=true
                install -D /dev/null /var/snap/microk8s/common/var/lib/kubelet/pods/secret
                install -D /dev/null /var/snap/microk8s/common/run/containerd.sock
                """);
        cluster.install(CHART + " --set access.calls=true");
        cluster.await(120, "api workloads", "web");
        cluster.sh("deploy cart 'echo no such table; exit 3'");
        cluster.await(60, "api members", "eu/eu-a");
        assertThat(
                        cluster.sh(
                                "kubectl -n gossamer exec daemonset/gossamer -c gossamer -- find /host/root/run /host/root/var/lib/kubelet/pods"
                                        + " /host/root/var/snap/microk8s/common/run /host/root/var/snap/microk8s/common/var/lib/kubelet/pods -mindepth 1"))
                .as("the runtime's socket and other pods' Secrets")
                .isEmpty();
        cluster.await(60, "api logs attributes=k8s.workload.name=cart", "no such table");
        cluster.await(60, "gossamer traces", "POST /pay");
        assertThat(cluster.sh("""
                ip netns add office
                ip link add office type veth peer name eth0 netns office
                ip address add 192.168.77.1/24 dev office; ip link set office up
                office() { nsenter --net=/run/netns/office "$@"; }
                office ip address add 192.168.77.2/24 dev eth0; office ip link set eth0 up
                office curl -s --json '{}' http://192.168.77.1:4318/v1/traces
                """))
                .as("a private address that is no pod's")
                .contains("Telemetry from 192.168.77.2 is not accepted");
        cluster.await(120, "promql 'up{job=\"kubernetes-cadvisor\"} == 1'", "node-1");
        cluster.await(120, "promql 'orders_total{workload=\"web\"}'", "kubernetes-pods");
        assertThat(cluster.await(
                        60,
                        "api calls program=reader | tr -d ' \\n'",
                        "\"caller\":\"reader\",\"callee\":\"web\"",
                        "\"http\""))
                .as("advice about the voters' pods")
                .doesNotContain("Callsarenotmeasured");
        assertThat(
                        cluster.node(1)
                                .awaitPages(
                                        120,
                                        List.of(
                                                "workload_crash_loop: cart crash-loops: exit code 3; last line: \"no such table\"")))
                .noneMatch(line -> line.startsWith("workload_") || line.startsWith("program_"));
    }

    @Test
    @Tag("soak")
    @Tag("alone")
    void eachFaultPagesOnceAndNoHarmlessEventDoes() throws Exception {
        cluster.start(2);
        // A tainted control plane, which takes no voter.
        cluster.sh("""
                kubectl create -f - <<<'{"apiVersion": "v1", "kind": "Node", "spec": {"taints": [{"key": "control-plane", "effect": "NoSchedule"}]},
                  "metadata": {"name": "plane", "labels": {"kubernetes.io/hostname": "plane", "kubernetes.io/os": "linux"}}}'
                """);
        cluster.install(CHART);
        cluster.await(120, "api workloads", "gossamer-voter");
        cluster.sh("""
                kubectl delete node plane
                STRATEGY=Recreate deploy cart "$serve" "$probe, $limit" "$(on 1)"
                deploy checkout "$checkout" "" "$(on 1)"
                for name in search mail idle; do deploy $name "$serve" "$probe" "$(on 1)"; done
                deploy edge "$serve" "$probe" "$(on 1), hostNetwork: true"
                deploy lonely "$serve" "$probe" "$(on 2)"
                deploy web "$serve" "$probe"
                kubectl wait --for condition=Available --timeout 3m deployment --all
                """);
        injectFaults();
        findsTargetsAndPods();
        expect(
                700,
                "workload_unavailable: search has no ready endpoint: Readiness probe failed.*404.*",
                "workload_rollout_stuck: mail is stuck rolling out revision 2: Readiness probe failed.*",
                "workload_image_pull: typo cannot pull the image 127.0.0.1:1/typo:1: connection refused",
                "workload_unschedulable: huge cannot be scheduled: .*Insufficient cpu.*",
                "workload_oom_kill: once was OOMKilled at its 128 MiB limit.*",
                "workload_job_failed: migrate failed .*BackoffLimitExceeded.*exit code 2; last line: \"no such column\"",
                "workload_volume_full: db has filled its volume db .*; before its last line: \"head: .*",
                "host_disk_full: /srv/data on node-2 is full.*");

        // By now, the servers are established and checkout has a baseline.
        cluster.sh("""
                kubectl scale deployment web --replicas 3
                kubectl rollout restart deployment web
                kubectl scale deployment idle --replicas 0
                kubectl delete deployment edge
                job report 'echo done'
                STRATEGY=Recreate deploy cart "$hog" "$probe, $limit" "$(on 1)"
                """);
        expect(180, "(workload_crash_loop|root_cause): .*cart.*");
        cluster.await(
                120,
                "gossamer alerts -o json",
                "cart crash-loops since revision 2: OOMKilled at its 128 MiB limit",
                "service_errors");
        cluster.await(30, "api changes", "web was scaled from 1 to 3", "web began rolling out revision 2");

        cluster.sh(
                "systemd-run -q --unit gate sh -c 'while :; do systemctl kill -s KILL kube-apiserver; sleep 0.5; done'");
        cluster.await(60, "api workloads", "stay as they were last seen", "crash-loops");
        // A disk that fills just now is no part of the incident of cart.
        cluster.node(1).sh("mount --mkdir -t tmpfs -o size=4m tmpfs /srv/spool; fallocate -l 4M /srv/spool/big");
        expect(
                120,
                "host_disk_full: /srv/spool on node-1 is full.*",
                "program_down: kube-apiserver on node-1 exited.*");
        // Long enough for the control plane to doubt the nodes afterwards.
        Thread.sleep(30_000);
        cluster.sh("systemctl stop gate");
        cluster.await(120, "api workloads", "\"notes\":[]");

        cluster.cutPower(2);
        expect(180, "node_unreachable: node-2 .*is unreachable.*");
        cluster.await(90, "api alerts", "with all pods of lonely");
        cluster.await(480, "api alerts", "lonely has no ready endpoint");
        Thread.sleep(15_000);

        assertThat(cluster.node(1).pages("resolved"))
                .extracting(SystemdHost.Page::line)
                .allMatch(line -> line.contains("oom_kill") || line.contains("kube-apiserver"));
        assertThat(cluster.sh("cat /srv/pages/got/*"))
                .containsPattern("cart crash[^\"]*OOMKilled at its 128 MiB limit")
                .contains("checkout")
                .doesNotContain("hunter2secret");
        // All nodes share the machine's counter of OOM kills, so the second node also sees those on the first.
        assertThat(expect(1))
                .as("all other pages since the installation")
                .filteredOn(line -> !line.matches("host_oom_kill: .* on node-2 .*"))
                .isEmpty();
    }

    private void injectFaults() throws IOException {
        cluster.node(2).sh("mount --mkdir -t tmpfs -o size=8m tmpfs /srv/data; fallocate -l 8M /srv/data/big");
        cluster.sh("""
                deploy huge "$serve" 'resources: {requests: {cpu: 500}}'
                IMAGE=127.0.0.1:1/typo:1 deploy typo "$serve" "" "$(on 1)"
                DEADLINE=60 deploy mail 'sleep inf' "$probe" "$(on 1)"
                deploy once "[ -e /dev/shm/ran ] || { touch /dev/shm/ran; $hog; }; $serve" "$limit" "$(on 1)"
                job migrate 'echo no such column; exit 2'
                # Where a storage driver would mount it.
                mount --mkdir -t tmpfs -o size=16m tmpfs /var/lib/kubelet/plugins/db
                volume default db node-1 /var/lib/kubelet/plugins/db
                kubectl create -f - <<<'{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "db"},
                  "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}'
                # The runtime keeps the order of lines only within a stream.
                deploy db "head -c 20000000 /dev/zero 2>&1 >/data/big; $serve" 'volumeMounts: [{name: d, mountPath: /data}]' 'volumes: [{name: d, persistentVolumeClaim: {claimName: db}}]'
                kubectl exec deployment/search -- rm /metrics
                """);
    }

    private void findsTargetsAndPods() throws IOException {
        cluster.sh("""
                kubectl create ingress web --rule 'web.default.svc/metrics=web:80'
                sd() { echo "  - {job_name: $1, scrape_interval: 15s, kubernetes_sd_configs: [{role: $1}], relabel_configs: [
                    {action: keep, source_labels: [__meta_kubernetes_$2], regex: $3}, {action: labelmap, regex: '__meta_kubernetes_(.*_name)'}]}"; }
                { echo 'metrics:'; echo '  scrape_configs:'; sd pod pod_label_app lonely; sd node node_label_kubernetes_io_hostname node-2
                  for role in endpoints endpointslice service; do sd $role service_name lonely; done; sd ingress ingress_path /metrics
                } | gossamer config apply -
                """);
        for (String role : List.of("pod", "endpoints", "endpointslice")) {
            cluster.await(
                    90,
                    "promql 'sum(orders_total{job=\"" + role
                            + "\", pod_node_name=\"node-2\", pod_container_port_name=\"http\"})'",
                    "\"7\"");
        }
        cluster.await(90, "promql up", "lonely.default.svc:80", "\"node_name\":\"node-2\"", "\"ingress_name\":\"web\"");
        cluster.await(150, "promql 'container_memory_working_set_bytes{container=\"app\"}'", "cart-", "lonely-");
        cluster.await(90, "api workloads name=cart", "memoryBytes", "memoryLimitBytes");
        cluster.await(90, "api programs", "\"workload\":\"lonely\"", "\"serviceAddresses\":[{\"address\":\"10.96.");
        cluster.await(90, "gossamer traces '{resource.k8s.deployment.name = \"checkout\"}'", "POST /pay");
    }

    @Test
    @Tag("soak")
    @Tag("alone")
    void anUpgradeFromTheLastReleaseKeepsItsDataAndADrainedNodeIsRemovedQuietly() throws Exception {
        cluster.start(2);
        cluster.load(
                "gossamer:0.7",
                SystemdHost.lastPath(
                        SystemdHost.run(ClusterTest.checkout() + "/cluster-tests/previous-release", "0.7.0")));
        SystemdHost.run(
                "sh",
                "-ec",
                "git -C \"$0\" archive --prefix=old/ 349229be:packaging/helm/gossamer | tar -xC \"$1/share\"",
                ClusterTest.checkout().toString(),
                cluster.directory().toString());
        cluster.install("/share/old --set image=gossamer:0.7");
        cluster.sh("""
                deploy cart "$serve" "$probe"
                kubectl scale deployment cart --replicas 2
                kubectl wait --for condition=Available --timeout 2m deployment cart
                deploy checkout "$checkout" "" "$(on 1)"
                gossamer changes add --service on-voter --to 1
                kubectl -n gossamer exec daemonset/gossamer -- gossamer changes add --service on-agent --to 1
                """);
        cluster.await(120, "gossamer traces", "POST /pay");
        Instant beforeUpgrade = Instant.now();
        cluster.sh("""
                helm upgrade gossamer /share/gossamer -n gossamer --reuse-values --set image=gossamer:local
                kubectl -n gossamer rollout status --timeout 10m statefulset,daemonset
                """);
        // The token, too, is from before the upgrade.
        cluster.await(120, "api changes", "on-voter", "on-agent");
        cluster.await(120, "api workloads", "checkout");
        cluster.await(60, "gossamer traces --since 1h --until " + beforeUpgrade, "POST /pay");

        cluster.sh("kubectl scale deployment checkout --replicas 0; kubectl drain node-2 --ignore-daemonsets");
        // Longer than a stopped voter or a pending pod is otherwise given.
        Thread.sleep(345_000);
        System.out.println(cluster.node(2).sh("cat /var/log/pods/gossamer*/*/*.log"));
        cluster.cutPower(2);
        Thread.sleep(20_000);
        cluster.sh("kubectl delete node node-2");
        Thread.sleep(90_000);
        assertThat(cluster.node(1).awaitPages(1, List.of()))
                .as("pages, except for the machine's other OOM kills")
                .allMatch(line -> line.startsWith("host_oom_kill"));
    }

    @Test
    @Tag("soak")
    @Tag("alone")
    void serviceTargetsFollowTheLeaderAndLosingTwoVotersPagesOnce() throws Exception {
        cluster.start(2, 2);
        cluster.install(CHART);
        cluster.await(120, "api workloads", "gossamer-voter");
        cluster.sh("""
                deploy web "$serve" "$probe" "$(on 1)"
                job sync 'echo no such bucket; exit 4' OnFailure 2
                gossamer config apply - <<<'metrics: {scrape_configs: [{job_name: services, scrape_interval: 10s,
                  kubernetes_sd_configs: [{role: service, selectors: [{role: service, field: metadata.name=web}]}]}]}'
                """);
        cluster.await(120, "promql orders_total", "web.default.svc:80");
        long began = Instant.now().getEpochSecond() + 1;
        expect(120, "workload_job_failed: sync failed .*exit code 4; last line: \"no such bucket\"");

        String frozen = leader();
        signal(frozen, "STOP");
        awaitSuccessor(frozen);
        signal(frozen, "CONT");
        awaitOneScraper();
        String deleted = leader();
        cluster.sh("kubectl -n gossamer delete pod " + deleted);
        awaitSuccessor(deleted);
        cluster.await(180, "kubectl -n gossamer get statefulset", "3/3");
        awaitOneScraper();
        assertThat(cluster.sh("promql 'absent(orders_total)[" + (Instant.now().getEpochSecond() - began) + "s:250ms]'"))
                .as("moments without the series")
                .contains("\"result\":[]");

        List<String> earlier = expect(1);
        cluster.cutPower(2);
        expect(180, "no_quorum: .*1 of 3 voters.*node-2.*");
        Thread.sleep(45_000);
        assertThat(expect(1)).isEqualTo(earlier);
    }

    @Test
    @Tag("soak")
    @Tag("alone")
    void aQuotaAndAKilledChildAreNamedAndASlowNewAgentPagesNobody() throws IOException {
        cluster.start(1);
        cluster.install(CHART + " --set config.alerting.rules.workload_rollout_stuck.parameters.sustain_seconds=20");
        cluster.await(120, "api workloads", "gossamer-voter");
        cluster.sh("""
                deploy pool "sleep 30; ($hog); $serve" "$limit"
                kubectl create namespace tight
                kubectl -n tight create quota none --hard pods=0
                kubectl -n tight wait quota none --for 'jsonpath={.status.hard.pods}=0'
                kubectl -n tight create job dump --image busybox:local -- true
                """);
        expect(
                180,
                "workload_rollout_stuck: tight/dump cannot create a pod: exceeded quota.*",
                "host_oom_kill: The kernel killed 1 process of pool on node-1 .*");

        cluster.sh("kubectl -n gossamer delete pod -l app.kubernetes.io/name=gossamer");
        cluster.await(120, "kubectl -n gossamer logs daemonset/gossamer", "link.up");
        cluster.sh("kill -STOP $(pgrep -nx java)");
        cluster.await(60, "gossamer alerts -o json", "its pod has just been replaced");
        cluster.sh("sleep 20; kill -CONT $(pgrep -nx java); sleep 15");
        assertThat(expect(1)).isEmpty();
    }

    /** Empty during an election. */
    private String leader() throws IOException {
        return JsonParser.parseString(cluster.sh("api raft"))
                .getAsJsonObject()
                .getAsJsonArray("voters")
                .asList()
                .stream()
                .map(JsonElement::getAsJsonObject)
                .filter(voter -> voter.get("leader").getAsBoolean())
                .map(voter -> voter.getAsJsonObject("node").get("name").getAsString())
                .findFirst()
                .orElse("");
    }

    private void signal(String voter, String signal) throws IOException {
        cluster.node(voter.endsWith("0") ? 1 : 2)
                .sh(
                        "for pid in $(pgrep -x java); do if grep -qzx HOSTNAME=%s /proc/$pid/environ; then kill -%s $pid; fi; done"
                                .formatted(voter, signal));
    }

    private void awaitSuccessor(String voter) {
        Await.until(
                "another leader than " + voter, 90, () -> !List.of("", voter).contains(leader()));
    }

    private void awaitOneScraper() throws IOException {
        cluster.await(
                90,
                "promql 'timestamp(orders_total) > " + (Instant.now().getEpochSecond() + 10) + "'",
                "web.default.svc:80");
        cluster.await(60, "api ../../prometheus/api/v1/targets | grep -o '\"scrapePool\":\"services\"' | wc -l", "1");
    }
}
