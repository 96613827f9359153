package io.gossamer.cli.demo;

import io.gossamer.cli.output.Page;
import io.gossamer.cli.read.MatrixGrid;
import io.gossamer.cli.read.MembersPage;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.MatrixReply;
import io.gossamer.proto.MatrixRequest;
import io.gossamer.proto.MembersReply;
import io.gossamer.proto.StatusReply;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the demo does, in order. A wrong result ends it; a step that exceeds its bound is only noted. */
final class DemoScript {
    static final double DETECTION_SECONDS_MAX = 5;
    static final double FAILOVER_SECONDS_MAX = 5;

    private static final int VOTERS_MAX = 5;
    private static final double FIRING_SECONDS_MAX = 15;
    private static final double RESOLVED_SECONDS_MAX = 60;
    /** No second notification may come in this time after the last one that is due. */
    private static final double QUIET_SECONDS = 5;

    private final DemoMesh mesh;
    private final WebhookReceiver webhook;
    private final Narrator narrator;
    private final DemoReport report;
    private String alertId = "";

    DemoScript(DemoMesh mesh, WebhookReceiver webhook, Narrator narrator, DemoReport report) {
        this.mesh = mesh;
        this.webhook = webhook;
        this.narrator = narrator;
        this.report = report;
    }

    void runFailures(DemoNode leader) throws StepFailure, IOException {
        List<DemoNode> others =
                mesh.nodes().stream().filter(node -> node != leader).toList();
        DemoNode victim = others.get(others.size() - 1);
        long pid = victim.pid();
        victim.kill();
        narrator.act("killed " + victim.name() + " with SIGKILL (pid " + pid + ")");
        try (AlertWatch watch = new AlertWatch(leader, victim.name(), narrator)) {
            detect(victim);
            awaitFiring(watch, leader);
        }
        DemoNode killed = killLeader(victim);
        restart(List.of(victim, killed));
        awaitResolved(victim);
        count(victim, killed);
    }

    /** Starts the mesh and returns its leader. */
    DemoNode form() throws StepFailure, IOException {
        double began = narrator.seconds();
        for (DemoNode node : mesh.nodes()) {
            mesh.start(node);
        }
        narrator.act("started " + names(mesh.nodes()) + "; the others join "
                + mesh.nodes().get(0).name());
        double bound = 60 + 5.0 * mesh.nodes().size();
        String leader = awaitComplete("mesh complete");
        step("mesh complete", began, bound);
        narrator.seen("the mesh is complete: every node sees " + mesh.nodes().size()
                + " alive and has measured its links; " + leader + " leads " + voters() + " voters");
        report.put("leader", leader);
        DemoNode shown = mesh.nodes().get(0);
        MembersReply members = Poll.answer("members listed", () -> MeshViews.members(shown));
        narrator.block("\n" + page(page -> MembersPage.print(members, page)));
        MatrixReply matrix = Poll.answer(
                "links listed", () -> shown.client().ask(stub -> stub.matrix(MatrixRequest.getDefaultInstance())));
        narrator.block("\n" + page(page -> new MatrixGrid(matrix, page).print(false)) + "\n");
        return mesh.node(leader);
    }

    private interface Printing {
        void on(Page page);
    }

    private String page(Printing printing) {
        Page page = new Page(narrator.style(), Instant.now(), () -> 100, false);
        printing.on(page);
        return page.text();
    }

    private int voters() {
        return Math.min(VOTERS_MAX, mesh.nodes().size());
    }

    /** On every node: all alive, own links measured, all voters seated, one and the same leader. */
    private String awaitComplete(String step) throws StepFailure {
        return mesh.until(step, seen -> {
            String leader = "";
            for (DemoNode node : mesh.nodes()) {
                StatusReply status = MeshViews.status(node);
                String its = status.getRaft().getLeader().getName();
                boolean well = status.getComplete()
                        && status.getMembers().getAlive() == mesh.nodes().size()
                        && status.getRaft().getVoters() == voters()
                        && status.getRaft().getVotersAlive() == voters()
                        && (leader.isEmpty() || leader.equals(its));
                if (!well) {
                    seen.is(node.name() + " reports: " + status.getVerdict() + " ("
                            + status.getMembers().getAlive()
                            + " alive, " + status.getRaft().getVoters() + " voters, leader "
                            + (its.isEmpty() ? "unknown" : its) + ")");
                    return Optional.empty();
                }
                leader = its;
            }
            return Optional.of(leader);
        });
    }

    private void detect(DemoNode victim) throws StepFailure {
        report.put("victim", victim.name());
        Map<String, Double> seconds = Detection.measure(mesh.running(), victim.name(), narrator);
        double slowest =
                seconds.values().stream().mapToDouble(Double::doubleValue).max().orElseThrow();
        report.put("detectionSeconds", seconds);
        report.put("detectionSecondsMax", slowest);

        narrator.seen("all " + seconds.size() + " survivors report it unreachable: "
                + seconds.entrySet().stream()
                        .map(each -> each.getKey() + " after " + one(each.getValue()) + " s")
                        .collect(Collectors.joining(", ")));
        report.step("detection at every survivor", slowest, DETECTION_SECONDS_MAX);
    }

    private void awaitFiring(AlertWatch watch, DemoNode leader) throws StepFailure {
        double began = narrator.seconds();
        Alert firing = watch.awaitFiring();
        alertId = firing.getId();
        report.put("alertId", alertId);
        report.put("alertPendingSeconds", firing.getPendingSeconds());
        Poll.until("firing notification received", seen -> arrived(alertId, "firing"));
        narrator.seen("the webhook received the alert");
        // Only when the survivors know that it was sent may the leader die: a leader that dies between sending and
        // recording is allowed one repetition, and this demo is to show exactly one.
        for (DemoNode node : mesh.running()) {
            Poll.until(
                    "delivery recorded at " + node.name(),
                    seen -> MeshViews.alert(node, alertId).filter(alert -> MeshViews.told(alert, "firing")));
        }
        step("alert firing and delivered", began, 2 * FIRING_SECONDS_MAX);
        List<Alert> all = Poll.answer("alerts listed", () -> MeshViews.firing(leader));
        if (all.size() != 1) {
            throw new StepFailure(
                    "one alert for one dead node",
                    all.size() + " fire: "
                            + all.stream()
                                    .map(alert -> alert.getRule() + " " + alert.getSubject())
                                    .toList());
        }
    }

    private Optional<WebhookReceiver.Arrival> arrived(String id, String status) {
        return webhook.arrivals().stream().filter(each -> each.is(id, status)).findFirst();
    }

    /** Whoever leads at this moment, which need not be the first leader. */
    private DemoNode killLeader(DemoNode victim) throws StepFailure {
        DemoNode asked = mesh.running().get(0);
        DemoNode leader = mesh.node(Poll.until("a leader to kill", seen -> MeshViews.leader(asked)));
        double began = narrator.seconds();
        long pid = leader.pid();
        leader.kill();
        narrator.act("killed the leader, " + leader.name() + ", with SIGKILL (pid " + pid + ")");
        String successor = Poll.until("a new leader", seen -> {
            Optional<String> agreed = Optional.empty();
            for (DemoNode node : mesh.running()) {
                Optional<String> its = MeshViews.leader(node).filter(name -> !name.equals(leader.name()));
                if (its.isEmpty() || (agreed.isPresent() && !agreed.equals(its))) {
                    seen.is(node.name() + " knows " + its.orElse("no new leader"));
                    return Optional.empty();
                }
                agreed = its;
            }
            return agreed;
        });
        double failover = narrator.seconds() - began;
        report.put("failoverSeconds", failover);
        report.put("leaderAfter", successor);
        narrator.seen(successor + " is the new leader after " + one(failover) + " s; all survivors agree");
        report.step("leader failover", failover, FAILOVER_SECONDS_MAX);
        Poll.until(
                "the new leader keeps the alert",
                seen -> MeshViews.alert(mesh.node(successor), alertId)
                        .filter(alert -> alert.getState() == AlertState.FIRING));
        narrator.seen("alert " + alertId + " about " + victim.name() + " is still firing on the new leader");
        return leader;
    }

    private void restart(List<DemoNode> killed) throws StepFailure, IOException {
        double began = narrator.seconds();
        for (DemoNode node : killed) {
            mesh.start(node);
        }
        narrator.act("restarted " + names(killed) + ", which must find the mesh again");
        double bound = 60 + 5.0 * mesh.nodes().size();
        String leader = awaitComplete("mesh complete again");
        step("mesh complete again", began, bound);
        narrator.seen("the mesh is complete again and both kept their identities; " + leader + " leads");
    }

    private void awaitResolved(DemoNode victim) throws StepFailure {
        double began = narrator.seconds();
        DemoNode asked = mesh.nodes().get(0);
        Alert resolved = mesh.until("alert resolved", seen -> {
            Optional<Alert> now = MeshViews.alert(asked, alertId);
            now.ifPresent(alert -> seen.is("it is " + alert.getState()));
            return now.filter(alert -> alert.getState() == AlertState.RESOLVED);
        });
        narrator.seen("alert " + alertId + " about " + victim.name() + " is resolved"
                + (resolved.getResolveReason().isEmpty() ? "" : " (" + resolved.getResolveReason() + ")"));
        mesh.until("resolved notification received", seen -> arrived(alertId, "resolved"));
        mesh.until("no alert left", seen -> {
            List<Alert> left = MeshViews.aboutTheMesh(MeshViews.alerts(asked, false));
            seen.is(left.stream()
                    .map(alert -> alert.getRule() + " " + alert.getSubject() + " " + alert.getState())
                    .toList()
                    .toString());
            return left.isEmpty() ? Optional.of(true) : Optional.empty();
        });
        step("alert resolved and delivered", began, RESOLVED_SECONDS_MAX);
    }

    private void count(DemoNode victim, DemoNode leader) throws StepFailure {
        double quietUntil = narrator.seconds() + QUIET_SECONDS;
        while (narrator.seconds() < quietUntil) {
            Poll.pause("counting what arrived");
        }
        report.webhook(webhook, alertId);
        new Tallying(webhook).check(alertId, victim.name(), leader.name());
        int ofMachine = 0;
        for (Map.Entry<String, WebhookReceiver.Counts> each : webhook.byAlert().entrySet()) {
            WebhookReceiver.Counts counts = each.getValue();
            if (Tallying.isAboutThisMachine(counts.rule)) {
                ofMachine++;
            } else {
                narrator.seen("webhook, alert " + each.getKey() + " about " + counts.subject + ": " + counts.firing
                        + " firing, " + counts.resolved + " resolved");
            }
        }
        if (ofMachine > 0) {
            narrator.seen("webhook, " + ofMachine + " self-health alerts: "
                    + mesh.nodes().size() + " daemons overload this machine's "
                    + Runtime.getRuntime().availableProcessors() + " processors, or its disk is nearly full");
        }
    }

    private void step(String name, double began, double bound) {
        report.step(name, narrator.seconds() - began, bound);
    }

    private static String one(double seconds) {
        return String.format(Locale.ROOT, "%.1f", seconds);
    }

    private static String names(List<DemoNode> nodes) {
        return nodes.stream().map(DemoNode::name).collect(Collectors.joining(" "));
    }
}
