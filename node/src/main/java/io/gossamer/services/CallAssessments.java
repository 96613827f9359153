package io.gossamer.services;

import io.gossamer.model.NodeId;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.ServiceHealthReport.Calls;
import io.gossamer.services.calls.CallLimits;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the calls in the nodes' reports, and assesses each callee and caller by its worst pair. One instance serves one evaluation. */
final class CallAssessments {
    private final Map<List<String>, CallPair> pairs = new LinkedHashMap<>();
    private final Map<NodeId, String> nodeNames = new HashMap<>();
    private final Backlogs backlogs;

    /** @param backlogs lasts from one evaluation to the next */
    CallAssessments(Backlogs backlogs) {
        this.backlogs = backlogs;
    }

    void add(NodeId node, ServiceHealthReport report, long ageMillis) {
        nodeNames.put(node, report.getNodeName());
        for (Calls calls : report.getCallsList()) {
            String callee = calls.getCounts().getService();
            CallPair pair = pairs.computeIfAbsent(
                    List.of(calls.getCaller(), callee),
                    first -> new CallPair(calls.getCaller(), callee, new ArrayList<>(), new ArrayList<>()));
            pair.reports().add(calls);
            pair.nodes().add(new NodeRequests(node, calls.getCounts(), ageMillis, report.getStepMillis()));
        }
    }

    List<CallPair> pairs() {
        return List.copyOf(pairs.values());
    }

    /**
     * By {@link Symptom#id}.
     *
     * @param wasTroubled whether the last evaluation found the symptom with this id
     * @param fires see {@link FiringAbsences#holds}
     */
    Map<String, Assessment> assess(
            Collection<List<NodeRequests>> services,
            ServiceAlertConfig config,
            Predicate<String> wasTroubled,
            Predicate<String> fires,
            long unixMillis) {
        List<CallPair> all = pairs();
        Map<String, Assessment> found = new LinkedHashMap<>();
        if (all.isEmpty()) {
            return found;
        }
        CallSymptoms symptoms = new CallSymptoms(all, new CountedRequests(services, nodeNames), config, unixMillis);
        Set<String> troubled = new HashSet<>();
        Set<NodeId> failingHosts = new HashSet<>();
        for (CallPair pair : all) {
            for (ServiceRule rule : List.of(ServiceRule.ERRORS, ServiceRule.LATENCY)) {
                Assessment assessment = symptoms.assess(pair, rule);
                found.merge(id(rule, pair.callee()), assessment, CallSymptoms::worse);
                if (assessment instanceof Assessment.Troubled) {
                    troubled.addAll(List.of(pair.caller(), pair.callee()));
                    pair.nodes().stream()
                            .filter(node -> pair.any(Calls::getFromUnknown)
                                    && node.requests().getFailed() > 0)
                            .forEach(node -> failingHosts.add(node.node()));
                }
            }
        }
        Set<String> abandoned = abandoned(all);
        for (String callee : abandoned) {
            Stream.of(ServiceRule.ERRORS, ServiceRule.LATENCY)
                    .forEach(rule -> found.put(id(rule, callee), new Assessment.Abandoned()));
        }
        for (CallPair pair : all) {
            if (abandoned.contains(pair.callee()) && hasMoved(pair, all)) {
                found.merge(id(ServiceRule.ABSENT, pair.caller()), new Assessment.Healthy(0), CallSymptoms::worse);
                continue;
            }
            String id = id(ServiceRule.ABSENT, pair.caller());
            // A stop that began after a repair is not the one for which the alert fires.
            boolean before = wasTroubled.test(id)
                    || (fires.test(id) && pair.any(calls -> calls.getStoppedMillis() > FiringAbsences.DOUBT_MILLIS));
            // Calls that fail explain those that stop, and a caller's own requests say more than either.
            boolean explained = !before
                    && pair.any(calls -> calls.getStoppedMillis() > 0)
                    && (troubled.contains(pair.caller())
                            || troubled.contains(pair.callee())
                            || pair.nodes().stream().allMatch(node -> failingHosts.contains(node.node()))
                            || symptoms.isMeasured(pair));
            if (!explained && !pair.any(Calls::getFromOutside)) {
                found.merge(id, StoppedCalls.assess(pair, all, before, unixMillis), CallSymptoms::worse);
            }
        }
        Predicate<String> explained = name -> Stream.of(ServiceRule.values())
                .anyMatch(rule -> found.get(id(rule, name)) instanceof Assessment.Troubled);
        backlogs.assess(all, explained, unixMillis)
                .forEach((name, backlog) -> found.merge(id(ServiceRule.LATENCY, name), backlog, CallSymptoms::worse));
        return found;
    }

    /** The servers that nobody has tried for a whole window, although each of their steady callers has been served elsewhere. */
    private static Set<String> abandoned(List<CallPair> all) {
        Set<String> working =
                all.stream().filter(CallPair::isServed).map(CallPair::caller).collect(Collectors.toSet());
        Set<String> abandoned = new HashSet<>();
        all.stream().collect(Collectors.groupingBy(CallPair::callee)).forEach((callee, pairs) -> {
            List<CallPair> steady = pairs.stream()
                    .filter(pair -> pair.usualPerSecond() >= CallLimits.STEADY_PER_SECOND)
                    .toList();
            if (!steady.isEmpty()
                    && pairs.stream()
                            .allMatch(
                                    pair -> pair.sum(calls -> calls.getCounts().getCount()) == 0)
                    && steady.stream()
                            .allMatch(pair -> !pair.any(Calls::getFromOutside) && working.contains(pair.caller()))) {
                abandoned.add(callee);
            }
        });
        return abandoned;
    }

    /** Whether the caller has begun to make about as many calls to another server since these stopped. */
    private static boolean hasMoved(CallPair stopped, List<CallPair> all) {
        double sinceMillis = stopped.most(Calls::getStoppedMillis).getStoppedMillis() + CallLimits.RESTART_MILLIS;
        return all.stream()
                .anyMatch(other -> other.caller().equals(stopped.caller())
                        && other.isServed()
                        && !other.any(calls -> calls.getRunningMillis() > sinceMillis)
                        && other.recentPerSecond() >= stopped.usualPerSecond() / 2);
    }

    private static String id(ServiceRule rule, String name) {
        return Symptom.id(rule.ruleName, ServiceId.of(name).key());
    }
}
