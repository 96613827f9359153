package io.gossamer.network.targets.probe;

import io.gossamer.core.os.libc.LibC;
import io.gossamer.network.probe.kernel.StampClock;
import io.gossamer.network.probe.kernel.icmp.EchoSocket;
import io.gossamer.network.targets.spec.Outcome;
import io.gossamer.time.Clock;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * ICMP echo over a few sockets for all targets. The kernel stamps each reply as it comes in, so they are read only every
 * {@value #SLOT_MILLIS} ms, and only while one is awaited; see ADR 8.
 */
public final class EchoProbe implements TargetProbe, AutoCloseable {
    private static final int SLOT_MILLIS = 100;
    /** A default send buffer holds about 250 echoes. */
    private static final int SOCKETS_MAX = 8;

    private final EventLoop loop;
    private final Clock clock;
    private final StampClock stamps = new StampClock();
    private final Map<Long, Run> awaited = new HashMap<>();
    private final Door four;
    private final Door six;
    private long lastNumber;
    private boolean reading;

    /** A family's sockets, opened when they are first needed, or why there is none. */
    private static final class Door {
        private final boolean isSix;
        private final long cookie;
        private final List<EchoSocket> sockets = new ArrayList<>();
        private String problem = "";

        Door(boolean isSix, long cookie) {
            this.isSix = isSix;
            this.cookie = cookie;
        }

        boolean open() {
            try {
                sockets.add(EchoSocket.open(isSix, cookie));
                return true;
            } catch (IOException refused) {
                problem = refused.getMessage();
                return false;
            }
        }

        /**
         * Returns the outcome if the echo was not sent. Echoes to dead neighbours stay in their socket's send buffer until ARP gives up, so
         * a full socket is passed over.
         */
        Optional<Outcome> send(InetAddress address, long number) {
            for (int i = 0; i < SOCKETS_MAX; i++) {
                if (i == sockets.size() && !open()) {
                    return Optional.of(Outcome.unknown(problem));
                }
                int error = sockets.get(i).send(address, number);
                if (error != LibC.EAGAIN && error != LibC.ENOBUFS) {
                    return error == 0
                            ? Optional.empty()
                            : Optional.of(Outcome.failed("cannot send: " + LibC.strerror(error)));
                }
            }
            return Optional.of(
                    Outcome.unknown(
                            "this host has no buffer space to send the echo: raise sysctl net.core.wmem_default, or ping fewer dead hosts"));
        }
    }

    private EchoProbe(EventLoop loop, Clock clock, long cookie) {
        this.loop = loop;
        this.clock = clock;
        this.four = new Door(false, cookie);
        this.six = new Door(true, cookie + 1);
    }

    /** @param cookie random */
    public static EchoProbe ofAddresses(EventLoop loop, Clock clock, long cookie) {
        return new EchoProbe(loop, clock, cookie);
    }

    @Override
    public Attempt start(InetAddress to, Consumer<Outcome> answer) {
        Run run = new Run(answer);
        run.send(to);
        return run;
    }

    /** One echo, on the loop. */
    private final class Run implements Attempt {
        private final Consumer<Outcome> answer;
        private long number;
        private long sentNanos;
        private boolean done;

        Run(Consumer<Outcome> answer) {
            this.answer = answer;
        }

        void send(InetAddress address) {
            Door door = address instanceof Inet6Address ? six : four;
            if (door.sockets.isEmpty() && !door.open()) {
                finish(Outcome.unknown(door.problem));
                return;
            }
            if (!reading) {
                readClocks();
            }
            number = ++lastNumber;
            awaited.put(number, this);
            sentNanos = clock.monotonicNanos();
            door.send(address, number).ifPresentOrElse(this::finish, EchoProbe.this::readSoon);
        }

        void onReply(OptionalLong stampNanos, long nowNanos) {
            long arrived = stampNanos.isPresent()
                    ? stamps.likeliestArrival(stampNanos.getAsLong(), sentNanos, nowNanos)
                    : nowNanos;
            finish(Outcome.answered(Math.max(0, arrived - sentNanos)));
        }

        private void finish(Outcome outcome) {
            if (!done) {
                done = true;
                awaited.remove(number);
                answer.accept(outcome);
            }
        }

        @Override
        public Outcome abandon() {
            read(); // what lies in the socket came in time: the kernel's stamp says so
            done = true;
            awaited.remove(number);
            return Outcome.failed("no echo reply");
        }
    }

    private void readSoon() {
        if (!reading) {
            reading = true;
            loop.schedule(this::onSlot, SLOT_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void onSlot() {
        reading = false;
        read();
        if (!awaited.isEmpty()) {
            readSoon();
        }
    }

    void read() {
        readClocks();
        for (Door door : List.of(four, six)) {
            List.copyOf(door.sockets).forEach(socket -> socket.receive(this::onReply));
        }
    }

    private void readClocks() {
        long before = clock.monotonicNanos();
        long wall = clock.wallNanos();
        stamps.reading(before, wall, clock.monotonicNanos());
    }

    private void onReply(Long number, OptionalLong stampNanos) {
        Run run = awaited.get(number);
        if (run != null) {
            run.onReply(stampNanos, clock.monotonicNanos());
        }
    }

    @Override
    public void close() {
        for (Door door : new Door[] {four, six}) {
            door.sockets.forEach(EchoSocket::close);
            door.sockets.clear();
        }
    }
}
