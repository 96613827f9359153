package io.gossamer.workloads.rules;

import io.gossamer.config.GossamerConfig;
import io.gossamer.inventory.HostRule;
import io.gossamer.inventory.LastLines;
import io.gossamer.inventory.Phrases;
import io.gossamer.proto.PodReport;
import io.gossamer.text.Escape;
import io.gossamer.workloads.model.ClusterNode;
import io.gossamer.workloads.model.Container;
import io.gossamer.workloads.model.Controller;
import io.gossamer.workloads.model.ExitText;
import io.gossamer.workloads.model.JobRun;
import io.gossamer.workloads.model.Pod;
import io.gossamer.workloads.model.WarningEvent;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds what is wrong with workloads at one moment. It needs no history, so a new leader finds the same.
 *
 * @param draining whether some node is cordoned, and may come back
 * @param reports gives what a pod's node has said of it
 * @param revisions gives a phrase such as " since revision 7" for a pod of a recent rollout
 */
record WorkloadRules(
        GossamerConfig config,
        long nowMillis,
        boolean draining,
        Function<Pod, PodReport> reports,
        Function<Pod, String> revisions) {
    /** The kubelet, too, forgives a container that has run for this long. */
    private static final long STABLE_MILLIS = Duration.ofMinutes(10).toMillis();

    private static final long RECOVERY_MILLIS = Duration.ofMinutes(2).toMillis();
    private static final long OOM_SHOWN_MILLIS = Duration.ofMinutes(5).toMillis();

    /** An older failure is history, as when Gossamer has just been installed. */
    private static final long JOB_NEWS_MILLIS = Duration.ofMinutes(15).toMillis();

    /** A controller tries to create a pod at least this often. */
    private static final long RETRY_MILLIS_MAX = Duration.ofMinutes(20).toMillis();
    /** Time for a job's last lines to arrive. */
    private static final double LINES_SECONDS = 5;

    /** A new Node is not ready until its network is set up. */
    private static final long NODE_START_MILLIS = Duration.ofMinutes(10).toMillis();

    /** A job may take this many times as long as its longest known run. */
    private static final int JOB_FACTOR = 3;

    /** The most telling first. */
    List<Trouble> check(Workload workload) {
        return Stream.of(
                        fullVolume(workload),
                        evictionLoop(workload).or(() -> crashLoop(workload)),
                        unavailable(workload),
                        failedJob(workload),
                        missingImage(workload),
                        unschedulable(workload),
                        oomKill(workload),
                        stuck(workload),
                        stuckJob(workload),
                        degraded(workload))
                .flatMap(Optional::stream)
                .filter(trouble -> trouble.rule().isEnabled(config))
                .toList();
    }

    List<Trouble> check(ClusterNode node) {
        HostRule rule = HostRule.WORKLOAD_NODE_NOT_READY;
        return node.trouble().isEmpty()
                        || node.leaving()
                        || nowMillis - node.createdMillis() < NODE_START_MILLIS
                        || !rule.isEnabled(config)
                ? List.of()
                : List.of(new Trouble(
                        rule,
                        "is not ready: " + node.trouble().replaceFirst("\\.$", ""),
                        Optional.empty(),
                        sustain(rule)));
    }

    String sentence(Workload workload, Trouble trouble) {
        PodReport report = trouble.pod().map(reports).orElse(PodReport.getDefaultInstance());
        return workload.id.subject() + " " + trouble.text()
                + trouble.pod()
                        .filter(pod -> report.getUsage().hasThrottledRatio())
                        .map(pod -> "; it is "
                                + ExitText.throttled(pod, report.getUsage().getThrottledRatio()))
                        .orElse("")
                + LastLines.endingWithError(report.getLastLinesList());
    }

    private double sustain(HostRule rule) {
        return rule.parameter(config, "sustain_seconds");
    }

    private Optional<Trouble> fullVolume(Workload workload) {
        return workload.live()
                .flatMap(pod -> reports.apply(pod).getVolumesList().stream()
                        .filter(volume -> !pod.readOnlyClaims().contains(volume.getClaim()))
                        .map(volume -> new Trouble(
                                HostRule.WORKLOAD_VOLUME_FULL,
                                "has filled its volume " + volume.getClaim()
                                        + (volume.getInodes()
                                                ? " (no inodes left)"
                                                : " (" + Phrases.bytes((double) volume.getAvailableBytes()) + " of "
                                                        + Phrases.bytes((double) volume.getSizeBytes()) + " left)"),
                                Optional.of(pod),
                                volume.getExhausted() ? 0 : Trouble.FADING)))
                .min(Comparator.comparingDouble(Trouble::patienceSeconds));
    }

    /** A Job has its own limit of retries. */
    private Optional<Trouble> crashLoop(Workload workload) {
        return workload.live()
                .filter(pod -> !workload.id.isJob()
                        && pod.restarts() > 0
                        && !pod.phase().equals(Pod.EXITED))
                .flatMap(pod -> pod.crashed().flatMap(container -> crashLoop(workload, pod, container)).stream())
                .min(Comparator.comparingDouble(Trouble::patienceSeconds));
    }

    private Optional<Trouble> crashLoop(Workload workload, Pod pod, Container container) {
        long lasted = container.crash().orElseThrow().lastedMillis();
        long outlived = container.isRunning() ? nowMillis - container.runningSinceMillis() - lasted : 0;
        if (container.exits() < 2 || lasted >= STABLE_MILLIS || outlived > Math.max(RECOVERY_MILLIS, lasted)) {
            return Optional.empty();
        }
        // A program that crashed while its database was starting is well once it gets further than before.
        return Optional.of(new Trouble(
                HostRule.WORKLOAD_CRASH_LOOP,
                "crash-loops" + revisions.apply(pod) + ": " + ExitText.of(pod, container)
                        + Kills.failedProbe(workload, pod, container.crash().orElseThrow())
                                .map(probe -> " (" + probe + ")")
                                .orElse(""),
                Optional.of(pod),
                outlived > 3_000 ? Trouble.FADING : sustain(HostRule.WORKLOAD_CRASH_LOOP)));
    }

    /** An evicted pod is replaced, so no restart is counted. */
    private Optional<Trouble> evictionLoop(Workload workload) {
        List<Pod> evicted = workload.pods.stream()
                .filter(pod -> !pod.eviction().isEmpty() && nowMillis - pod.readyChangedMillis() < STABLE_MILLIS)
                .sorted(Comparator.comparingLong(pod -> -pod.createdMillis()))
                .toList();
        if (evicted.size() < 2 || workload.id.isJob() || workload.desired() == 0) {
            return Optional.empty();
        }
        Pod latest = evicted.get(0);
        return Optional.of(new Trouble(
                HostRule.WORKLOAD_CRASH_LOOP,
                "keeps being evicted" + revisions.apply(latest) + ": "
                        + latest.eviction().replaceFirst("\\.$", ""),
                Optional.of(latest),
                sustain(HostRule.WORKLOAD_CRASH_LOOP)));
    }

    private Optional<Trouble> oomKill(Workload workload) {
        return workload.live()
                .filter(pod -> !workload.id.isJob())
                .flatMap(pod -> pod.containers().stream()
                        .filter(container -> nowMillis - container.lastOomMillis() < OOM_SHOWN_MILLIS)
                        .map(container -> new Trouble(
                                HostRule.WORKLOAD_OOM_KILL,
                                container.childOomMillis() == container.lastOomMillis()
                                        ? "had a process " + ExitText.oomKilled(container.memoryLimit())
                                        : "was " + ExitText.of(pod, container),
                                Optional.of(pod),
                                crashLoop(workload)
                                                .filter(loop -> loop.patienceSeconds() < Trouble.FADING
                                                        && loop.rule().isEnabled(config))
                                                .isPresent()
                                        ? Trouble.FADING
                                        : sustain(HostRule.WORKLOAD_OOM_KILL))))
                .findFirst();
    }

    /** Pods that are starting, as after a drain or a rollout, get longer than those that have stopped being ready or cannot start. */
    Optional<Trouble> unavailable(Workload workload) {
        if (workload.unserved.isEmpty() || hasNeverRun(workload)) {
            return Optional.empty();
        }
        HostRule rule = HostRule.WORKLOAD_UNAVAILABLE;
        Optional<Pod> pod = workload.live().filter(each -> !each.ready()).findFirst();
        if (workload.id.isOnDocker()) {
            // Docker itself decides when a container has had enough time to start.
            Optional<Pod> failed =
                    workload.live().filter(each -> !stated(each).isEmpty()).findFirst();
            return Optional.of(failed.map(each -> new Trouble(
                            rule, stated(each).replaceFirst("(?=: )", revisions.apply(each)), failed, sustain(rule)))
                    .orElseGet(() -> new Trouble(rule, "is starting", pod, Trouble.FADING)));
        }
        boolean cutOff = pod.isEmpty() && workload.ready() > 0;
        boolean broken = cutOff
                || workload.live().anyMatch(Pod::isBroken)
                || missingImage(workload).isPresent();
        return Optional.of(new Trouble(
                rule,
                "has no ready endpoint" + pod.map(revisions).orElse("") + ": "
                        + (cutOff
                                ? OpenAlerts.cutOffText(workload.unserved.get().name())
                                : reason(workload, pod)),
                pod,
                broken ? sustain(rule) : rule.parameter(config, "starting_seconds")));
    }

    /** What Docker says is wrong with a container, as a predicate, or empty. */
    private static String stated(Pod pod) {
        return pod.waiting().map(Container::message).orElse("");
    }

    /** Pods that wait for a node have their own rule. */
    private Optional<Trouble> degraded(Workload workload) {
        HostRule rule = HostRule.WORKLOAD_DEGRADED;
        List<Pod> unready = workload.live()
                .filter(pod -> !pod.ready() && !pod.node().isEmpty())
                .toList();
        // A single pod behind a service is missed when the service has no other. One without a controller may be
        // somebody's command.
        boolean soleWorker = workload.controller.isPresent() && !workload.hasService;
        if (workload.id.isJob()
                || workload.unserved.isPresent()
                || workload.desired() < (soleWorker ? 1 : 2)
                || 2 * unready.size() < workload.desired()
                || 2 * workload.ready() > workload.desired()) {
            return Optional.empty();
        }
        Optional<Pod> failed = unready.stream()
                .filter(pod -> workload.id.isOnDocker() ? !stated(pod).isEmpty() : pod.isBroken())
                .findFirst();
        Pod pod = failed.orElse(unready.get(0));
        return Optional.of(new Trouble(
                rule,
                "has " + workload.ready() + " of " + workload.desired() + " " + workload.members() + " ready"
                        + revisions.apply(pod) + ": "
                        + (workload.id.isOnDocker() && failed.isPresent()
                                ? pod.name() + " " + stated(pod)
                                : reason(workload, Optional.of(pod))),
                Optional.of(pod),
                failed.isPresent() ? sustain(rule) : rule.parameter(config, "starting_seconds")));
    }

    private Optional<Trouble> stuckJob(Workload workload) {
        if (!workload.id.kind().equals("CronJob")) {
            return Optional.empty();
        }
        HostRule rule = HostRule.WORKLOAD_JOB_STUCK;
        Optional<Double> longest = workload.runs.stream()
                .filter(run -> run.startedMillis() > 0
                        && run.endedMillis() > 0
                        && run.failure().isEmpty())
                .map(run -> (run.endedMillis() - run.startedMillis()) / 1e3)
                .max(Comparator.naturalOrder());
        double allowed = longest.map(seconds -> Math.max(sustain(rule), JOB_FACTOR * seconds))
                .orElseGet(() -> rule.parameter(config, "first_seconds"));
        return workload.runs.stream()
                .filter(run -> run.startedMillis() > 0
                        && run.endedMillis() == 0
                        && nowMillis - run.startedMillis() >= 1000 * allowed)
                .min(Comparator.comparingLong(JobRun::startedMillis))
                .map(run -> new Trouble(
                        rule,
                        "has not finished the run that began " + Phrases.at(run.startedMillis(), nowMillis)
                                + longest.map(seconds -> "; earlier runs took up to " + Phrases.duration(seconds))
                                        .orElse(""),
                        workload.live()
                                .filter(pod -> run.name().equals(pod.labels().get("job-name")))
                                .findFirst(),
                        0));
    }

    /** Its first pods are still pending, so nobody has lost anything. */
    private static boolean hasNeverRun(Workload workload) {
        return !workload.hasServed
                && !workload.pods.isEmpty()
                && workload.pods.stream()
                        .allMatch(pod -> pod.phase().equals("Pending")
                                && pod.restarts() == 0
                                && pod.createdMillis()
                                                - workload.controller
                                                        .map(Controller::createdMillis)
                                                        .orElse(pod.createdMillis())
                                        < 30_000);
    }

    private Optional<Trouble> missingImage(Workload workload) {
        return workload.live()
                .flatMap(pod -> pod.containers().stream()
                        .filter(Container::lacksImage)
                        .map(container -> new Trouble(
                                HostRule.WORKLOAD_IMAGE_PULL,
                                "cannot pull the image " + container.image() + revisions.apply(pod)
                                        + pullFailure(workload, container),
                                Optional.of(pod),
                                sustain(HostRule.WORKLOAD_IMAGE_PULL))))
                .findFirst();
    }

    /** The runtime wraps an error in several others, so the cause comes last. During a back-off, only an event may have it. */
    private static String pullFailure(Workload workload, Container container) {
        return Stream.concat(
                        workload.latestEvents()
                                .map(WarningEvent::message)
                                .filter(message ->
                                        message.startsWith("Failed to pull image \"" + container.image() + '"')),
                        Stream.of(container.message()))
                .filter(message -> message.contains(": "))
                .findFirst()
                .map(message -> Escape.truncate(message.substring(message.lastIndexOf(": ")), 100))
                .orElse("");
    }

    private Optional<Trouble> unschedulable(Workload workload) {
        HostRule rule = HostRule.WORKLOAD_UNSCHEDULABLE;
        return workload.live()
                .filter(pod -> !pod.unschedulable().isEmpty())
                .findFirst()
                .map(pod -> new Trouble(
                        rule,
                        "cannot be scheduled: " + reason(workload, Optional.of(pod)),
                        Optional.of(pod),
                        draining ? rule.parameter(config, "draining_seconds") : sustain(rule)));
    }

    /** A Deployment has a deadline of its own. Anything else is stuck when one pod has held it up for long enough. */
    private Optional<Trouble> stuck(Workload workload) {
        HostRule rule = HostRule.WORKLOAD_ROLLOUT_STUCK;
        boolean overdue = workload.controller.filter(Controller::overdue).isPresent() && workload.desired() > 0;
        boolean updating = workload.controller.filter(Controller::updating).isPresent();
        Optional<Pod> pod = workload.live()
                .filter(each -> !each.ready()
                        && (overdue
                                || ((updating
                                                || (each.phase().equals("Pending")
                                                        && each.waiting().isPresent()))
                                        && !each.node().isEmpty()
                                        && nowMillis - each.readyChangedMillis() > 1000 * sustain(rule))))
                .findFirst();
        if (!overdue && pod.isEmpty()) {
            Optional<String> refusal = refusal(workload);
            if (refusal.isPresent()) {
                return Optional.of(new Trouble(rule, "cannot create a pod: " + refusal.get(), pod, sustain(rule)));
            }
            // Any pod that becomes ready, even an old one, starts a Deployment's deadline again.
            return workload.live()
                    .filter(each -> !each.ready() && workload.controller.isPresent())
                    .findFirst()
                    .map(each -> new Trouble(rule, "is still starting", Optional.of(each), Trouble.FADING));
        }
        String what = overdue || updating
                ? "is stuck rolling out revision "
                        + workload.controller.orElseThrow().revision()
                : "cannot start";
        return Optional.of(new Trouble(rule, what + ": " + reason(workload, pod), pod, 0));
    }

    /** Why the API server refuses its missing pods, as for a quota. Most controllers say so only in an event. */
    private Optional<String> refusal(Workload workload) {
        if (workload.live().count() >= (workload.id.isJob() ? 1 : workload.desired())) {
            return Optional.empty();
        }
        long since = Math.max(
                nowMillis - RETRY_MILLIS_MAX,
                workload.lastRun.map(JobRun::endedMillis).orElse(0L));
        return workload.latestEvents()
                .filter(event -> event.reason().equals("FailedCreate") && event.atMillis() > since)
                .findFirst()
                .filter(event -> workload.pods.stream().allMatch(pod -> pod.createdMillis() <= event.atMillis()))
                .map(event -> event.message().replaceFirst("^.* is forbidden: ", ""));
    }

    private Optional<Trouble> failedJob(Workload workload) {
        return workload.lastRun.filter(run -> !run.failure().isEmpty()).map(run -> {
            Optional<Pod> pod = Stream.concat(
                            workload.lastPod.stream(), workload.pods.stream().filter(each -> !each.deleting()))
                    .filter(each -> run.name().equals(each.labels().get("job-name")))
                    .max(Comparator.comparing((Pod each) -> each.crashed().isPresent())
                            .thenComparingLong(Pod::createdMillis));
            return new Trouble(
                    HostRule.WORKLOAD_JOB_FAILED,
                    "failed " + Phrases.at(run.endedMillis(), nowMillis) + " (" + run.failure() + ")"
                            + pod.flatMap(each -> each.crashed().map(container -> ": " + ExitText.of(each, container)))
                                    .orElse(""),
                    pod,
                    nowMillis - run.endedMillis() < JOB_NEWS_MILLIS ? LINES_SECONDS : Trouble.FADING);
        });
    }

    /** Why a pod is not ready, or why there is none. */
    private String reason(Workload workload, Optional<Pod> unready) {
        if (unready.isEmpty()) {
            return workload.controller
                    .map(Controller::failure)
                    .filter(text -> !text.isEmpty())
                    .or(() -> refusal(workload))
                    .orElse(workload.ready() + " of " + workload.desired() + " pods are ready");
        }
        Pod pod = unready.get();
        if (!pod.unschedulable().isEmpty()) {
            return pod.unschedulable().replaceFirst("\\. (no new claims|preemption|not found$).*", "");
        }
        return pod.waiting()
                .filter(container -> !container.message().isEmpty())
                .map(container -> container.lacksImage()
                        ? "cannot pull the image " + container.image() + pullFailure(workload, container)
                        : container.message())
                .or(() -> workload.eventsOf(pod).map(WarningEvent::message).findFirst())
                .or(() -> pod.containers().stream()
                        .filter(each -> each.init() && each.isRunning())
                        .findFirst()
                        .map(each -> "its init container " + each.name() + " has not finished"))
                .orElse(pod.name() + " is " + pod.state());
    }
}
