package io.gossamer.swarm;

import io.gossamer.model.Endpoint;
import io.gossamer.wire.MalformedPacketException;
import io.gossamer.wire.gossip.Opened;
import io.gossamer.wire.gossip.SyncCodec;
import io.gossamer.wire.gossip.SyncReply;
import io.gossamer.wire.gossip.SyncRequest;
import io.gossamer.wire.record.Update;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The asking side of anti-entropy over one connection: hands over what a member holds, frame by frame. */
final class SyncStream implements AutoCloseable {
    /** Few enough signatures for a daemon that has just started to check before the connection times out. */
    private static final int UPDATES_BYTES_MAX = 16 * 1024;

    private static final int ATTEMPTS_MAX = 5;

    private final SwarmMember member;
    private final InetSocketAddress leader;
    private final Endpoint peer;
    private Socket socket;

    SyncStream(SwarmMember member, InetSocketAddress leader) throws IOException {
        this.member = member;
        this.peer = new Endpoint(leader.getAddress().getHostAddress(), leader.getPort());
        this.leader = leader;
        this.socket = connect(leader);
    }

    private static Socket connect(InetSocketAddress leader) throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(30_000);
        socket.connect(leader, 2_000);
        return socket;
    }

    /** Returns when the other side has taken all of them in. */
    void handOver(List<? extends Update> updates) throws IOException {
        List<Update> frame = new ArrayList<>();
        int bytes = 0;
        for (Update update : updates) {
            if (bytes + update.encodedBytes() > UPDATES_BYTES_MAX) {
                exchange(frame);
                frame.clear();
                bytes = 0;
            }
            frame.add(update);
            bytes += update.encodedBytes();
        }
        exchange(frame);
    }

    /** A busy daemon closes the connection; a real member would come back, too. */
    private void exchange(List<Update> updates) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                exchangeOnce(updates);
                return;
            } catch (EOFException | SocketException closed) {
                if (attempt == ATTEMPTS_MAX) {
                    throw closed;
                }
                socket.close();
                socket = connect(leader);
            }
        }
    }

    private void exchangeOnce(List<Update> updates) throws IOException {
        SyncRequest request = new SyncRequest(member.sender(), 0, Optional.empty(), updates);
        socket.getOutputStream().write(member.envelope().sealFrame(SyncCodec.encode(request)));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] frame = in.readNBytes(in.readInt());
        if (!(member.envelope().openFrame(peer, frame) instanceof Opened.Ok opened)) {
            throw new IOException("the daemon's frame cannot be decrypted");
        }
        try {
            SyncReply reply = SyncCodec.decodeReply(opened.senderHash(), opened.body());
            if (reply.outcome() == SyncReply.Outcome.REFUSED) {
                throw new IOException("the daemon refused the exchange");
            }
        } catch (MalformedPacketException unreadable) {
            throw new IOException(unreadable);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
