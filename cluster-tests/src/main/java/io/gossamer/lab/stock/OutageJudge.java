package io.gossamer.lab.stock;

import io.gossamer.detect.Rules;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.text.Severities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Compares notifications with a scenario's right answer. Pure, so it judges replays and live runs alike. */
public final class OutageJudge {
    /** The name of the guilty party, or the trigger, when it is more requests and not a component. */
    public static final String LOAD = "load";

    private static final Pattern LOAD_WORDS =
            Pattern.compile("(?i)\\b(load(?! average| balancer)|overload\\w*|traffic|flood\\w*|request rate)\\b");

    /** Where a summary turns from the cause to its victims. */
    private static final Pattern VICTIMS = Pattern.compile("(?i)\\b(affect|impact)\\w*");

    /** For these kinds of cause, the {@code service} is the worst-hit victim. */
    private static final Set<String> KINDS_WITH_VICTIM = Set.of("dependency", "host", "network", "program", LOAD);

    /** A service alert looks back over a minute, and then goes on firing for another. Quiet services take longer to prove their recovery. */
    public static final long RESOLUTION_MS_MAX = 240_000;

    /** The truth has the time at which a repair was complete. A host answers again while its programs are still starting. */
    private static final long REPAIR_MS_MAX = 30_000;

    /**
     * What one notification says.
     *
     * @param confidence empty if the alert carries no cause
     */
    public record Answer(Notification notification, boolean namesGuilty, boolean namesTrigger, String confidence) {}

    /**
     * The outcome of one scenario.
     *
     * @param first the first page
     * @param last the last firing notification of the first page's alert
     */
    public record Verdict(
            Truth.Scenario scenario, List<Notification> pages, Optional<Answer> first, Optional<Answer> last) {
        /** No page for a harmless event; for a fault exactly one, which names the guilty component. */
        public boolean isRightAtFirst() {
            return isRight(first);
        }

        /** The same, going by the page's last update. */
        public boolean isRightAtLast() {
            return isRight(last);
        }

        private boolean isRight(Optional<Answer> answer) {
            return scenario.outage() == Truth.Outage.NONE
                    ? pages.isEmpty()
                    : pages.size() == 1 && answer.filter(Answer::namesGuilty).isPresent();
        }

        public Optional<Double> secondsToPage() {
            return first.map(answer -> (answer.notification().atMs() - scenario.onMs()) / 1000.0);
        }
    }

    private OutageJudge() {}

    /**
     * Judges one scenario.
     *
     * @param notifications of the whole run, in order, so that an update of an earlier alert is not taken for a page
     */
    public static Verdict judge(Truth.Scenario scenario, List<Notification> notifications) {
        List<Notification> pages = pages(notifications).stream()
                .filter(page -> Site.owns(scenario, page))
                .toList();
        Optional<Notification> first = pages.stream().findFirst();
        Optional<Notification> last = first.flatMap(page -> notifications.stream()
                .filter(each -> each.isFiring()
                        && scenario.covers(each.atMs())
                        && each.alert().getId().equals(page.alert().getId()))
                .reduce((earlier, later) -> later));
        return new Verdict(
                scenario, pages, first.map(each -> answer(scenario, each)), last.map(each -> answer(scenario, each)));
    }

    /**
     * The pages of a scenario that were resolved before its repair, or not in time after it.
     *
     * @param lastMs when the recording ends; a resolution that is due later is not missed
     */
    public static List<Notification> wronglyResolved(
            Truth.Scenario scenario, List<Notification> notifications, long lastMs) {
        long dueMs = scenario.offMs() + RESOLUTION_MS_MAX;
        return judge(scenario, notifications).pages().stream()
                .filter(page -> scenario.isComplete())
                .filter(page -> notifications.stream()
                        .filter(each -> !each.isFiring()
                                && each.alert().getId().equals(page.alert().getId()))
                        .findFirst()
                        .map(end -> end.atMs() < scenario.offMs() - REPAIR_MS_MAX || end.atMs() > dueMs)
                        .orElse(lastMs > dueMs))
                .toList();
    }

    /** The pages outside every scenario, such as during the warm-up. */
    public static List<Notification> strayPages(Truth truth, List<Notification> notifications) {
        return pages(notifications).stream()
                .filter(page -> truth.scenarios().stream().noneMatch(scenario -> Site.owns(scenario, page)))
                .toList();
    }

    /** A page is an alert's first firing notification, also after it resolved, or one that raises its severity. */
    public static List<Notification> pages(List<Notification> notifications) {
        Map<String, Integer> highest = new HashMap<>();
        List<Notification> pages = new ArrayList<>();
        for (Notification each : notifications) {
            String id = each.alert().getId();
            int severity = Severities.rank(each.alert().getSeverity());
            if (!each.isFiring()) {
                highest.remove(id);
            } else if (severity > highest.getOrDefault(id, Integer.MIN_VALUE)) {
                highest.put(id, severity);
                pages.add(each);
            }
        }
        return pages;
    }

    private static Answer answer(Truth.Scenario scenario, Notification notification) {
        AlertRecord alert = notification.alert();
        CauseSuspect cause = alert.getCause();
        String blamed = blamed(alert);
        String aboutCause = String.join(" ", blamed, kind(alert), lead(alert.getSummary()), lead(cause.getSummary()));
        String everything = String.join(
                " ",
                kind(alert),
                alert.getSubject(),
                alert.getSummary(),
                cause.getSubject(),
                cause.getSummary(),
                String.join(" ", cause.getAttributesMap().values()));
        long hostsNamed = scenario.alike().stream()
                .filter(host -> mentions(aboutCause, host))
                .count();
        return new Answer(
                notification,
                !isSymptom(alert)
                        && (hostsNamed == 0 || hostsNamed == scenario.alike().size())
                        && scenario.never().stream().noneMatch(word -> mentions(everything, word))
                        && scenario.guilty().stream()
                                .anyMatch(name -> mentions(name.equals(LOAD) ? aboutCause : blamed, name))
                        && scenario.guilty().stream().anyMatch(name -> mentions(notification.causeLine(), name)),
                scenario.trigger().stream().anyMatch(word -> mentions(kind(alert) + " " + notification.text(), word)),
                cause.getConfidence());
    }

    /** Such an alert says that a service suffers, and nothing about why. */
    private static boolean isSymptom(AlertRecord alert) {
        return alert.getRule().startsWith("service_") && !alert.hasCause();
    }

    private static String kind(AlertRecord alert) {
        return alert.hasCause() ? alert.getCause().getKind() : alert.getLabelsOrDefault("cause_kind", "");
    }

    /** The words in which an alert names its cause, without those that name victims. */
    private static String blamed(AlertRecord alert) {
        boolean serviceIsVictim = KINDS_WITH_VICTIM.contains(kind(alert));
        if (alert.hasCause()) {
            CauseSuspect cause = alert.getCause();
            if (!serviceIsVictim) {
                return cause.getService() + " " + cause.getSubject();
            }
            return cause.getSubject().replaceFirst("^" + Pattern.quote(cause.getService()) + "(:| →) ", "") + " "
                    + cause.getDependency();
        }
        if (!serviceIsVictim) {
            return alert.getSubject() + (alert.getRule().equals(Rules.CERTIFICATE_EXPIRING) ? " certificate" : "");
        }
        String text = alert.getSubject() + " " + lead(alert.getSummary());
        String victim = alert.getLabelsOrDefault("service", "");
        return victim.isEmpty() ? text : word(victim).matcher(text).replaceAll("");
    }

    /** A summary up to its victims, without quoted error messages. */
    private static String lead(String summary) {
        return VICTIMS.split(summary.replaceAll("\"[^\"]*\"", ""), 2)[0];
    }

    /** Whether the text has the name as a whole word, in any case. */
    public static boolean mentions(String text, String name) {
        return (name.equals(LOAD) ? LOAD_WORDS : word(name)).matcher(text).find();
    }

    private static Pattern word(String name) {
        return Pattern.compile("(?i)(?<![a-z0-9])" + Pattern.quote(name) + "(?![a-z0-9])");
    }
}
