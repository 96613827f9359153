package io.gossamer.core.http.stream;

import com.google.protobuf.Message;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.message.QueryParameters;
import io.gossamer.core.rpc.Rpc;
import io.gossamer.model.Tally;
import io.netty.channel.ChannelHandlerContext;
import java.util.Optional;

/** The clients of a call that answers with a stream: at most so many. */
public final class ReportClients<Q extends Message> implements HttpStream {
    /** Each makes this host or another send up to ten packets a second. */
    static final int CLIENTS_MAX = 16;

    private final Rpc.Streaming<Q, ?> rpc;
    private final StreamPlaces places;
    private final Tally tally;

    public ReportClients(Rpc.Streaming<Q, ?> rpc, Tally tally) {
        this.rpc = rpc;
        this.tally = tally;
        this.places = new StreamPlaces(CLIENTS_MAX, rpc.path(), tally);
    }

    @Override
    public Optional<HttpReply> open(ChannelHandlerContext context, HttpCall call) {
        return places.begin(context, call, () -> {
            Q request = QueryParameters.read(rpc.emptyRequest(), call.parameters());
            ReportStream stream = new ReportStream(context.channel(), tally);
            rpc.handler().open(request, call.caller(), stream, stream::execute);
            tally.count(rpc.path() + "_clients");
            context.executor().execute(() -> stream.begin(context));
        });
    }
}
