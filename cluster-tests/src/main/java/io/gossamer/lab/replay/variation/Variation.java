package io.gossamer.lab.replay.variation;

import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.EvidenceFrame;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ways to vary a recording, which {@code docs/lab.md} describes. */
public enum Variation {
    RECORDED,
    RENAMED,
    REPLICA,
    QUIET,
    GRADUAL,
    NOISY,
    NO_DAEMON,
    NO_SOCKETS,
    NO_LOGS,
    NO_CHANGES,
    NO_TARGETS,
    NO_CALLS;

    public static Variation parse(String word) {
        return Stream.of(values())
                .filter(each -> each.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no variation is named '" + word + "'; choose from "
                        + Stream.of(values()).map(Variation::word).collect(Collectors.joining(", "))));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean keepsEvidence() {
        return compareTo(NO_DAEMON) < 0;
    }

    /**
     * The trials that have a scenario to score. The same seed gives the same trials.
     *
     * @param library the directory of the checkout's recordings, from which noise is taken
     */
    public List<Trial> apply(RecordedRun recorded, Path library, long seed) throws IOException {
        RecordedRun complete = recorded.first(Integer.MAX_VALUE);
        Truth truth = complete.truth();
        RecordedRun run = complete.with(
                truth.hosts(),
                truth.scenarios(),
                complete.frames().stream()
                        .filter(frame -> frame.type() != Recording.Type.WEBHOOK)
                        .toList());
        Random random =
                new Random(new SplittableRandom(seed + truth.application().hashCode()).nextLong());
        Recording other =
                new Recording(library.resolve(truth.application().equals("wordpress") ? "redmine" : "wordpress"));
        List<Trial> trials = switch (this) {
            case RECORDED -> List.of(Trial.of(complete));
            case RENAMED -> List.of(Renaming.of(run, random));
            case REPLICA -> List.of(AddedReplica.of(run, random));
            case QUIET -> List.of(Retiming.quiet(run));
            case GRADUAL -> List.of(Retiming.gradual(run, random));
            case NOISY -> List.of(Distractions.of(run, RecordedRun.read(other), random));
            case NO_DAEMON -> MissingEvidence.daemon(run);
            case NO_SOCKETS -> MissingEvidence.frames(run, EvidenceFrame::hasSockets);
            case NO_LOGS -> MissingEvidence.logs(run);
            case NO_CHANGES -> MissingEvidence.frames(run, EvidenceFrame::hasChange);
            case NO_CALLS -> MissingEvidence.frames(run, EvidenceFrame::hasCalls);
            case NO_TARGETS -> MissingEvidence.targets(run);
        };
        return trials.stream().filter(trial -> !trial.scored().isEmpty()).toList();
    }
}
