package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.Calls;
import io.gossamer.services.calls.CallLimits;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * What all nodes report of the calls between one caller and one callee.
 *
 * @param nodes the counts of each of the reports
 */
record CallPair(String caller, String callee, List<Calls> reports, List<NodeRequests> nodes) {
    boolean any(Predicate<Calls> test) {
        return reports.stream().anyMatch(test);
    }

    double sum(ToDoubleFunction<Calls> field) {
        return reports.stream().mapToDouble(field).sum();
    }

    Calls most(ToDoubleFunction<Calls> field) {
        return reports.stream().max(Comparator.comparingDouble(field)).orElseThrow();
    }

    /** A replica that began after another had stopped, as on another node after a deploy, takes its place and does not add to it. */
    double usualPerSecond() {
        double firstStopMillis = most(Calls::getStoppedMillis).getStoppedMillis();
        return sum(calls -> firstStopMillis == 0
                        || calls.getStoppedMillis() > Math.max(0, firstStopMillis - CallLimits.RESTART_MILLIS)
                        || calls.getRunningMillis() > firstStopMillis + CallLimits.RESTART_MILLIS
                ? calls.getUsualPerSecond()
                : 0);
    }

    double recentPerSecond() {
        return sum(Calls::getRecentPerSecond);
    }

    /** The calls that may hand work to a consumer. Unless their commands are known, any may. */
    double usualQueueWrites() {
        return knowsQueueWrites() ? sum(calls -> calls.getQueueWrites().getUsualPerSecond()) : usualPerSecond();
    }

    double recentQueueWrites() {
        return knowsQueueWrites() ? sum(calls -> calls.getQueueWrites().getRecentPerSecond()) : recentPerSecond();
    }

    private boolean knowsQueueWrites() {
        return reports.stream().allMatch(Calls::hasQueueWrites);
    }

    double lostShare() {
        return usualPerSecond() == 0 ? 0 : Math.max(0, 1 - recentPerSecond() / usualPerSecond());
    }

    /** Not all of them, but enough to tell one from several. */
    Set<String> calleeNodes() {
        return reports.stream()
                .flatMap(calls -> calls.getCalleeNodesList().stream())
                .collect(Collectors.toSet());
    }

    /** Whether some calls of the window failed or were slow. */
    boolean isTroubled() {
        return any(calls -> calls.getCounts().getFailed() + calls.getCounts().getSlow() > 0);
    }

    /** Whether it has calls that succeed, and none that fail or are slow. */
    boolean isServed() {
        return recentPerSecond() >= CallLimits.STEADY_PER_SECOND / 2 && !isTroubled();
    }

    /** Whether each reply says if its request has succeeded, as an access log would. */
    boolean hasStatuses() {
        return any(calls -> List.of("http", "http2", "fastcgi").contains(calls.getProtocol()));
    }
}
