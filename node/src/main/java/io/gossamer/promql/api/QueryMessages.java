package io.gossamer.promql.api;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PromQlReply;
import io.gossamer.proto.PromQlRequest;
import io.gossamer.proto.Unreached;
import io.gossamer.time.Clock;
import java.util.Locale;

/** Converts the requests, replies and failures of the RPCs that run PromQL and LogQL. */
public final class QueryMessages {
    private static final int DEFAULT_POINTS = 60;

    /** A point takes about 100 bytes as a message. */
    private static final int POINTS_MAX = 200_000;

    private QueryMessages() {}

    public static CallFailure failure(QueryException refused) {
        return new CallFailure(
                refused.kind() == QueryException.Kind.TIMEOUT ? CallFailure.Kind.TIMEOUT : CallFailure.Kind.INVALID,
                refused.getMessage(),
                "",
                refused);
    }

    public static Steps steps(PromQlRequest request, Clock clock) {
        long end = request.hasEnd() ? Timestamps.toMillis(request.getEnd()) : clock.wallMillis();
        if (request.getStepSeconds() != 0 && !(request.hasStart() && request.getStepSeconds() >= 0.001)) {
            throw CallFailure.invalid("a step needs a start, and must be at least one millisecond", "");
        }
        if (!request.hasStart()) {
            return Steps.instant(end);
        }
        long start = Timestamps.toMillis(request.getStart());
        return new Steps(
                start,
                end,
                request.getStepSeconds() == 0
                        ? Math.max(1, (end - start) / DEFAULT_POINTS / 1000) * 1000
                        : Math.round(request.getStepSeconds() * 1000));
    }

    public static PromQlReply toReply(QueryResult result, MembershipModule membership) {
        if (result.series().stream()
                        .mapToLong(series -> series.samples().size())
                        .sum()
                > POINTS_MAX) {
            throw CallFailure.invalid(
                    "the result has more than " + POINTS_MAX + " points", "aggregate it, or use a longer step");
        }
        PromQlReply.Builder reply = PromQlReply.newBuilder()
                .setType(result.type().name().toLowerCase(Locale.ROOT))
                .setText(result.string())
                .addAllWarnings(result.warnings())
                .addAllInfos(result.infos());
        for (QueryResult.Series series : result.series()) {
            PromQlReply.Series.Builder out =
                    PromQlReply.Series.newBuilder().putAllLabels(series.labels().toMap());
            for (int i = 0; i < series.samples().size(); i++) {
                PromQlReply.Point.Builder point = PromQlReply.Point.newBuilder()
                        .setTime(Timestamps.fromMillis(series.samples().time(i)));
                Histogram histogram = series.samples().histogram(i);
                out.addPoints(
                        histogram == null
                                ? point.setValue(series.samples().value(i))
                                : point.setHistogram(histogram.toString()));
            }
            reply.addSeries(out);
        }
        result.unreached()
                .forEach((name, reason) -> reply.addUnreached(
                        Unreached.newBuilder().setNode(node(name, membership)).setReason(reason)));
        return reply.build();
    }

    private static NodeRef node(String name, MembershipModule membership) {
        return membership.view().members().stream()
                .map(member -> membership.directory().ref(member.id()))
                .filter(node -> node.getName().equals(name))
                .findAny()
                .orElse(NodeRef.newBuilder().setName(name).build());
    }
}
