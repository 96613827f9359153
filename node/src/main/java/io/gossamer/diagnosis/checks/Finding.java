package io.gossamer.diagnosis.checks;

import io.gossamer.proto.Change;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.proto.MeshSnapshot.Disk;
import io.gossamer.proto.MeshSnapshot.Link;
import io.gossamer.proto.MeshSnapshot.State;
import java.util.OptionalDouble;

/** One measured difference from the usual. */
public sealed interface Finding {
    /** Orders findings of one kind. The higher, the more it tells. */
    double weight();

    /** A finding about the calls between two components. */
    sealed interface OfCall extends Finding {
        Call call();
    }

    record Down(State state, double weight) implements Finding {}

    record Shortage(HostFinding shortage, double weight) implements Finding {}

    record FullDisk(Disk disk, double weight) implements Finding {}

    record Changed(Change change, double weight) implements Finding {}

    /** How a call went wrong. */
    enum Outcome {
        FAILED,
        REJECTED,
        ABANDONED
    }

    /** @param usualShare empty if it is unknown */
    record Failing(Call call, Outcome outcome, long count, OptionalDouble usualShare, double weight)
            implements OfCall {}

    /** Which figure shows that calls are slow. */
    enum Measure {
        MEDIAN,
        P95,
        /** The seconds that the caller waited, per second. */
        WAITED
    }

    record Slow(Call call, Measure measure, double seconds, double usualSeconds, double weight) implements OfCall {}

    record Silent(Call call, double weight) implements OfCall {}

    record Busier(Call call, double weight) implements OfCall {}

    /** @param usualRecords in as long a time; empty if that is unknown */
    record Logged(LogPattern pattern, OptionalDouble usualRecords, double weight) implements Finding {}

    record BadLink(Link link, double weight) implements Finding {}

    record Backlog(Component broker, long in, long out, double weight) implements Finding {}
}
