package io.gossamer.network.targets.probe;

import io.gossamer.core.outbound.Resolver;
import io.gossamer.network.targets.spec.Outcome;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;

/**
 * Addresses of names, as this host looks them up, files and all: on threads that may wait for a name server.
 *
 * <p>A silent name server holds its thread for up to half a minute, so each name has one of its own, and one only: whoever asks for it
 * again waits for the same answer.
 */
final class Lookup {
    /** So many name servers may be silent before a name waits for another one. */
    static final int RUNNING_MAX = 32;

    static final int NAMES_MAX = 256;

    private final Executor names;
    private final EventLoop loop;
    private final Map<String, Search> searches = new HashMap<>();
    private final ArrayDeque<Search> waiting = new ArrayDeque<>();
    private int running;

    /** @param names runs at once whatever it is given; it never has more than {@link #RUNNING_MAX} */
    Lookup(Executor names, EventLoop loop) {
        this.names = names;
        this.loop = loop;
    }

    /** One name, and who wants to know. */
    private static final class Search {
        private final String host;
        private final LinkedHashSet<Asked> askers = new LinkedHashSet<>();
        private boolean runs;
        private volatile String resolver = NameServers.UNKNOWN;

        Search(String host) {
            this.host = host;
        }
    }

    /** What somebody waits for. */
    static final class Asked {
        private final Search search;
        private final BiConsumer<List<InetAddress>, Outcome> then;

        private Asked(Search search, BiConsumer<List<InetAddress>, Outcome> then) {
            this.search = search;
            this.then = then;
        }

        /** To be called when there is no more time, instead of waiting on. A name that only stood in line says nothing of its target. */
        Outcome late() {
            search.askers.remove(this);
            return search.runs
                    ? Outcome.unresolved(search.resolver)
                    : Outcome.unknown("too many name lookups are pending on this node");
        }
    }

    /** On the loop; {@code then} is called there, at once for a literal, with an address or with why there is none. */
    Asked start(String host, BiConsumer<List<InetAddress>, Outcome> then) {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        Search search = searches.getOrDefault(host, new Search(host));
        Asked asked = new Asked(search, then);
        if (literal != null && !host.contains("%")) {
            search.runs = true;
            try {
                then.accept(List.of(InetAddress.getByAddress(literal)), null);
            } catch (UnknownHostException impossible) {
                throw new AssertionError("an address must have 4 or 16 bytes", impossible);
            }
        } else if (searches.size() >= NAMES_MAX && !searches.containsKey(host)) {
            then.accept(null, Outcome.unknown("too many names are being looked up"));
        } else {
            search.askers.add(asked);
            if (searches.putIfAbsent(host, search) == null) {
                waiting.add(search);
                runNext();
            }
        }
        return asked;
    }

    private void runNext() {
        while (running < RUNNING_MAX && !waiting.isEmpty()) {
            Search next = waiting.remove();
            next.runs = true;
            running++;
            try {
                names.execute(() -> resolve(next));
            } catch (RejectedExecutionException stopping) {
                end(next, null, Outcome.unknown("this node is stopping"));
            } catch (OutOfMemoryError noThread) {
                end(next, null, Outcome.unknown("this node cannot start a thread for the name lookup"));
            }
        }
    }

    private void resolve(Search search) {
        search.resolver = NameServers.describe();
        try {
            finish(search, Resolver.system(search.host), null);
        } catch (UnknownHostException failure) {
            finish(
                    search,
                    null,
                    NameServers.gaveNoAnswer(failure)
                            ? Outcome.unresolved(search.resolver)
                            : Outcome.failed("host name not found"));
        }
    }

    private void finish(Search search, List<InetAddress> addresses, Outcome why) {
        loop.execute(() -> {
            end(search, addresses, why);
            runNext();
        });
    }

    private void end(Search search, List<InetAddress> addresses, Outcome why) {
        running--;
        searches.remove(search.host);
        List.copyOf(search.askers).forEach(asked -> asked.then.accept(addresses, why));
    }
}
