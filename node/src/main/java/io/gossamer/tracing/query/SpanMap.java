package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.ServiceDependenciesReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The part of the service map that spans and logs give. */
@NullMarked
public final class SpanMap {
    final ServiceDependenciesReply.Builder reply;
    final CallGraph graph;

    /** The part of the range that has passed, from the first minute with requests on. */
    final TimeRange period;

    private final List<LoggedProgram> logged;

    SpanMap(ServiceDependenciesReply.Builder reply, CallGraph graph, TimeRange period, List<LoggedProgram> logged) {
        this.reply = reply;
        this.graph = graph;
        this.period = period;
        this.logged = logged;
    }

    public ServiceDependenciesReply reply() {
        return reply.build();
    }

    public List<LoggedProgram> logged() {
        return logged;
    }
}
