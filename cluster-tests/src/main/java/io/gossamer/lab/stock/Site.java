package io.gossamer.lab.stock;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * One copy of an application in containers: a Compose project or a namespace. One mesh watches all copies.
 *
 * @param name empty for an application on plain hosts, which has no copies
 * @param alone whether no other site is broken at the same time
 */
@NullMarked
public record Site(String name, boolean alone) {
    /** A platform, and the system that runs on it unless that is the blog. */
    private static final Pattern IN_CONTAINERS = Pattern.compile("(?:compose|kubernetes)(?:-(\\w+))?");

    /** A kubelet runs at most 110 pods. */
    private static final int TOGETHER_MAX = 20;

    /** Starting many containers in the same second would starve the healthy sites. */
    private static final long APART_MILLIS = 3_000;

    interface Player {
        void play(OutageScenario scenario, Site site) throws Exception;
    }

    public static boolean isInContainers(String application) {
        return IN_CONTAINERS.matcher(application).matches();
    }

    public static int checkCount(int together) {
        if (together < 1 || together > TOGETHER_MAX) {
            throw new IllegalArgumentException("--together must be from 1 to " + TOGETHER_MAX);
        }
        return together;
    }

    /** Plays one application's scenarios in rounds, and stops after a round in which one throws. */
    static void playAll(List<OutageScenario> scenarios, int together, Player player) throws Exception {
        Matcher application = IN_CONTAINERS.matcher(scenarios.get(0).application());
        boolean copied = application.matches();
        int size = copied ? together : 1;
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (int first = 0; first < scenarios.size(); first += size) {
                List<Callable<Site>> round = new ArrayList<>();
                for (OutageScenario scenario : scenarios.subList(first, Math.min(scenarios.size(), first + size))) {
                    long delayMillis = APART_MILLIS * round.size();
                    Site site = new Site(
                            copied ? Objects.requireNonNullElse(application.group(1), "blog") + (round.size() + 1) : "",
                            size == 1);
                    round.add(() -> {
                        Thread.sleep(delayMillis);
                        player.play(scenario, site);
                        return site;
                    });
                }
                for (Future<Site> played : threads.invokeAll(round)) {
                    played.get();
                }
            }
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        } finally {
            threads.shutdownNow();
        }
    }

    /** Of scenarios that run together, a page belongs to each whose site it names. */
    static boolean owns(Truth.Scenario scenario, Notification page) {
        return scenario.covers(page.atMs())
                && (scenario.site().isEmpty()
                        || OutageJudge.mentions(
                                page.alert().getSubject() + " " + page.alert().getSummary(), scenario.site()));
    }

    String script(String steps) {
        return name.isEmpty() || steps.isEmpty() ? steps : "site=" + name + "; played_on=$site; " + steps;
    }

    /** A right page names the workload with its site. */
    Truth.Scenario place(Truth.Scenario answer) {
        return name.isEmpty()
                ? answer
                : new Truth.Scenario(
                        answer.name(),
                        answer.outage(),
                        answer.guilty().stream()
                                .map(workload -> workload.equals(OutageJudge.LOAD) ? workload : name + "/" + workload)
                                .toList(),
                        answer.trigger(),
                        answer.alike(),
                        answer.never(),
                        answer.onMs(),
                        answer.offMs(),
                        answer.endMs(),
                        alone ? "" : name);
    }
}
