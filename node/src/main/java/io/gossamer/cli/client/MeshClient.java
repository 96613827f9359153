package io.gossamer.cli.client;

import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Endpoint;
import io.gossamer.proto.InstrumentsGrpc;
import io.gossamer.proto.InstrumentsGrpc.InstrumentsBlockingStub;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.MeshGrpc.MeshBlockingStub;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.ssl.NotSslRecordException;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;

/** One daemon as a command sees it: calls with a deadline, failures as messages with a next step. Any thread may call. */
public final class MeshClient implements AutoCloseable {
    private final Endpoint endpoint;
    private final Duration timeout;
    private final MeshBlockingStub stub;
    private final DaemonChannel channel;

    private MeshClient(Endpoint endpoint, Duration timeout, ClientCredentials credentials) {
        this.endpoint = endpoint;
        this.timeout = timeout;
        this.channel = new DaemonChannel(endpoint, credentials, timeout);
        this.stub = MeshGrpc.newBlockingStub(channel);
    }

    public static MeshClient to(Endpoint endpoint, Duration timeout) {
        return to(endpoint, timeout, ClientCredentials.AUTOMATIC);
    }

    public static MeshClient to(Endpoint endpoint, Duration timeout, ClientCredentials credentials) {
        return new MeshClient(endpoint, timeout, credentials);
    }

    /** Throws unless the connection uses TLS. To be called before sending a secret. */
    public void requireTls() {
        try {
            if (!channel.isEncrypted()) {
                throw new CommandException(
                        ExitCode.REFUSED,
                        "this command needs TLS and an admin credential: run it as the daemon's user on a node with network.secret, or pass --token-file and --api-ca");
            }
        } catch (StatusRuntimeException failed) {
            throw explained(failed);
        }
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Calls a unary method of any service within the command's timeout. */
    public <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return call(method, request, timeout);
    }

    public <Q, R> R call(MethodDescriptor<Q, R> method, Q request, Duration within) {
        try {
            return ClientCalls.blockingUnaryCall(channel, method, deadline(within), request);
        } catch (StatusRuntimeException failed) {
            throw explained(failed, within);
        }
    }

    /** Reads a server stream, without a deadline, until it ends or {@code reader} returns false. */
    public <Q, R> void stream(MethodDescriptor<Q, R> method, Q request, Predicate<R> reader) {
        read(method, request, CallOptions.DEFAULT, timeout, reader);
    }

    /** Reads a server stream that must end within the given time. */
    public <Q, R> void stream(MethodDescriptor<Q, R> method, Q request, Duration within, Predicate<R> reader) {
        read(method, request, deadline(within), within, reader);
    }

    private <Q, R> void read(
            MethodDescriptor<Q, R> method, Q request, CallOptions options, Duration within, Predicate<R> reader) {
        try (Context.CancellableContext scope = Context.current().withCancellation()) {
            scope.run(() -> {
                Iterator<R> replies = ClientCalls.blockingServerStreamingCall(channel, method, options, request);
                boolean wanted = true;
                while (wanted && replies.hasNext()) {
                    wanted = reader.test(replies.next());
                }
            });
        } catch (StatusRuntimeException failed) {
            throw explained(failed, within);
        }
    }

    /** For generated stubs, such as those of client streams. Pass their failures to {@link #explained}. */
    public Channel channel() {
        return channel;
    }

    private static CallOptions deadline(Duration within) {
        return CallOptions.DEFAULT.withDeadlineAfter(Math.max(1, within.toMillis()), TimeUnit.MILLISECONDS);
    }

    /** One call, and its whole answer. */
    public <R> R ask(Function<MeshBlockingStub, R> call) {
        return ask(call, timeout);
    }

    public <R> R ask(Function<MeshBlockingStub, R> call, Duration within) {
        try {
            return call.apply(stub.withDeadlineAfter(Math.max(1, within.toMillis()), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException failed) {
            throw explained(failed, within);
        }
    }

    /** One call of the Instruments service; its stub is made here, for most commands never need it. */
    public <R> R measure(Function<InstrumentsBlockingStub, R> call, Duration within) {
        try {
            return call.apply(InstrumentsGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(Math.max(1, within.toMillis()), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException failed) {
            throw explained(failed, within);
        }
    }

    /** As {@link #follow}, of the Instruments service. */
    public <R> R followInstruments(Function<InstrumentsBlockingStub, R> call) {
        try {
            return call.apply(InstrumentsGrpc.newBlockingStub(channel));
        } catch (StatusRuntimeException failed) {
            throw explained(failed);
        }
    }

    /** A stream that goes on until the caller stops reading; a failure in the iterator is for {@link #explained}. */
    public <R> R follow(Function<MeshBlockingStub, R> call) {
        try {
            return call.apply(stub);
        } catch (StatusRuntimeException failed) {
            throw explained(failed);
        }
    }

    public CommandException explained(StatusRuntimeException failed) {
        return explained(failed, timeout);
    }

    private CommandException explained(StatusRuntimeException failed, Duration within) {
        Status status = failed.getStatus();
        String text = status.getDescription() == null ? status.getCode().toString() : status.getDescription();
        if (status.getCause() instanceof SSLException failure) {
            String remedy = failure instanceof NotSslRecordException
                    ? "it does not offer TLS; omit the token and CA options"
                    : "its certificate could not be verified; pass the mesh's current security/ca.pem, or your own CA, with --api-ca";
            return new CommandException(ExitCode.REFUSED, "TLS to " + endpoint + " failed: " + remedy, failed);
        }
        if (status.getCause() instanceof Http2Exception stranger) {
            // Netty quotes the first bytes in hex; these are "HTTP/".
            String protocol = String.valueOf(stranger.getMessage()).contains("485454502f")
                    ? "that port speaks HTTP/1.1, not gRPC"
                    : "the reply is not HTTP/2";
            return new CommandException(
                    ExitCode.NO_DAEMON,
                    "no daemon answers at " + endpoint + ": " + protocol
                            + "; --at needs a daemon's gRPC port (default 7404)",
                    failed);
        }
        return switch (status.getCode()) {
            case UNAVAILABLE -> new CommandException(ExitCode.NO_DAEMON, unavailable(status, text), failed);
            case DEADLINE_EXCEEDED ->
                new CommandException(
                        ExitCode.TIMED_OUT,
                        isOwnDeadline(text)
                                ? "no answer from " + endpoint + " within " + within.toMillis() / 1e3
                                        + " s: retry with a longer --timeout, or another node with --at"
                                : text, // it did answer: another node, which it asked for us, did not
                        failed);
            case INVALID_ARGUMENT -> new CommandException(ExitCode.USAGE, text, failed);
            case NOT_FOUND -> new CommandException(ExitCode.NO, text, failed);
            case PERMISSION_DENIED, FAILED_PRECONDITION, UNAUTHENTICATED, RESOURCE_EXHAUSTED, ABORTED ->
                new CommandException(ExitCode.REFUSED, text, failed);
            case UNIMPLEMENTED ->
                new CommandException(
                        ExitCode.REFUSED,
                        "the daemon at " + endpoint
                                + " does not support this call: it may be older than this command, or another service ("
                                + text + ")",
                        failed);
            case CANCELLED ->
                new CommandException(ExitCode.NO_DAEMON, "the daemon at " + endpoint + " cancelled the call", failed);
            default -> new CommandException(ExitCode.FAILED, "request to " + endpoint + " failed: " + text, failed);
        };
    }

    /** Whether the daemon may have carried out a call although it failed: it timed out, broke off, or the daemon itself cannot tell. */
    public static boolean mayHaveTakenEffect(CommandException failed) {
        if (!(failed.getCause() instanceof StatusRuntimeException call)) {
            return false;
        }
        Status status = call.getStatus();
        String text = String.valueOf(status.getDescription());
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || status.getCode() == Status.Code.CANCELLED
                || text.startsWith("Network closed")
                || text.contains(CallFailure.OUTCOME_UNKNOWN);
    }

    /** Distinguishes gRPC's own deadline from a daemon's report that another node timed out. */
    private static boolean isOwnDeadline(String description) {
        return description.contains("CallOptions deadline") || description.startsWith("ClientCall ");
    }

    /** Nobody there is the common case and gets the plainest words; a daemon's own "unavailable" speaks for itself. */
    private String unavailable(Status status, String text) {
        Throwable cause = status.getCause();
        if (cause == null && !text.startsWith("Network closed") && !text.contains("GOAWAY")) {
            return text;
        }
        if (cause instanceof java.net.UnknownHostException) {
            return "the name " + endpoint.host() + " does not resolve: check it, or give --at an address";
        }
        String remedy = Loopback.is(endpoint.host())
                ? StartAdvice.or("start one with `gossamer agent`") + ", or name another with --at HOST[:PORT]"
                : "check that a daemon is running there and that the port is open (`gossamer check " + endpoint.host()
                        + "`)";
        return "no daemon answers at " + endpoint + ": " + remedy;
    }

    @Override
    public void close() {
        channel.close();
    }
}
