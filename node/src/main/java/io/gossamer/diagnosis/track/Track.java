package io.gossamer.diagnosis.track;

import io.gossamer.diagnosis.track.Incident.Answer;
import io.gossamer.notify.Digest;
import io.gossamer.proto.Episode;
import io.gossamer.proto.TrackedIncident;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Takes the outages of one evaluation, each with its last episode, and gives the next episodes. It remembers nothing else, so a new
 * leader goes on where the old one stopped.
 *
 * <ol>
 *   <li>An episode ends when its victim is measured healthy. Later trouble is a new one, even if its alert never closed.
 *   <li>Outages that begin before the first page merge if they share a victim, a culprit or an abnormal call.
 *   <li>A later one joins only if its own diagnosis is that of the incident.
 *   <li>An episode that becomes much worse, or goes on for another reason, gets a new incident.
 *   <li>Trouble that is over when its page is due is a brief incident.
 *   <li>Time without a measurement ends nothing.
 *   <li>A diagnosis is replaced only by a better one.
 * </ol>
 */
public final class Track {
    /**
     * @param episodes by the id of each outage
     * @param waiting the ids of those that may still join or open an incident
     * @param ongoing the keys of the incidents that have not recovered
     */
    public record Result(Map<String, Episode> episodes, Set<String> waiting, Set<String> ongoing) {}

    private static final Comparator<Member> FOUNDERS_FIRST = Comparator.comparing(Member::isHealthy)
            .thenComparing(member -> member.diagnosis().isEmpty())
            .thenComparing(member -> member.outage.role())
            .thenComparingInt(member -> -member.outage.severity())
            .thenComparingLong(member -> member.episode.getOnsetNanos())
            .thenComparing(member -> member.outage.id());

    private final long nowNanos;
    private final List<Member> all;

    /** The newest first. */
    private final List<Incident> incidents = new ArrayList<>();

    private final Set<String> waiting = new HashSet<>();

    private Track(List<Outage> outages, long nowNanos, long nowUnixMillis) {
        this.nowNanos = nowNanos;
        all = outages.stream()
                .map(outage -> new Member(outage, nowNanos, nowUnixMillis))
                .sorted(FOUNDERS_FIRST)
                .toList();
    }

    public static Result step(List<Outage> outages, long nowNanos, long nowUnixMillis) {
        Track track = new Track(outages, nowNanos, nowUnixMillis);
        track.restore();
        for (Incident incident : List.copyOf(track.incidents)) {
            incident.review();
            if (incident.hasWorsened()) {
                track.replace(incident);
            }
        }
        track.place();
        return track.result();
    }

    private void restore() {
        Map<String, Incident> byKey = new LinkedHashMap<>();
        // A commit in several parts may have reached only some members.
        all.stream()
                .filter(member -> member.episode.hasIncident())
                .sorted(Comparator.comparingLong(
                        member -> -member.episode.getIncident().getDiagnosedNanos()))
                .forEach(member -> byKey.computeIfAbsent(
                                member.episode.getIncident().getKey(),
                                first -> new Incident(member.episode.getIncident().toBuilder(), nowNanos))
                        .members
                        .add(member));
        incidents.addAll(byKey.values());
        incidents.sort(Comparator.comparingLong(incident -> -incident.state.getOpenedNanos()));
    }

    /** An update wakes nobody, so the victims move to a new incident with the same cause. */
    private void replace(Incident old) {
        List<Member> victims = old.members.stream()
                .filter(member -> !member.isHealthy() && !member.episode.getCulprit())
                .sorted(FOUNDERS_FIRST)
                .toList();
        victims.forEach(old::remove);
        Incident next = open(victims.get(0));
        next.replacing = true;
        if (old.state.hasCause()) {
            next.state.setCause(old.state.getCause());
        }
        victims.stream().skip(1).forEach(next::add);
    }

    private void place() {
        List<Member> free = new ArrayList<>(all);
        free.removeIf(member -> member.episode.hasIncident());
        List<Member> pending =
                free.stream().filter(member -> !member.episode.hasDueNanos()).toList();
        free.removeAll(pending);
        // Each outage that is placed may bring in others.
        boolean placed = true;
        while (placed) {
            placed = free.removeIf(this::join) || openFirst(free);
        }
        free.stream()
                .filter(member -> !member.hasWaited() || member.outage.isCounted() || mustWait(member))
                .forEach(this::await);
        // The analysis may have moved on by the time that a slow alert fires.
        pending.stream()
                .filter(member ->
                        member.episode.getExpected() || member.diagnosis().isEmpty() || !join(member))
                .forEach(this::await);
        incidents.forEach(Incident::rediagnose);
    }

    private void await(Member member) {
        if (member.outage.role() != Outage.Role.COMPONENT
                || member.outage.timing().waitNanos() > 0) {
            waiting.add(member.outage.id());
        }
    }

    private boolean join(Member member) {
        for (Incident incident : incidents) {
            if (incident.admit(member) == Answer.JOIN) {
                incident.add(member);
                return true;
            }
        }
        return false;
    }

    private boolean mustWait(Member member) {
        return incidents.stream().anyMatch(incident -> incident.admit(member) == Answer.WAIT);
    }

    private boolean openFirst(List<Member> free) {
        for (Member member : free) {
            // A flood of errors is often noticed before the outage that causes it, or after its repair.
            boolean waited = member.hasWaited();
            boolean ready = member.isHealthy()
                    ? member.isOver() && member.outage.isCounted() && !member.isAftermath()
                    : member.diagnosis().isPresent()
                            ? waited || member.outage.role() != Outage.Role.ECHO
                            : waited && member.outage.isCounted();
            if (ready && !mustWait(member)) {
                free.remove(member);
                (member.continuesFormer() ? resume(member) : open(member)).rediagnose();
                return true;
            }
        }
        return false;
    }

    private Incident resume(Member flapping) {
        TrackedIncident former = flapping.episode.getFormer();
        Incident incident = incidents.stream()
                .filter(each -> each.state.getKey().equals(former.getKey()))
                .findFirst()
                .orElseGet(() -> new Incident(former.toBuilder(), nowNanos));
        incident.add(flapping);
        incidents.remove(incident);
        incidents.add(0, incident);
        return incident;
    }

    /** The key depends only on replicated state, so a step that is repeated because its commit is slow opens no second incident. */
    private Incident open(Member founder) {
        Episode.Builder episode = founder.episode;
        Incident incident = new Incident(
                TrackedIncident.newBuilder()
                        .setKey("cause:"
                                + Digest.of(
                                        founder.outage.id() + " " + episode.getAfterNanos() + " " + episode.getLeft()))
                        .setOnsetNanos(episode.getOnsetNanos())
                        .setOpenedNanos(nowNanos)
                        .setVictim(founder.outage.victim())
                        .setBrief(founder.isHealthy())
                        .setFlapping(founder.mayFlap())
                        .setRecurring(episode.getEarlierBriefNanosCount() >= TrackLimits.RECURRING_EPISODES),
                nowNanos);
        incident.add(founder);
        incidents.add(0, incident);
        return incident;
    }

    private Result result() {
        for (Incident incident : incidents) {
            TrackedIncident state = incident.state.build();
            incident.members.forEach(member -> member.episode.setIncident(state));
        }
        Map<String, Episode> episodes = new HashMap<>();
        all.forEach(member -> episodes.put(member.outage.id(), member.episode.build()));
        return new Result(
                episodes,
                waiting,
                incidents.stream()
                        .filter(Incident::goesOn)
                        .map(incident -> incident.state.getKey())
                        .collect(Collectors.toSet()));
    }
}
