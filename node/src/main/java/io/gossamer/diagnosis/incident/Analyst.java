package io.gossamer.diagnosis.incident;

import io.gossamer.proto.AlertRecord;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs analyses. Its methods never block. */
public interface Analyst {
    /**
     * The alerts to analyse. Each has the pending time of its present episode.
     *
     * @param symptoms those of services, and the signs
     * @param programs those about a program that has failed, perhaps only because something that it calls has
     * @param components those about a host or a workload, which may change an explanation
     */
    record Request(List<AlertRecord> symptoms, List<AlertRecord> programs, List<AlertRecord> components) {
        public static final Request NONE = new Request(List.of(), List.of(), List.of());

        public boolean isEmpty() {
            return symptoms.isEmpty() && programs.isEmpty();
        }

        /** The episodes that should not wait for the next regular analysis. */
        public Set<String> urgent() {
            return all().filter(alert -> SymptomAlerts.isFiring(alert) || !SymptomAlerts.isSymptom(alert))
                    .map(SymptomAlerts::episodeId)
                    .collect(Collectors.toSet());
        }

        Stream<AlertRecord> all() {
            return Stream.of(symptoms, programs, components).flatMap(List::stream);
        }
    }

    /** Starts an analysis if one is due, or ends analysing if the request is empty. */
    void watch(Request request);

    /** The latest result, or {@link Findings#NONE} if it is stale. */
    Findings findings();
}
