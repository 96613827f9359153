package io.gossamer.lab.replay;

import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** A recording in memory, or a variation of one. Its frames are in order of time. */
public record RecordedRun(Truth truth, List<Recording.Frame> frames, Pauses pauses) {
    public RecordedRun {
        frames = frames.stream()
                .sorted(Comparator.comparingLong(Recording.Frame::atMs))
                .toList();
    }

    public static RecordedRun read(Recording recording) throws IOException {
        Truth truth = recording.truth();
        List<Recording.Frame> frames = new ArrayList<>();
        recording.read(frames::add);
        if (frames.isEmpty()) {
            throw new IOException(recording.directory() + " holds no telemetry");
        }
        return new RecordedRun(truth, frames, Pauses.NONE);
    }

    /** The warm-up and the first complete scenarios. */
    public RecordedRun first(int scenarios) {
        List<Truth.Scenario> kept = truth.scenarios().stream()
                .filter(Truth.Scenario::isComplete)
                .limit(scenarios)
                .toList();
        if (kept.isEmpty()) {
            throw new IllegalArgumentException(
                    "the recording of " + truth.application() + " holds no complete scenario");
        }
        long endMs = kept.stream().mapToLong(Truth.Scenario::endMs).max().orElseThrow();
        return with(
                truth.hosts(),
                kept,
                frames.stream().filter(frame -> frame.atMs() < endMs).toList());
    }

    public RecordedRun with(Map<String, String> hosts, List<Truth.Scenario> scenarios, List<Recording.Frame> changed) {
        return new RecordedRun(new Truth(truth.application(), hosts, truth.startMs(), scenarios), changed, pauses);
    }
}
