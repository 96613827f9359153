package io.gossamer.calls.protocol;

import io.gossamer.proto.CallFailures.Kind;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows the streams of HTTP/2 without TLS (RFC 9113), and reads its paths, its statuses and those of gRPC. It quotes nothing. */
final class Http2 implements Recogniser {
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final int HEADER = 9;
    private static final int LENGTH_MAX = 1 << 22;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int PUSH_PROMISE = 5;
    private static final int GO_AWAY = 7;

    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int PADDED = 8;
    private static final int PRIORITY = 0x20;

    /** By type. */
    private static final int[] FLAGS = {0x9, 0x2d, 0, 0, 0x1, 0xc, 0x1, 0, 0, 0x4};

    private static final int REFUSED_STREAM = 7;

    /** A flag and a length come before each message of gRPC. */
    private static final int MESSAGE_PREFIX = 5;

    private static final List<String> GRPC_STATUSES = List.of("""
            OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND ALREADY_EXISTS PERMISSION_DENIED RESOURCE_EXHAUSTED \
            FAILED_PRECONDITION ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS UNAUTHENTICATED""".split(" "));
    private static final Set<String> SERVER_FAULTS =
            Set.of("UNKNOWN", "DEADLINE_EXCEEDED", "INTERNAL", "UNAVAILABLE", "DATA_LOSS");

    private final HeaderBlocks headers = new HeaderBlocks();
    private final RequestPaths paths = new RequestPaths();

    /** Where the next frame of each side begins, counted from its next segment. */
    private int nextRequest = Position.UNKNOWN;

    private int nextReply = Position.UNKNOWN;

    /** Streams below this one began before they could be seen. */
    private int firstStream = Integer.MAX_VALUE;

    private int lastStream;
    private KnownPaths.Path lastPath = KnownPaths.Path.UNKNOWN;
    private boolean carriesGrpc;
    private boolean hasHiddenAnswer;

    /** A bit for each length that the uncaptured end of a reply has had while no other call waited. Such an end holds only trailers. */
    private long usualEnds;

    static @Nullable Recogniser detect(Segment data, boolean fromClient, boolean opening) {
        if (!fromClient || !(data.has(0, PREFACE) || (!opening && beginsCall(data)))) {
            return null;
        }
        return new Http2();
    }

    private static boolean beginsCall(Segment data) {
        int at = 0;
        while (isFrame(data, at) && data.u8(at + 3) > HEADERS) {
            at = end(data, at);
        }
        boolean begins = data.u8(at + 3) == HEADERS ? has(data, at, END_HEADERS) : isMessage(data, at);
        return begins && isFrame(data, at) && (end(data, at) == data.length() || isFrame(data, end(data, at)));
    }

    private static boolean isFrame(Segment data, int at) {
        int type = data.u8(at + 3);
        long stream = data.u32(at + 5);
        if (at < 0 || stream < 0 || stream > Integer.MAX_VALUE || type >= FLAGS.length) {
            return false;
        }
        int length = end(data, at) - at - HEADER;
        return (data.u8(at + 4) & ~FLAGS[type]) == 0
                && length <= LENGTH_MAX
                && (type > RESET || stream > 0)
                && (type != RESET || length == 4);
    }

    private static int end(Segment data, int frame) {
        return frame + HEADER + (data.u8(frame) << 16 | data.u16(frame + 1));
    }

    private static boolean has(Segment data, int frame, int flag) {
        return (data.u8(frame + 4) & flag) != 0;
    }

    private static int stream(Segment data, int frame) {
        return (int) data.u32(frame + 5);
    }

    private static boolean isMessage(Segment data, int frame) {
        int content = frame + HEADER;
        return data.u8(frame + 3) == DATA
                && data.u8(content) >> 1 == 0
                && data.u32(content + 1) == end(data, frame) - content - MESSAGE_PREFIX;
    }

    /** A lost position is found again where a segment consists of frames, as far as it is captured. */
    private static int start(Segment data, int next) {
        if (next != Position.UNKNOWN) {
            return next;
        }
        int at = 0;
        while (isFrame(data, at)) {
            at = end(data, at);
        }
        return at > 0 && at + HEADER > data.captured() ? 0 : Position.UNKNOWN;
    }

    private static int next(Segment data, int at) {
        return at >= data.length() ? at - data.length() : Position.UNKNOWN;
    }

    @Override
    public String protocol() {
        return "http2";
    }

    @Override
    public boolean needsWholePackets() {
        return hasHiddenAnswer;
    }

    @Override
    public void onRequest(Segment data, Turn turn) {
        boolean opens = data.has(0, PREFACE);
        if (opens) {
            turn.setCalls(0); // the server's settings are awaited
            firstStream = 0;
        } else {
            turn.expectNoReply();
        }
        int at = opens ? PREFACE.length() : start(data, nextRequest);
        for (; isFrame(data, at); at = end(data, at)) {
            readRequest(data, at, turn.streams());
        }
        nextRequest = next(data, at);
    }

    private void readRequest(Segment data, int frame, Streams streams) {
        int type = data.u8(frame + 3);
        int stream = stream(data, frame);
        if (type == RESET) {
            streams.abandon(stream);
        } else if (type == HEADERS && stream > lastStream && stream % 2 == 1) {
            firstStream = Math.min(firstStream, stream);
            streams.open(stream);
            readPath(data, frame, streams);
            if (carriesGrpc && !has(data, frame, END_STREAM)) {
                streams.expectMessage(stream);
            }
        } else if (type == DATA && end(data, frame) > frame + HEADER) {
            if (stream < firstStream && isMessage(data, frame) && !has(data, frame, END_STREAM)) {
                streams.open(stream);
            }
            streams.ask(stream);
            if (isMessage(data, frame)) {
                if (!carriesGrpc && stream == lastStream) {
                    streams.name(stream, lastPath.method());
                }
                carriesGrpc = true;
                streams.expectMessage(stream);
            }
        }
        if (type <= HEADERS && has(data, frame, END_STREAM)) {
            streams.finishRequest(stream);
        }
    }

    /** Streams are numbered in order, which shows whether the headers of one were missed. */
    private void readPath(Segment data, int frame, Streams streams) {
        int stream = stream(data, frame);
        if (stream != lastStream + 2) {
            paths.doubt();
        }
        lastStream = stream;
        lastPath = paths.read(new HeaderFields(data, blockStart(data, frame), blockEnd(data, frame)), streams.paths());
        if (!has(data, frame, END_HEADERS)) {
            paths.doubt();
        }
        streams.name(stream, carriesGrpc ? lastPath.method() : lastPath.pattern());
    }

    private static int blockStart(Segment data, int frame) {
        return frame + HEADER + (has(data, frame, PADDED) ? 1 : 0) + (has(data, frame, PRIORITY) ? 5 : 0);
    }

    private static int blockEnd(Segment data, int frame) {
        return end(data, frame) - (has(data, frame, PADDED) ? Math.max(0, data.u8(frame + HEADER)) : 0);
    }

    @Override
    public void onReply(Segment data, Turn turn) {
        int at = start(data, nextReply);
        for (; isFrame(data, at); at = end(data, at)) {
            readReply(data, at, turn.streams());
        }
        nextReply = next(data, at);
        if (nextReply == Position.UNKNOWN) {
            headers.doubt();
            noteUnseenEnd(at == Position.UNKNOWN ? Long.SIZE : data.length() - at, turn.streams());
        }
    }

    private void noteUnseenEnd(int length, Streams streams) {
        long bit = length < Long.SIZE ? 1L << length : 0;
        if (!streams.hasWaitingCall()) {
            usualEnds |= bit;
        } else {
            hasHiddenAnswer = true;
        }
        streams.doubtAll((usualEnds & bit) == 0);
    }

    private void readReply(Segment data, int frame, Streams streams) {
        int stream = stream(data, frame);
        int content = frame + HEADER;
        switch (data.u8(frame + 3)) {
            case DATA -> {
                carriesGrpc |= isMessage(data, frame);
                streams.succeed(stream);
                if (has(data, frame, END_STREAM)) {
                    streams.forget(stream);
                }
            }
            case HEADERS -> readHeaders(data, frame, streams);
            case RESET -> {
                long error = data.u32(content);
                if (error > 0) {
                    streams.fail(stream, Kind.ERROR, error == REFUSED_STREAM ? "refused streams" : "reset streams");
                }
                streams.forget(stream);
            }
            case GO_AWAY -> {
                // The client sends the later calls again, on another connection.
                if (data.u32(content + 4) == 0) {
                    streams.forgetAfter((int) (data.u32(content) & Integer.MAX_VALUE));
                }
            }
            case PUSH_PROMISE -> headers.doubt();
            default -> {}
        }
    }

    /** Headers that bring no error and do not end the stream are not yet the answer. */
    private void readHeaders(Segment data, int frame, Streams streams) {
        int stream = stream(data, frame);
        headers.read(data, blockStart(data, frame), blockEnd(data, frame));
        if (!has(data, frame, END_HEADERS)) {
            headers.doubt();
        }
        int http = headers.httpStatus();
        int grpc = headers.grpcStatus();
        if (http >= 400 && http < 600) {
            streams.fail(stream, Http.kindOf(http), Integer.toString(http));
        } else if (has(data, frame, END_STREAM) && grpc > 0 && grpc < GRPC_STATUSES.size()) {
            String name = GRPC_STATUSES.get(grpc);
            streams.fail(stream, SERVER_FAULTS.contains(name) ? Kind.ERROR : Kind.REJECTED, "gRPC status " + name);
        } else if (has(data, frame, END_STREAM)) {
            // A block with a status of HTTP is the stream's first, so no message can have been missed.
            if (grpc != 0 && streams.lacksMessage(stream, http != HeaderBlocks.UNKNOWN)) {
                streams.fail(stream, Kind.KIND_UNKNOWN, "empty gRPC replies");
            }
            streams.succeed(stream);
            streams.forget(stream);
        }
    }

    @Override
    public void onGap() {
        nextRequest = Position.UNKNOWN;
        nextReply = Position.UNKNOWN;
        firstStream = Integer.MAX_VALUE;
        headers.doubt();
    }
}
