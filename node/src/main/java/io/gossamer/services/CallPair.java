package io.gossamer.services;

import io.gossamer.proto.ServiceHealthReport.Calls;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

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

    double usualPerSecond() {
        return sum(Calls::getUsualPerSecond);
    }

    double recentPerSecond() {
        return sum(Calls::getRecentPerSecond);
    }

    double lostShare() {
        return usualPerSecond() == 0 ? 0 : Math.max(0, 1 - recentPerSecond() / usualPerSecond());
    }

    /** Whether some calls of the window failed or were slow. */
    boolean isTroubled() {
        return any(calls -> calls.getCounts().getFailed() + calls.getCounts().getSlow() > 0);
    }

    /** Whether each reply says if its request has succeeded, as an access log would. */
    boolean hasStatuses() {
        return any(calls -> List.of("http", "http2", "fastcgi").contains(calls.getProtocol()));
    }
}
