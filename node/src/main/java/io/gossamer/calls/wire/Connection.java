package io.gossamer.calls.wire;

import io.gossamer.calls.protocol.ProxyHeader;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.CallTotals;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection. Its sequence numbers show which packets are copies, and whether any were missed. A failure counts only if they
 * show that nothing was.
 */
final class Connection {
    /** A packet whose numbers are further off than this is not of this connection. */
    private static final int DISTANCE_MAX = 1 << 30;

    /** So many bytes may be seen before the SYN that they follow. */
    private static final int OVERTAKING_MAX = 1 << 16;

    private enum State {
        CONNECTING,
        /** It has been counted as a failure, but may still open. */
        OVERDUE,
        OPEN,
        /** One side has closed, or both. */
        CLOSED
    }

    private final ConnectionTable table;
    private final Conversation conversation = new Conversation(this);
    private final boolean isNew;
    private final long startMicros;
    private final WaitClock connectClock = new WaitClock();
    private Endpoint client;
    private Endpoint server;

    /** An address can have many names. This is the one in the connection's handshake, or else the latest when it began. */
    private String serverName = "";

    private @Nullable Endpoint backend;
    private CallReport.@Nullable Owner owner;
    private State state;

    /** The next byte of each side, and the first of the present request. */
    private int clientNext;

    private int serverNext;
    private int requestStart;
    private final int synSequence;

    /** The length of the data that came with the SYN, by TCP Fast Open. */
    private int synBytes;

    /** Of the client's windows. It is 0 unless both SYNs have been seen. */
    private int windowScale;

    private int offeredWindowScale;

    /** A failed connect is counted a moment later, unless the client has turned to the server's other address at this time. */
    private CallFailures.@Nullable Kind connectFailure;

    private long fallbackMicros;

    private long lastMicros;
    private long clientDataMicros;
    private boolean resending;
    private boolean waiting;
    private boolean unsure;
    private boolean heardServer;
    private boolean missedServer;
    private @Nullable CallTotals row;
    private long rowWindow;

    /** @param packet a SYN, or the first data that is seen of an older connection */
    Connection(ConnectionTable table, Packet packet, boolean fromClient) {
        this.table = table;
        isNew = packet.has(Packet.SYN);
        startMicros = packet.micros;
        lastMicros = packet.micros;
        client = fromClient ? packet.source() : packet.destination();
        server = fromClient ? packet.destination() : packet.source();
        state = isNew ? State.CONNECTING : State.OPEN;
        synSequence = packet.sequence;
        offeredWindowScale = isNew ? Math.max(0, packet.windowScale()) : 0;
        clientNext = isNew ? packet.sequence + 1 : fromClient ? packet.sequence : packet.acknowledged;
        serverNext = fromClient ? packet.acknowledged : packet.sequence;
        requestStart = clientNext;
        if (!isNew) {
            table.servers.add(server);
        }
        findOwner();
    }

    private void findOwner() {
        if (owner == null && table.host.hasAddress(client.address())) {
            owner = table.host.ownerOf(client, server);
            Servers.Server known = table.servers.find(server);
            if (owner != null && known != null) {
                known.noteOwner(owner);
            }
        }
    }

    /** The same packet has been seen again with other addresses. On the way to the server, the first has the ones that the client used. */
    void addTranslation(Packet packet, boolean fromClient) {
        Endpoint otherServer = fromClient ? packet.destination() : packet.source();
        if (!otherServer.equals(server)) {
            backend = fromClient ? otherServer : backend == null ? server : backend;
            server = fromClient ? server : otherServer;
            serverName = fromClient ? serverName : "";
        }
        if (!fromClient) {
            client = packet.destination();
            table.servers.add(server);
            findOwner();
        }
        row = null;
    }

    /** Whether a SYN is the one that opened it, and not that of a new connection between the same ports. */
    boolean beganWith(Packet syn) {
        int ahead = clientNext - syn.sequence;
        boolean overtaken = ahead > 0 && ahead < OVERTAKING_MAX && syn.micros - startMicros < WireLimits.SHORT_LIFE;
        return isNew ? syn.sequence == synSequence : overtaken;
    }

    boolean isConnecting() {
        return state == State.CONNECTING;
    }

    void add(Packet packet, boolean fromClient) {
        heardServer |= !fromClient;
        if (state == State.CONNECTING || state == State.OVERDUE) {
            addWhileConnecting(packet, fromClient);
        } else if (!packet.has(Packet.SYN)) {
            addWhileOpen(packet, fromClient);
        }
    }

    private void addWhileConnecting(Packet packet, boolean fromClient) {
        boolean answer = !fromClient
                && packet.has(Packet.ACK)
                && (packet.acknowledged == clientNext || packet.acknowledged == synSequence + 1);
        if (fromClient && packet.has(Packet.SYN)) {
            lastMicros = packet.micros;
            fallbackMicros = packet.micros - fallbackMicros < WireLimits.SHORT_LIFE ? fallbackMicros : 0;
            if (packet.length > 0 && synBytes == 0) {
                synBytes = packet.length;
                clientNext += synBytes;
                conversation.open(packet.micros);
                addData(packet, true);
            }
        } else if (answer && packet.has(Packet.RST)) {
            failToConnect(CallFailures.Kind.REFUSED, packet.micros);
        } else if (answer && packet.has(Packet.SYN)) {
            serverNext = packet.sequence + 1;
            windowScale = packet.windowScale() < 0 ? 0 : offeredWindowScale;
            open(packet.micros);
            if (synBytes == 0) {
                conversation.open(packet.micros);
            }
        } else if (fromClient && packet.has(Packet.RST)) {
            state = State.CLOSED;
        } else if (packet.has(Packet.ACK) && isNear(fromClient ? packet.sequence : packet.acknowledged, clientNext)) {
            // The server's answer was missed.
            serverNext = fromClient ? packet.acknowledged : packet.sequence;
            open(packet.micros);
            addWhileOpen(packet, fromClient);
        }
    }

    private void open(long micros) {
        state = State.OPEN;
        lastMicros = micros;
        table.servers.add(server);
        CallCounts.Builder numbers = row(micros).numbers();
        numbers.setOpened(numbers.getOpened() + 1);
        connectClock.add(row(micros), startMicros, micros);
    }

    /** An ICMP message has quoted one of its packets. */
    void addUnreachable(Packet packet) {
        if ((state == State.CONNECTING || state == State.OVERDUE) && beganWith(packet)) {
            failToConnect(
                    packet.kind == Packet.Kind.PORT_UNREACHABLE
                            ? CallFailures.Kind.REFUSED
                            : CallFailures.Kind.UNREACHABLE,
                    packet.micros);
        }
    }

    private void failToConnect(CallFailures.Kind kind, long micros) {
        connectFailure = state == State.CONNECTING ? kind : null;
        conversation.doubtWait();
        state = State.CLOSED;
        lastMicros = micros;
    }

    boolean isIpv4() {
        return server.address().high() == 0 && server.address().low() >>> Integer.SIZE == 0xffff;
    }

    /** Returns whether a later connect, of the other family, is the same client's next try. It is then counted in place of this one. */
    boolean giveWayTo(Connection next) {
        boolean failed = connectFailure != null && next.startMicros - lastMicros <= WireLimits.COPY;
        boolean slow = state == State.CONNECTING && next.startMicros - startMicros >= WireLimits.GOODBYE;
        if (!(failed || slow) || fallbackMicros != 0 || server.port() != next.server.port()) {
            return false;
        }
        Host host = table.host;
        boolean same = table.rows.isNear(client.address())
                && hasLocalClient() == next.hasLocalClient()
                && (owner == null || next.owner == null || owner.getUid() == next.owner.getUid())
                && host.hasAddress(server.address()) == host.hasAddress(next.server.address())
                && table.servers.nameOf(server.address()).equals(table.servers.nameOf(next.server.address()));
        fallbackMicros = same ? next.startMicros : 0;
        return same;
    }

    private static boolean isNear(int number, int expected) {
        return number - expected > -DISTANCE_MAX && number - expected < DISTANCE_MAX;
    }

    private void addWhileOpen(Packet packet, boolean fromClient) {
        int skipped = packet.sequence - (fromClient ? clientNext : serverNext);
        int unseen = packet.has(Packet.ACK) ? packet.acknowledged - (fromClient ? serverNext : clientNext) : 0;
        boolean closes = packet.has(Packet.FIN) || packet.has(Packet.RST);
        if (!isNear(skipped, 0) || !isNear(unseen, 0)) {
            return;
        }
        if (skipped + packet.length <= 0 && !(closes && skipped + packet.length == 0)) {
            // A keep-alive probe repeats at most one byte.
            resending |= fromClient && packet.length > 1 && packet.micros - clientDataMicros > WireLimits.COPY;
            return;
        }
        lastMicros = packet.micros;
        unsure = false;
        missedServer |= fromClient && unseen > 0;
        // A reset that acknowledges nothing is a closed socket's response to a packet, which may have been the reply.
        boolean blind = fromClient && !packet.has(Packet.ACK);
        // A FIN takes up a number.
        if (state == State.OPEN ? skipped != 0 || unseen > 0 || blind : skipped < 0 || skipped > 1 || unseen > 1) {
            conversation.onGap(skipped != 0);
        }
        clientNext = fromClient ? packet.sequence + packet.length : clientNext + Math.max(0, unseen);
        serverNext = fromClient ? serverNext + Math.max(0, unseen) : packet.sequence + packet.length;
        if (packet.length > 0 && !packet.has(Packet.RST)) {
            addData(packet, fromClient);
        }
        if (closes && state != State.OPEN) {
            conversation.onSecondClose(!fromClient, packet.has(Packet.RST), packet.micros);
        } else if (closes) {
            state = State.CLOSED;
            boolean reset = packet.has(Packet.RST);
            conversation.onClose(
                    !fromClient,
                    reset,
                    !fromClient && !reset && packet.acknowledged - requestStart <= 0,
                    packet.micros);
            if (isNew && conversation.hasSpoken()) {
                row(packet.micros).addClosed(packet.micros - startMicros, conversation.turns(), !fromClient);
            }
        }
    }

    private void addData(Packet packet, boolean fromClient) {
        CallCounts.Builder numbers = row(packet.micros).numbers();
        resending = false;
        if (fromClient) {
            numbers.setSentBytes(numbers.getSentBytes() + packet.length);
            clientDataMicros = packet.micros;
            int start = packet.sequence + (packet.has(Packet.SYN) ? 1 : 0);
            if (isNew && start == synSequence + 1) {
                packet.skip(ProxyHeader.length(packet.data(true)));
            }
            if (state != State.CLOSED && packet.length > 0 && conversation.onRequest(packet)) {
                requestStart = start;
            }
        } else {
            numbers.setReceivedBytes(numbers.getReceivedBytes() + packet.length);
            conversation.onReply(packet, !conversation.hasSpoken() || packet.acknowledged - requestStart > 0);
        }
    }

    /** Packets may have been missed. */
    void doubtWait() {
        unsure = true;
        conversation.doubtWait();
    }

    /**
     * Adds its state to the window. Returns whether it can be forgotten.
     *
     * @param crowded whether its room is needed, if it is idle
     */
    boolean endWindow(long nowMicros, boolean crowded) {
        long quietMicros = nowMicros - lastMicros;
        if (state == State.CONNECTING || state == State.OVERDUE) {
            return endWindowWhileConnecting(nowMicros, quietMicros);
        }
        if (state == State.CLOSED && quietMicros < WireLimits.IDLE && conversation.endClosingWindow(nowMicros)) {
            return false;
        }
        if (connectFailure != null && quietMicros > WireLimits.COPY && fallbackMicros == 0) {
            row(nowMicros).addFailures(connectFailure, "", "", "", 1);
            connectClock.add(row(nowMicros), startMicros, lastMicros);
        }
        boolean checked = unsure
                && state == State.OPEN
                && hasLocalClient()
                && conversation.mayWaitUnseen(quietMicros < WireLimits.WAIT_SEARCH);
        if (checked && quietMicros >= WireLimits.SHORT_LIFE) {
            long millis = table.host.waitMillis(client, server);
            unsure = millis < 0 || !conversation.confirmWait(1_000 * millis, nowMicros);
            waiting |= !unsure;
        }
        // A young connection has probably closed while packets were missed.
        boolean lost = unsure
                && isNew
                && lastMicros - startMicros < WireLimits.SHORT_LIFE
                && !(checked && quietMicros < WireLimits.SHORT_LIFE);
        long idleMicros =
                crowded ? WireLimits.IDLE_WHEN_FULL : waiting ? WireLimits.IDLE_WHILE_WAITING : WireLimits.IDLE;
        if (state == State.CLOSED || quietMicros > idleMicros || lost) {
            boolean over = quietMicros > WireLimits.COPY;
            if (over) {
                conversation.onGap(false);
            }
            return over;
        }
        if (quietMicros < WireLimits.OWNER_SEARCH) {
            findOwner();
        }
        if (!heardServer && (isNew || missedServer)) {
            conversation.doubtWait(); // the replies take another route
        }
        // A client whose packets are not acknowledged gives up without sending one.
        waiting = conversation.endWindow(nowMicros, resending) && !resending;
        return false;
    }

    /** A client doubles the time between its SYNs, and sends nothing when it gives up. */
    private boolean endWindowWhileConnecting(long nowMicros, long quietMicros) {
        if (unsure || nowMicros - startMicros < WireLimits.CONNECT_TIMEOUT) {
            return unsure;
        }
        if (fallbackMicros != 0) {
            return quietMicros > WireLimits.CONNECT_TIMEOUT;
        }
        findOwner();
        CallTotals totals = row(nowMicros);
        if (state == State.CONNECTING) {
            state = State.OVERDUE;
            totals.addFailures(CallFailures.Kind.UNREACHABLE, "", "", "", 1);
        }
        if (quietMicros > lastMicros - startMicros + 2 * WireLimits.SHORT_LIFE) {
            return true;
        }
        totals.waits().add(nowMicros - startMicros, 1);
        connectClock.add(totals, startMicros, nowMicros);
        totals.numbers().setUnacknowledged(totals.numbers().getUnacknowledged() + 1);
        return false;
    }

    boolean isNew() {
        return isNew;
    }

    boolean isSilent() {
        return !conversation.hasSpoken() || (synBytes > 0 && !heardServer);
    }

    boolean isWaiting() {
        return waiting;
    }

    boolean hasLocalClient() {
        return table.host.hasAddress(client.address());
    }

    boolean isHeld() {
        return hasLocalClient() && table.host.isHeld(client, server);
    }

    /** At least so many bytes may follow a packet of the client without its reading any. */
    long receiveWindow(Packet packet) {
        return (long) packet.window() << windowScale;
    }

    /** Whether the kernel knows that the client is not behind in reading. */
    boolean isDrained() {
        if (hasLocalClient()) {
            return table.host.hasReadAll(client, server);
        }
        return table.host.hasAddress(server.address()) && table.host.hasSentAll(server, client);
    }

    Servers.Server server() {
        return table.servers.add(server);
    }

    /** Returns whether it has asked for that. A stranger's probe in another protocol must not make a port costly. */
    boolean captureWhole(boolean hadTurns, long nowMicros) {
        if (!hadTurns && !table.rows.isNear(client.address())) {
            return false;
        }
        table.wholePorts.add(server.port(), nowMicros);
        if (backend != null) {
            table.wholePorts.add(backend.port(), nowMicros);
        }
        return true;
    }

    void noteEncrypted() {
        table.wholePorts.noteEncrypted(server.port());
    }

    /** Notes which side spoke first. */
    void noteGreeting(boolean byServer) {
        table.servers.add(server).speaksFirst = byServer;
    }

    StreamCalls newStreams() {
        return new StreamCalls(conversation, table);
    }

    OpenRequests newRequests() {
        return new OpenRequests(conversation, table);
    }

    PathPatterns patterns() {
        return table.patterns;
    }

    String route(String pattern, boolean exists, long nowMicros) {
        return table.sites.route(server, pattern, exists, nowMicros);
    }

    boolean wantsText(CallTotals totals, String code, String operation) {
        return table.rows.wantsText(totals, code, operation);
    }

    boolean expectsGreeting() {
        Servers.Server known = table.servers.find(server);
        return known != null && known.speaksFirst;
    }

    /** A visitor may send any name to a server of this host. */
    boolean takesServerName() {
        return !table.host.hasAddress(server.address()) && table.rows.isNear(client.address());
    }

    void nameServer(String name) {
        if (takesServerName() && table.servers.rename(server.address(), name)) {
            serverName = table.servers.useName(server.address());
            row = null;
        }
    }

    CallTotals row(long nowMicros) {
        if (row == null || rowWindow != table.rows.window()) {
            rowWindow = table.rows.window();
            if (serverName.isEmpty() && !table.host.hasAddress(server.address())) {
                serverName = table.servers.useName(server.address());
            }
            row = table.rows.of(client.address(), presentOwner(nowMicros), server, serverName, backend, nowMicros);
        }
        return row;
    }

    private CallReport.@Nullable Owner presentOwner(long nowMicros) {
        if (owner != null) {
            boolean lasting = !isNew || nowMicros - startMicros >= WireLimits.SHORT_LIFE;
            return lasting ? owner : owner.toBuilder().clearInode().build();
        }
        Servers.Server known = table.servers.find(server);
        return known != null && table.host.hasAddress(client.address()) ? known.usualOwner() : null;
    }
}
