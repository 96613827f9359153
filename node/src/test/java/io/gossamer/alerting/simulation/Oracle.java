package io.gossamer.alerting.simulation;

import io.gossamer.alerting.simulation.Inbox.Entry;
import io.gossamer.alerting.simulation.Scenario.Analysis;
import io.gossamer.alerting.simulation.Scenario.Fault;
import io.gossamer.alerting.simulation.Scenario.Kind;
import io.gossamer.alerting.simulation.Scenario.Stack;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges what the receivers got. It knows only the injected faults and the user's settings. */
final class Oracle {
    /** Detection, the deadline of all holds, and a group's interval. */
    static final int DEADLINE_SECONDS = 40 + 120 + 40;
    /** Detection, the wait for a cause, and a group's interval. This holds while nothing else happens to the same sites. */
    static final int USUAL_SECONDS = 30 + 40 + 40;
    /** The longest back-off. */
    private static final int RETRY_SECONDS = 62;
    /** Counts cannot tell outages apart that begin within this time of each other. */
    private static final int TOGETHER_SECONDS = 60;
    /** A window, the time for which an alert goes on firing, and a group's interval. */
    private static final int RESOLUTION_SECONDS = 90 + 60 + 40;

    /** An episode ends after 15 s, which the counts show a step or two later. */
    private static final int GAP_SECONDS = 24;

    /** The figures of a page settle within this time of the first failure. */
    private static final int SETTLED_SECONDS = 70;

    /** With the time to the next evaluation, a later report of a full disk comes over 45 s after its fault. */
    private static final int LATE_DISK_SECONDS = 40;

    /** The counts reach the leader every 10 s, and a group waits for 5 s. */
    private static final int NOTICED_SECONDS = 22;

    /**
     * Something that its receivers must hear of.
     *
     * @param names a message must contain one of them
     * @param labels those of the alert that reports it by itself
     */
    private record Outage(Stack stack, List<String> names, Map<String, String> labels, IntPredicate lasts) {
        boolean isCritical() {
            return labels.get("severity").equals("critical");
        }

        boolean isNamedBy(Entry entry) {
            return entry.isFiring()
                    && (entry.isCritical() || !isCritical())
                    && names.stream().anyMatch(entry.text()::contains);
        }
    }

    private final Scenario scenario;
    private final SimulatedMesh mesh;
    private final List<String> violations = new ArrayList<>();

    private Oracle(Scenario scenario, SimulatedMesh mesh) {
        this.scenario = scenario;
        this.mesh = mesh;
    }

    /** Each begins with the number of the property that it violates. */
    static List<String> violations(Scenario scenario, SimulatedMesh mesh) {
        Oracle oracle = new Oracle(scenario, mesh);
        for (Outage outage : oracle.outages()) {
            oracle.receivers(outage).forEach(receiver -> oracle.checkReached(outage, receiver));
            oracle.checkEscalated(outage);
            oracle.receivers(outage).forEach(receiver -> oracle.checkPagedAnew(outage, receiver));
        }
        for (Inbox inbox : mesh.inboxes) {
            oracle.checkWokenOnce(inbox);
            oracle.checkResolved(inbox);
            oracle.checkNotWokenAfterRepair(inbox);
        }
        mesh.misfiled.stream()
                .findFirst()
                .ifPresent(alert -> oracle.violations.add("7: listed under a resolved incident: " + alert));
        return oracle.violations;
    }

    private List<Outage> outages() {
        List<Outage> outages = new ArrayList<>();
        for (Stack stack : scenario.stacks) {
            for (String site : stack.sites()) {
                // A target's URL is that of the first site.
                List<String> names = site.startsWith("shop") ? List.of(site, stack.name("home")) : List.of(site);
                Map.of("warning", 0.1, "critical", 0.5)
                        .forEach((severity, share) -> outages.add(new Outage(
                                stack,
                                names,
                                Map.of("service", site, "rule", "service_errors", "severity", severity),
                                second -> scenario.failedShare(site, second) > share)));
            }
        }
        for (Fault fault : scenario.faults) {
            Stack stack = fault.stack();
            boolean flood = fault.kind() == Kind.LOG_FLOOD;
            if (flood || fault.kind() == Kind.DATABASE_CRASH || fault.kind() == Kind.DISK_FULL) {
                outages.add(new Outage(
                        stack,
                        // While a crash takes its sites down, a page about those will do.
                        flood
                                ? List.of(stack.name("mailer"))
                                : List.of(stack.name("db"), stack.name("shop"), stack.name("blog"), stack.name("home")),
                        Map.of(
                                "node",
                                stack.name("host"),
                                "rule",
                                flood ? "error_flood" : "program_down",
                                "severity",
                                flood ? "warning" : "critical"),
                        second -> fault.isReported(second) && !isHostLost(stack, second)));
            }
        }
        return outages;
    }

    private boolean isHostLost(Stack stack, int second) {
        return scenario.faults.stream()
                .anyMatch(fault -> fault.kind() == Kind.HOST_LOST
                        && fault.stack().equals(stack)
                        && second >= fault.start()
                        && second < fault.end() + 30);
    }

    private List<String> receivers(Outage outage) {
        return scenario.diversions.stream()
                .filter(each -> each.value().equals(outage.labels().get(each.label())))
                .findFirst()
                .map(each -> each.receiver().equals("nobody") ? List.<String>of() : List.of(each.receiver()))
                .orElse(outage.isCritical() ? List.of("pager", "chat") : List.of("chat"));
    }

    private boolean isOwed(Outage outage, String receiver, int second) {
        return outage.lasts().test(second)
                && !scenario.isRestarting(second)
                && scenario.silences.stream()
                        .noneMatch(silence -> silence.period().has(second)
                                && silence.value().equals(outage.labels().get(silence.label())))
                && !isInhibited(outage, second)
                && scenario.breakdowns.stream()
                        .noneMatch(each -> each.receiver().equals(receiver)
                                && second >= each.period().start()
                                && second < each.period().end() + RETRY_SECONDS);
    }

    /** For as long as an alert about the source's site may be open. */
    private boolean isInhibited(Outage outage, int second) {
        for (Scenario.Inhibition rule : scenario.inhibitions) {
            if (rule.target().name("shop").equals(outage.labels().get("service"))) {
                return faultsOf(rule.source()).stream()
                        .anyMatch(fault -> second >= fault.start() && second < fault.end() + RESOLUTION_SECONDS);
            }
        }
        return false;
    }

    private List<Fault> faultsOf(Stack stack) {
        return scenario.faults.stream()
                .filter(fault -> fault.stack().equals(stack))
                .toList();
    }

    /** Properties 1 and 2. What an outage is owed depends on nothing but itself, so whatever else happens takes nothing away. */
    private void checkReached(Outage outage, String receiver) {
        boolean plain = faultsOf(outage.stack()).size() == 1
                && scenario.analysis != Analysis.WRONG
                && !scenario.sharedProxy
                && scenario.failovers.isEmpty()
                && scenario.restarts.isEmpty();
        int deadline = plain ? USUAL_SECONDS : DEADLINE_SECONDS;
        Inbox inbox = mesh.inbox(receiver);
        Map<String, Entry> open = new HashMap<>();
        int next = 0;
        int untold = 0;
        int owed = 0;
        for (int second = 0; second < scenario.lastRepair(); second++) {
            for (; next < inbox.entries.size() && inbox.entries.get(next).second() <= second; next++) {
                open.put(inbox.entries.get(next).alert().getAlertId(), inbox.entries.get(next));
            }
            owed = isOwed(outage, receiver, second) ? owed + 1 : 0;
            untold = owed > 0 && open.values().stream().noneMatch(outage::isNamedBy) ? untold + 1 : 0;
            if (untold > deadline) {
                violations.add("1: at %d s, %s has had no open alert about %s for %d s"
                        .formatted(second, receiver, outage.labels(), deadline));
                return;
            }
            if (owed == DEADLINE_SECONDS && needsItsOwnPage(outage.stack()) && !hasOwnPage(outage, inbox)) {
                violations.add("2: %s was only sent an update about %s".formatted(receiver, outage.labels()));
            }
        }
    }

    /** An analysis that connects two faults is believed, unless sites fail well after each other. */
    private boolean needsItsOwnPage(Stack stack) {
        List<Fault> own = faultsOf(stack);
        return scenario.analysis == Analysis.RIGHT
                || (scenario.analysis != Analysis.WRONG && !scenario.sharedProxy)
                || (own.size() == 1
                        && own.get(0).kind() != Kind.LOG_FLOOD
                        && scenario.faults.stream()
                                .filter(other -> !other.stack().equals(stack))
                                .allMatch(other -> other.kind() != Kind.LOG_FLOOD
                                        && other.start() + other.failureLag() + TOGETHER_SECONDS
                                                < own.get(0).start()));
    }

    /** Property 5. Whatever is open or acknowledged, trouble that returns or becomes much worse wakes its receivers again. */
    private void checkPagedAnew(Outage outage, String receiver) {
        String site = outage.labels().getOrDefault("service", "");
        if (site.isEmpty() || !outage.isCritical() || !needsItsOwnPage(outage.stack())) {
            return;
        }
        for (Fault fault : faultsOf(outage.stack())) {
            int failing = fault.start() + fault.failureLag();
            int severe = failing + fault.severeAfter();
            boolean fresh = fault.severeAfter() == 0
                    && !continuesReportedFault(fault)
                    && (always(failing - gapSeconds(site, failing), failing, second -> isSeenHealthy(site, second))
                            || followsAnotherReason(fault));
            boolean worse = always(severe - SETTLED_SECONDS, severe, second -> isSeenMild(site, second));
            int since = worse ? severe : earliestStart(fault, failing);
            if (fault.hurts(site)
                    && (fresh || worse)
                    && severe + DEADLINE_SECONDS <= fault.end()
                    && always(severe, severe + DEADLINE_SECONDS, second -> isOwed(outage, receiver, second))
                    && mesh.inbox(receiver).pages().stream()
                            .noneMatch(page -> page.isCritical()
                                    && isAbout(page, outage.stack())
                                    && page.second() >= since
                                    && page.second() <= severe + DEADLINE_SECONDS)) {
                violations.add("5: %s was not woken for %s, which %s at %d s"
                        .formatted(receiver, site, worse ? "became much worse" : "failed anew", severe));
            }
        }
    }

    /** Loss on a link that is already lossy is one fault whose effect pauses, and property 3 allows that no second page. */
    private boolean continuesReportedFault(Fault fault) {
        return fault.kind() == Kind.LOSSY_LINK
                && faultsOf(fault.stack()).stream()
                        .anyMatch(other -> other.kind() == fault.kind()
                                && other.start() < fault.start()
                                && other.isReported(fault.start()));
    }

    /** The end of rare failures takes a whole window to prove. */
    private int gapSeconds(String site, int failing) {
        return IntStream.range(failing - TOGETHER_SECONDS, failing)
                        .mapToDouble(second -> scenario.failedShare(site, second))
                        .anyMatch(share -> share > 0 && share < 0.2)
                ? TOGETHER_SECONDS
                : GAP_SECONDS;
    }

    /** Failures that follow a fault which has not hurt yet look just like its late effect, which property 3 allows no second page. */
    private int earliestStart(Fault fault, int failing) {
        return faultsOf(fault.stack()).stream()
                .filter(other -> other.kind() != Kind.LOG_FLOOD
                        && other.isOn(failing)
                        && other.start() + other.failureLag() >= failing)
                .mapToInt(Fault::start)
                .reduce(fault.start(), Math::min);
    }

    private static boolean always(int from, int to, IntPredicate condition) {
        return IntStream.range(from, to).allMatch(condition);
    }

    private boolean isSeenHealthy(String site, int second) {
        return scenario.failedShare(site, second) == 0 && !scenario.isRestarting(second);
    }

    private boolean isSeenMild(String site, int second) {
        double share = scenario.failedShare(site, second);
        return share > 0 && share < 0.5 && !scenario.isRestarting(second);
    }

    /** However short the gap, a right analysis tells two kinds of fault apart. */
    private boolean followsAnotherReason(Fault fault) {
        List<Fault> others = faultsOf(fault.stack()).stream()
                .filter(other -> !other.equals(fault))
                .toList();
        return scenario.analysis == Analysis.RIGHT
                && others.stream().allMatch(other -> other.end() <= fault.start() && !areAlike(other, fault));
    }

    /** Each pair shows the same finding about the same program. */
    private static boolean areAlike(Fault one, Fault other) {
        return one.kind() == other.kind()
                || Stream.of(Set.of(Kind.DISK_FULL, Kind.DATABASE_FULL), Set.of(Kind.QUEUES_FULL, Kind.DATABASE_HANG))
                        .anyMatch(pair -> pair.containsAll(List.of(one.kind(), other.kind())));
    }

    /** Property 6. */
    private void checkNotWokenAfterRepair(Inbox inbox) {
        for (Stack stack : scenario.stacks) {
            if (isUndisturbed(stack) && scenario.failovers.isEmpty()) {
                int repair = faultsOf(stack).get(0).end();
                inbox.pages().stream()
                        .filter(page -> page.isCritical() && isAbout(page, stack))
                        .filter(page -> page.second() > repair + NOTICED_SECONDS)
                        .forEach(page -> violations.add("6: %s was woken at %d s by what was repaired at %d s"
                                .formatted(inbox.name(), page.second(), repair)));
            }
        }
    }

    private static boolean hasOwnPage(Outage outage, Inbox inbox) {
        return inbox.pages().stream()
                .anyMatch(page -> (page.isCritical() || !outage.isCritical()) && isAbout(page, outage.stack()));
    }

    private static boolean isAbout(Entry entry, Stack stack) {
        return entry.text().contains("-" + stack.id());
    }

    /** Property 1 for an escalation. Only an acknowledgement of something critical stops it. */
    private void checkEscalated(Outage outage) {
        Predicate<Entry> own =
                entry -> entry.isCritical() && (isAbout(entry, outage.stack()) || !needsItsOwnPage(outage.stack()));
        if (!receivers(outage).contains("pager")
                || scenario.acknowledgements.stream()
                        .anyMatch(at -> mesh.inboxes.stream()
                                .flatMap(inbox -> inbox.entries.stream())
                                .anyMatch(entry -> entry.second() <= at + DEADLINE_SECONDS / 5 && own.test(entry)))) {
            return;
        }
        int owed = 0;
        for (int second = 0; second < scenario.lastRepair(); second++) {
            owed = isOwed(outage, "pager", second) ? owed + 1 : 0;
            if (owed > DEADLINE_SECONDS + SimulatedMesh.ESCALATION_SECONDS && !hasJustBeenPagedAnew(own, second)) {
                int now = second;
                if (mesh.inbox("lead").entries.stream().noneMatch(entry -> entry.second() <= now && own.test(entry))) {
                    violations.add("1: %s was not escalated by %d s".formatted(outage.labels(), second));
                }
                return;
            }
        }
    }

    /** A page that follows the end of another gives its receiver the full time again. */
    private boolean hasJustBeenPagedAnew(Predicate<Entry> own, int second) {
        List<Entry> told = mesh.inbox("pager").entries.stream().filter(own).toList();
        return told.stream()
                .filter(page -> page.wakes()
                        && page.second() <= second
                        && second - page.second() <= SimulatedMesh.ESCALATION_SECONDS + 10)
                .anyMatch(page -> told.stream().anyMatch(end -> !end.isFiring() && end.second() < page.second()));
    }

    private boolean isUndisturbed(Stack stack) {
        return scenario.analysis == Analysis.RIGHT
                && faultsOf(stack).size() == 1
                && scenario.restarts.isEmpty()
                && scenario.breakdowns.isEmpty()
                && scenario.silences.isEmpty()
                && scenario.inhibitions.stream().noneMatch(rule -> rule.target().equals(stack));
    }

    /**
     * Property 3. A warning that becomes critical is the same alert, and an outage that becomes much worse is a second one. Where a
     * user's route keeps the incident from a receiver, a rise arrives as another alert, and wakes nobody whom the rise would not have woken.
     */
    private void checkWokenOnce(Inbox inbox) {
        for (Stack stack : scenario.stacks) {
            Set<String> alerts = new TreeSet<>();
            inbox.pages().stream()
                    .filter(page -> isAbout(page, stack))
                    .forEach(page -> alerts.add(page.alert().getAlertId()));
            List<Boolean> critical = inbox.pages().stream()
                    .filter(page -> isAbout(page, stack))
                    .map(Entry::isCritical)
                    .toList();
            boolean rose = !scenario.diversions.isEmpty() && critical.equals(List.of(false, true));
            boolean worsens = worsens(stack)
                    && (critical.indexOf(true) == 0
                            || critical.stream().filter(each -> each).count() == 2);
            // A disk that is reported this late looks just like one that fills during the outage, which has its own
            // page.
            boolean lateDisk = faultsOf(stack).stream()
                    .anyMatch(fault -> fault.kind() == Kind.DISK_FULL && fault.alertLag() > LATE_DISK_SECONDS);
            if (alerts.size() > 1 + (worsens ? 1 : 0) + (lateDisk ? 1 : 0) && !rose && isUndisturbed(stack)) {
                violations.add("3: %s was woken by %d alerts for one fault of %s"
                        .formatted(inbox.name(), alerts.size(), stack.id()));
            }
        }
    }

    private boolean worsens(Stack stack) {
        return faultsOf(stack).stream().anyMatch(fault -> fault.severeAfter() > 0 && fault.severeAfter() < Fault.NEVER);
    }

    private boolean isFollowedByPage(Entry end, Stack stack) {
        return mesh.inboxes.stream()
                .flatMap(inbox -> inbox.pages().stream())
                .anyMatch(page ->
                        isAbout(page, stack) && page.isCritical() && Math.abs(page.second() - end.second()) <= 40);
    }

    /** Property 4. A page that a new one replaces ends as "not recovered". */
    private void checkResolved(Inbox inbox) {
        if (inbox.hasOpenAlerts()) {
            violations.add("4: %s never heard that %s ended".formatted(inbox.name(), inbox.openIds()));
        }
        for (Entry end : inbox.entries) {
            List<Stack> named = scenario.stacks.stream()
                    .filter(stack -> isAbout(end, stack))
                    .toList();
            if (end.isFiring() || named.size() != 1 || !isUndisturbed(named.get(0))) {
                continue;
            }
            if (end.alert().getLapsed() && worsens(named.get(0)) && isFollowedByPage(end, named.get(0))) {
                continue;
            }
            int repair = faultsOf(named.get(0)).get(0).end();
            if (end.second() < repair || end.second() > repair + RESOLUTION_SECONDS) {
                violations.add("4: %s heard at %d s that %.4s ended, which was repaired at %d s"
                        .formatted(inbox.name(), end.second(), end.alert().getAlertId(), repair));
            }
        }
    }
}
