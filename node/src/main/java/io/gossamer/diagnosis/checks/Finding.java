package io.gossamer.diagnosis.checks;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.CallPairStats;
import io.gossamer.proto.Change;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.MeshSnapshot.Call;
import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.proto.MeshSnapshot.Disk;
import io.gossamer.proto.MeshSnapshot.Link;
import io.gossamer.proto.MeshSnapshot.State;
import io.gossamer.text.ErrorMeaning;
import java.util.Optional;
import java.util.OptionalDouble;

/** One measured difference from the usual. */
public sealed interface Finding {
    /** Orders findings of one kind. The higher, the more it tells. */
    double weight();

    /** Whose it is. That of a call is its caller's. */
    Component subject();

    /** The component that the subject called, or that its message names. */
    default Optional<Component> callee() {
        return Optional.empty();
    }

    /** When it began, in Unix milliseconds; 0 if that is unknown. */
    default long sinceMillis() {
        return 0;
    }

    /** A host has its own name. */
    static Component host(String node) {
        return Component.newBuilder().setName(node).setNode(node).build();
    }

    /** A finding about the calls between two components. */
    sealed interface OfCall extends Finding {
        Call call();

        @Override
        default Component subject() {
            return call().hasCaller() ? call().getCaller() : call().getCallee();
        }

        @Override
        default Optional<Component> callee() {
            return Optional.of(call().getCallee()).filter(any -> call().hasCaller());
        }
    }

    /** @param statement what a platform or an alert says of it; empty if only the state is known */
    record Down(State state, String statement, double weight) implements Finding {
        @Override
        public Component subject() {
            return state.getComponent();
        }

        @Override
        public long sinceMillis() {
            return state.getSinceMillis();
        }

        /** Whether it runs, and has only left a port, an address or a node. */
        public boolean isOfAddress() {
            return state.getState().matches("closed|moved|left");
        }
    }

    /** @param statement what a platform, an alert or a host's samples say of it */
    record Shortage(Component subject, String statement, long sinceMillis, double weight) implements Finding {}

    record FullDisk(Disk disk, double weight) implements Finding {
        @Override
        public Component subject() {
            return host(disk.getNode());
        }
    }

    /** A change of the kind {@code restart} without a summary is the start of a process. */
    record Changed(Component subject, Change change, double weight) implements Finding {
        @Override
        public long sinceMillis() {
            return Timestamps.toMillis(change.getAt());
        }

        public boolean isStart() {
            return change.getKind().equals("restart");
        }
    }

    /** How a call went wrong. */
    enum Outcome {
        FAILED,
        REJECTED,
        ABANDONED
    }

    /** @param usualShare empty if it is unknown */
    record Failing(Call call, Outcome outcome, long count, OptionalDouble usualShare, double weight) implements OfCall {
        public Topic topic() {
            CallPairStats.Error error = call.getNow().getCommonestError();
            return outcome == Outcome.ABANDONED
                    ? Topic.TIMEOUT
                    : switch (error.getOutcome()) {
                        case "refused", "unreachable" -> Topic.REFUSED;
                        case "handshake" -> Topic.CERTIFICATE;
                        case "dropped" -> Topic.ERROR;
                        default -> error.getText().isEmpty() ? Topic.STATUS : Topic.ofReply(error.getText());
                    };
        }
    }

    /**
     * What the alerts about calls have seen of a pair. Their baselines outlive a restart, and they know when its trouble began.
     *
     * @param statement completes "SERVER …"
     */
    record Judged(Component subject, Component server, Topic topic, String statement, long sinceMillis, double weight)
            implements Finding {
        @Override
        public Optional<Component> callee() {
            return Optional.of(server);
        }
    }

    /** Which figure shows that calls are slow. */
    enum Measure {
        MEDIAN,
        P95,
        /** The seconds that the caller waited, per second. */
        WAITED
    }

    record Slow(Call call, Measure measure, double seconds, double usualSeconds, double weight) implements OfCall {
        /** Whether the further time is enough for a user to notice. */
        public boolean holdsUp() {
            return weight >= CheckLimits.HOLD_UP_SECONDS;
        }
    }

    record Silent(Call call, double weight) implements OfCall {}

    record Busier(Call call, double weight) implements OfCall {}

    /** What a message or a reply says. */
    enum Topic {
        UNKNOWN,
        /** It is harmless, or matters only if it comes with the failures. */
        WARNING,
        ERROR,
        /** A call went wrong, for no stated reason. */
        CALL,
        REFUSED,
        UNRESOLVED,
        CERTIFICATE,
        TIMEOUT,
        LIMIT,
        /** All workers or pooled connections are in use. */
        SATURATED,
        /** A status that gives no reason. */
        STATUS,
        /** Steady calls have stopped. */
        SILENT;

        static Topic ofReply(String text) {
            return ErrorMeaning.isAny(text, ErrorMeaning.MEMORY, ErrorMeaning.LIMIT) ? LIMIT : ERROR;
        }
    }

    /**
     * @param usualRecords in as long a time; empty if that is unknown
     * @param lasting whether it recurs at its own pace until now
     */
    record Logged(
            Component subject,
            LogPattern pattern,
            OptionalDouble usualRecords,
            Topic topic,
            Optional<Component> callee,
            boolean lasting,
            double weight)
            implements Finding {
        @Override
        public long sinceMillis() {
            return Timestamps.toMillis(pattern.getFirst());
        }
    }

    /** A probe of a target fails with this error. */
    record Probed(Component subject, Optional<Component> callee, Topic topic, String error, double weight)
            implements Finding {}

    /** What sockets, processes, access logs and exporters count. */
    enum Gauge {
        /** Connections that wait for a reply. */
        WAITING,
        /** Connections that are usually short and stay open. */
        LINGERING,
        /** Connections whose packets are not acknowledged. */
        UNANSWERED,
        /** Samples in which open connections had to send packets again. */
        RESENT,
        LOOKUPS,
        HELD,
        /** Connections that wait to be accepted. */
        QUEUED,
        /** Its queue of connections has been full, so that the kernel dropped new ones. */
        OVERFLOWED,
        /** Requests that the subject has not answered. */
        OWED,
        UNSENT_BYTES,
        CORES,
        /** The share of its host's processors. */
        HOST_SHARE,
        FAILED_REQUESTS,
        /** Requests a second. */
        REQUESTS,
        SERIES
    }

    /** @param detail which requests, which series, or which programs may hold the connections; empty for the other gauges */
    record Risen(
            Component subject,
            Optional<Component> callee,
            Gauge gauge,
            double value,
            double usual,
            String detail,
            long sinceMillis)
            implements Finding {
        @Override
        public double weight() {
            return value - usual;
        }
    }

    /**
     * Sessions of a server wait for a lock, or a client has a transaction open there.
     *
     * @param waiting 0 if the server does not say
     * @param holder empty if it is unknown; the time is then that of the longest wait
     */
    record Locked(Component subject, long waiting, String holder, String activity, long sinceMillis, double weight)
            implements Finding {}

    /** @param link with only a reason, if that is a whole statement */
    record BadLink(Link link, double weight) implements Finding {
        @Override
        public Component subject() {
            return host(link.getFrom());
        }
    }

    record Backlog(Component broker, long in, long out, double weight) implements Finding {
        @Override
        public Component subject() {
            return broker;
        }
    }
}
