package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Kernel;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs every command of the tutorial, and expects the pages that it quotes. Only the webhook's URL and the images' names are changed. */
@Tag("soak")
@Tag("alone")
@NeedsRoot
@Timeout(1_800)
class TutorialIT {
    /** These commands exit with 1 when they show trouble. */
    private static final Pattern REPORT =
            Pattern.compile("(?m)gossamer (status .*|alerts|diagnose|programs|workloads( .*cart)?)$");

    @TempDir
    Path work;

    private final Deque<String> steps = new ArrayDeque<>();
    private SystemdHost host;
    private String quotedPage;

    @BeforeEach
    void needHosts() throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
    }

    @Test
    void onAHost() throws IOException {
        read("On a host");
        try (SystemdHost web = SystemdHost.create(ClusterTest.checkout(), work.resolve("web-1"))) {
            host = web;
            web.download(blocks(steps.element()).lines().findFirst().orElseThrow());
            Packages.DEB.copyTo(web);
            web.control("up");
            web.removeJava();
            web.receivePages();
            web.sh("systemctl set-environment GOSSAMER_JAVA_OPTS=" + Kernel.USUAL);

            assertThat(follow("Start a site")).contains("Visit 1");
            assertThat(follow("Install Gossamer"))
                    .contains("nginx", "Redis", "shop")
                    .containsPattern("php\\S* +Redis +redis +\\d");
            follow("Break the site");
            awaitQuotedPage(60);
            assertThat(follow("Read the explanation")).contains("Redis on web-1", "RedisException", "gsm_");
            assertThat(follow("Repair the site")).contains("Visit");
            assertThat(pages("firing")).hasSize(1);
            follow("Stop the visitors");
        }
        assertThat(steps).isEmpty();
    }

    @Test
    void withCompose() throws IOException {
        read("On a host");
        steps.removeIf(step -> !step.startsWith("Install Gossamer"));
        steps.add(steps.remove().split("You have told it nothing")[0]);
        read("With Compose");
        try (DockerHost docker = DockerHost.boot(ClusterTest.checkout(), work.resolve("web-1"), 1)) {
            host = docker.system();
            Packages.DEB.copyTo(host);
            host.removeJava();
            host.receivePages();
            host.sh("systemctl set-environment GOSSAMER_JAVA_OPTS=" + Kernel.USUAL);

            follow("Install Gossamer");
            assertThat(follow("Start a project")).contains("cart");
            follow("Break the container");
            awaitQuotedPage(120);
            follow("Repair the container");
            awaitResolution();
            Uninstall.stopAndClean(host, true);
        }
        assertThat(steps).isEmpty();
    }

    @Test
    void onKubernetes() throws IOException {
        read("On Kubernetes");
        try (TestCluster cluster = new TestCluster(ClusterTest.checkout(), work)) {
            cluster.start(1);
            host = cluster.node(1);
            // The tutorial makes the namespace itself, and takes the chart from a checkout.
            host.sh("kubectl delete namespace gossamer; mkdir -p packaging/helm; cp -r /share/gossamer packaging/helm");

            follow("Install the chart");
            assertThat(follow("Deploy an application")).containsSubsequence("successfully rolled out", "cart");
            follow("Roll out a mistake");
            awaitQuotedPage(120);
            assertThat(follow("Look at the workload"))
                    .containsSubsequence("cart began rolling out revision 2", "can't change directory");
            follow("Roll back");
            awaitResolution();
        }
        assertThat(steps).isEmpty();
    }

    private void read(String heading) throws IOException {
        String text = Files.readString(ClusterTest.checkout().resolve("docs/tutorial.md"));
        String part = text.substring(text.indexOf("## " + heading)).split("\n## ")[0];
        Stream.of(part.split("\n### ")).skip(1).forEach(steps::add);
        quotedPage = part.lines()
                .filter(line -> line.startsWith("> "))
                .findFirst()
                .orElseThrow()
                .substring(2);
    }

    private static String blocks(String step) {
        return Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(step)
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    private String follow(String heading) throws IOException {
        assertThat(steps.element()).startsWith(heading);
        String script = blocks(steps.remove())
                .replace("https://hooks.example.org/gossamer", SystemdHost.WEBHOOK)
                .replaceAll("(?:REGISTRY/)?(gossamer|busybox):[\\d.]+", "$1:local");
        String output = host.sh(REPORT.matcher(script).replaceAll("$0 || [ \\$? = 1 ]"));
        System.out.println(output);
        return output;
    }

    /** Times, shares and what an ellipsis leaves out may differ. */
    private void awaitQuotedPage(int seconds) throws IOException {
        Await.until("a page", seconds, () -> !pages("firing").isEmpty());
        System.out.println(pages("firing"));
        assertThat(pages("firing"))
                .singleElement()
                .asString()
                .containsSubsequence(quotedPage.split("\\d\\d:\\d\\d|\\d+%|…"));
    }

    private void awaitResolution() throws IOException {
        Await.until("the resolution", 300, () -> !pages("resolved").isEmpty());
        assertThat(pages("firing")).hasSize(1);
    }

    /** Host alerts are left out, because they are about the machine that runs the test. */
    private List<String> pages(String status) throws IOException {
        return host.pages(status).stream()
                .map(SystemdHost.Page::line)
                .filter(line -> !line.startsWith("host_"))
                .toList();
    }
}
