package io.gossamer.diagnosis.source;

import io.gossamer.inventory.LocalCallers;
import io.gossamer.proto.SocketSample;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.HostDirectory;
import io.gossamer.topology.Inquiry;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Product;
import io.gossamer.topology.Source;
import io.gossamer.topology.WorkloadName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.Stream;

/** Observes who waits for whom, whose connections do not open, who holds them, and which programs have stopped. Thread-safe. */
public final class SocketSource implements Source {
    /** The present state is the median of the samples of this time. */
    private static final long RECENT_MILLIS = 7_000;

    private static final long STALE_MILLIS = 60_000;

    /** History keeps one sample of this time, so that the quick samples of an incident do not outweigh the usual. */
    private static final long SPACING_MILLIS = 19_000;

    private static final long EDGE_MILLIS = Duration.ofHours(6).toMillis();
    private static final long ESTABLISHED_MILLIS = Duration.ofMinutes(2).toMillis();
    /** From here on, Linux hands out ports to programs that ask for any. */
    private static final int RANDOM_PORT_MIN = 32_768;

    private static final int EDGES_MAX = 2_000;
    private static final double RISE_FACTOR = 2;
    private static final double BUSY_CORES_MIN = 0.7;
    private static final double HOGGED_SHARE_MIN = 0.7;

    /** More than a new connection may send before its first acknowledgement. */
    private static final double UNSENT_BYTES_MIN = 16_384;

    /** Waits that came and went this often, and that fill this share of the samples, are routine. */
    private static final int ROUTINE_RUNS_MIN = 4;

    private static final double ROUTINE_SHARE_MIN = 0.15;

    private record Relation(Entity from, Edge.Kind kind, Entity to) {}

    /** Something that every sample measures, and that is 0 where a sample lacks it. */
    private record Gauge(Entity entity, Observation.Kind kind, Optional<Entity> other) {}

    /** The trouble that a repair has ended stays in the facts for less than this. */
    private static final long FULL_QUEUE_MILLIS = 150_000;

    private final String node;
    private final Deque<SocketSample> history = new ArrayDeque<>();
    private final Deque<SocketSample> recent = new ArrayDeque<>();
    private final Restarts restarts = new Restarts();
    private final Resends resends;

    /** When each last held, the longest ago first. */
    private final Map<Relation, Long> relations = new LinkedHashMap<>(16, 0.75f, true);

    /** A listener on a random port. One without an owner counts from its first use. */
    private record RandomPort(long sinceMillis, boolean called) {
        RandomPort merge(RandomPort later) {
            return new RandomPort(Math.min(sinceMillis, later.sinceMillis), called || later.called);
        }
    }

    private final Map<Relation, RandomPort> randomPorts = new HashMap<>();

    /** What had started before this may have replaced nothing, and the time before it is unknown. */
    private long firstSampleMillis = Long.MAX_VALUE;

    public SocketSource(String node) {
        this.node = node;
        resends = new Resends(node);
    }

    public synchronized void add(SocketSample sample) {
        long now = sample.getAtMillis();
        recent.removeIf(each -> now - each.getAtMillis() > RECENT_MILLIS || each.getAtMillis() > now);
        history.removeIf(each -> now - each.getAtMillis() > Inquiry.HISTORY_MILLIS || each.getAtMillis() > now);
        recent.add(sample);
        firstSampleMillis = Math.min(firstSampleMillis, now);
        restarts.add(sample);
        resends.add(sample);
        forgetFormerNames(sample);
        if (history.isEmpty() || now - history.getLast().getAtMillis() >= SPACING_MILLIS) {
            history.add(sample);
        }
        sample.getAddressesList()
                .forEach(address -> relations.put(
                        new Relation(Entity.endpoint(node, address, 0), Edge.Kind.RESOLVES_TO, Entity.host(node)),
                        now));
        for (SocketSample.Instance instance : sample.getInstancesList()) {
            Entity entity = Entity.instance(node, instance.getName());
            boolean known = relations.put(new Relation(entity, Edge.Kind.RUNS_ON, Entity.host(node)), now) != null;
            if (!instance.getService().isEmpty()) {
                relations.put(new Relation(entity, Edge.Kind.INSTANCE_OF, Entity.service(instance.getService())), now);
            }
            for (SocketSample.Listener listener : instance.getListenersList()) {
                Relation listens = new Relation(entity, Edge.Kind.LISTENS_ON, endpoint(listener));
                relations.put(listens, now);
                if (listener.getPort() >= RANDOM_PORT_MIN) {
                    boolean called = listener.getCalled() || hasKnownClient(instance, listener, sample);
                    long sinceMillis = !known && instance.getStartedMillis() > 0
                            ? instance.getStartedMillis()
                            : called || !instance.getName().startsWith("port ") ? now : Long.MAX_VALUE;
                    randomPorts.merge(listens, new RandomPort(sinceMillis, called), RandomPort::merge);
                }
            }
        }
        sample.getFlowsList()
                .forEach(flow -> callers(flow).stream()
                        // All containers share a name server, which does not make them one application.
                        .filter(caller ->
                                flow.getPort() != Product.DNS_PORT || !WorkloadName.hasNamespace(caller.name()))
                        .forEach(caller -> relations.put(new Relation(caller, Edge.Kind.CALLS, endpoint(flow)), now)));
        // Calls go first, so that a crawler does not erase the listeners of a server that has stopped.
        relations.keySet().removeIf(relation -> relations.size() > EDGES_MAX && relation.kind() == Edge.Kind.CALLS);
        relations
                .values()
                .removeIf(millis -> relations.size() > EDGES_MAX || now - millis > EDGE_MILLIS || millis > now);
        randomPorts.keySet().retainAll(relations.keySet());
    }

    /** A process may only talk to itself, as root's writer of a class archive does. */
    private static boolean hasKnownClient(
            SocketSample.Instance server, SocketSample.Listener listener, SocketSample sample) {
        return (!listener.getMainClient().isEmpty() && !HostDirectory.isLocal(listener.getMainClient()))
                || sample.getFlowsList().stream()
                        .anyMatch(flow -> flow.getPort() == listener.getPort()
                                && flow.getCallersCount() > 0
                                && !flow.getCallersList().contains(server.getName())
                                && !flow.getCallersList().contains(LocalCallers.DAEMON));
    }

    /**
     * A program is renamed when its pod or service becomes known, and a listener may pass to another program. The former name must not seem
     * to stop when that listener closes later.
     */
    private void forgetFormerNames(SocketSample sample) {
        Map<Entity, Long> holderStartedMillis = new HashMap<>();
        Set<Relation> current = new HashSet<>();
        for (SocketSample.Instance instance : sample.getInstancesList()) {
            // A listener without a known owner may still be the same program's.
            if (!instance.getName().startsWith("port ")) {
                instance.getListenersList()
                        .forEach(listener -> holderStartedMillis.put(endpoint(listener), instance.getStartedMillis()));
            }
            instance.getListenersList()
                    .forEach(listener -> current.add(new Relation(
                            Entity.instance(node, instance.getName()), Edge.Kind.LISTENS_ON, endpoint(listener))));
        }
        Set<Entity> renamed = new HashSet<>();
        relations.entrySet().removeIf(entry -> {
            Relation relation = entry.getKey();
            Long startedMillis = holderStartedMillis.get(relation.to());
            if (relation.kind() != Edge.Kind.LISTENS_ON || startedMillis == null || current.contains(relation)) {
                return false;
            }
            if (startedMillis <= entry.getValue()) {
                renamed.add(relation.from());
            }
            return true;
        });
        sample.getInstancesList().forEach(instance -> renamed.remove(Entity.instance(node, instance.getName())));
        relations.keySet().removeIf(relation -> renamed.contains(relation.from()));
    }

    /** The samples that stand for the last hour, oldest first. */
    public synchronized List<SocketSample> history() {
        return List.copyOf(history);
    }

    private Entity endpoint(SocketSample.Listener listener) {
        return Entity.endpoint(node, listener.getAddress(), listener.getPort());
    }

    private Entity endpoint(SocketSample.Flow flow) {
        return Entity.endpoint(node, flow.getAddress(), flow.getPort());
    }

    private List<Entity> callers(SocketSample.Flow flow) {
        return flow.getCallersCount() == 0
                ? List.of(Entity.host(node))
                : flow.getCallersList().stream()
                        .map(name -> Entity.instance(node, name))
                        .toList();
    }

    @Override
    public synchronized void observe(Inquiry inquiry, Facts facts) {
        if (recent.isEmpty() || inquiry.nowMillis() - recent.getLast().getAtMillis() > STALE_MILLIS) {
            return;
        }
        relations.forEach((relation, millis) -> facts.add(relation.from(), relation.kind(), relation.to(), millis));
        resends.observe(inquiry, facts);
        observeListeners(recent.getLast(), facts);
        endedWorkers()
                .forEach((name, millis) -> facts.add(Observation.of(
                        Entity.instance(node, name),
                        Observation.Kind.STOPPED,
                        millis,
                        recent.getLast().getAtMillis())));
        recent.getLast().getInstancesList().forEach(instance -> observeProcess(instance, inquiry, facts));
        recent.getLast()
                .getFlowsList()
                .forEach(flow -> callers(flow)
                        .forEach(caller -> flow.getLocalPortsList()
                                .forEach(port -> facts.add(Observation.of(
                                                caller,
                                                Observation.Kind.CONNECTS_FROM,
                                                inquiry.nowMillis(),
                                                inquiry.nowMillis())
                                        .measuring(port, 0)
                                        .pointingAt(endpoint(flow))))));
        // One sample may have caught a passing moment, or may predate the fault.
        if (recent.size() > 1) {
            facts.add(Observation.of(
                    Entity.host(node),
                    Observation.Kind.SAMPLED,
                    recent.getFirst().getAtMillis(),
                    inquiry.nowMillis()));
            observeGauges(inquiry, facts);
        }
    }

    private void observeListeners(SocketSample latest, Facts facts) {
        Set<Entity> open = new HashSet<>();
        Set<String> listening = new HashSet<>();
        Set<String> running = new HashSet<>();
        latest.getInstancesList().forEach(instance -> running.add(instance.getName()));
        latest.getInstancesList()
                .forEach(instance -> instance.getListenersList().forEach(listener -> {
                    open.add(endpoint(listener));
                    if (instance.getStartedMillis() > 0) {
                        listening.add(instance.getName());
                    }
                }));
        Map<Entity, Long> stopped = new LinkedHashMap<>();
        relations.forEach((relation, millis) -> {
            if (relation.kind() == Edge.Kind.LISTENS_ON
                    && !open.contains(relation.to())
                    && isMissed(
                            relation, millis, running.contains(relation.from().name()))) {
                if (listening.contains(relation.from().name())) {
                    facts.add(Observation.of(relation.from(), Observation.Kind.CLOSED, millis, latest.getAtMillis())
                            .measuring(1 + restarts.of(relation.from().name()), 0)
                            .pointingAt(relation.to()));
                    newAddress(relation, millis, latest)
                            .ifPresent(address -> facts.add(Observation.of(
                                            relation.from(), Observation.Kind.MOVED, millis, latest.getAtMillis())
                                    .quoting(address)
                                    .pointingAt(relation.to())));
                } else {
                    stopped.merge(relation.from(), millis, Math::max);
                }
            }
        });
        stopped.forEach((instance, millis) ->
                facts.add(Observation.of(instance, Observation.Kind.STOPPED, millis, latest.getAtMillis())
                        .measuring(1 + restarts.of(instance.name()), 0)));
    }

    /** Programs open and close random ports for their own purposes. One matters if it has lasted, and was called or ended with its program. */
    private boolean isMissed(Relation listens, long lastMillis, boolean running) {
        RandomPort port = randomPorts.get(listens);
        return port == null || (lastMillis - port.sinceMillis() >= ESTABLISHED_MILLIS && (port.called() || !running));
    }

    /** A container or a Service that is made again may get another address for the same port. */
    private Optional<String> newAddress(Relation closed, long closedMillis, SocketSample latest) {
        Function<SocketSample, List<String>> addresses = sample -> sample.getInstancesList().stream()
                .filter(instance -> instance.getName().equals(closed.from().name()))
                .flatMap(instance -> instance.getListenersList().stream())
                .filter(listener -> listener.getPort() == closed.to().port())
                .map(SocketSample.Listener::getAddress)
                .filter(address -> !HostDirectory.isLocal(address)
                        && !List.of("0.0.0.0", "::").contains(address))
                .toList();
        return history.stream()
                .filter(sample -> sample.getAtMillis() <= closedMillis)
                .reduce((earlier, later) -> later)
                .map(addresses)
                .filter(before -> before.contains(closed.to().name()))
                .flatMap(before -> addresses.apply(latest).stream()
                        .filter(address -> !before.contains(address))
                        .findFirst());
    }

    /** The programs without a listener that are gone after minutes of running, with the time at which each last ran. */
    public synchronized Map<String, Long> endedWorkers() {
        SocketSample latest = recent.isEmpty() ? SocketSample.getDefaultInstance() : recent.getLast();
        Map<String, Long> ended = new LinkedHashMap<>();
        Set<String> gone = new TreeSet<>();
        history.forEach(sample -> sample.getInstancesList().stream()
                .filter(each -> each.getStartedMillis() > 0
                        && sample.getAtMillis() - each.getStartedMillis() >= ESTABLISHED_MILLIS)
                .forEach(each -> gone.add(each.getName())));
        latest.getInstancesList().forEach(each -> gone.remove(each.getName()));
        relations.keySet().stream()
                .filter(relation -> relation.kind() == Edge.Kind.LISTENS_ON)
                .forEach(relation -> gone.remove(relation.from().name()));
        relations.forEach((relation, millis) -> {
            if (relation.kind() == Edge.Kind.RUNS_ON
                    && gone.contains(relation.from().name())
                    && latest.getAtMillis() - millis > RECENT_MILLIS) {
                ended.put(relation.from().name(), millis);
            }
        });
        return ended;
    }

    private void observeProcess(SocketSample.Instance instance, Inquiry inquiry, Facts facts) {
        Entity entity = Entity.instance(node, instance.getName());
        Function<Observation.Kind, Observation> now =
                kind -> Observation.of(entity, kind, inquiry.onsetMillis(), inquiry.nowMillis());
        if (instance.getLoopbackOnly()) {
            facts.add(now.apply(Observation.Kind.LOOPBACK));
        }
        if (instance.hasLock()) {
            SocketSample.Lock lock = instance.getLock();
            facts.add(Observation.of(
                            entity,
                            Observation.Kind.LOCKED,
                            lock.getSinceMillis(),
                            recent.getLast().getAtMillis())
                    .measuring(lock.getWaiting(), 0)
                    .quoting(lock.getActivity())
                    .pointingAt(Entity.endpoint(node, lock.getHolderAddress(), lock.getHolderPort())));
        }
        if (instance.getSuspended()) {
            long ranMillis = Stream.concat(history.stream(), recent.stream())
                    .filter(sample -> sample.getInstancesList().stream()
                            .anyMatch(each -> each.getName().equals(instance.getName()) && !each.getSuspended()))
                    .mapToLong(SocketSample::getAtMillis)
                    .reduce(inquiry.onsetMillis(), Math::max);
            facts.add(Observation.of(entity, Observation.Kind.FROZEN, ranMillis, inquiry.nowMillis()));
        }
        if (instance.getStartedMillis() > firstSampleMillis
                && inquiry.nowMillis() - instance.getStartedMillis() < Inquiry.HISTORY_MILLIS) {
            boolean ranBefore = history.stream()
                    .filter(sample -> sample.getAtMillis() < instance.getStartedMillis())
                    .flatMap(sample -> sample.getInstancesList().stream())
                    .anyMatch(earlier -> earlier.getName().equals(instance.getName()));
            facts.add(Observation.of(
                            entity, Observation.Kind.STARTED, instance.getStartedMillis(), instance.getStartedMillis())
                    .measuring(ranBefore ? 2 : 1, 0));
        }
        if (hadFullQueue(instance.getName(), inquiry)) {
            facts.add(now.apply(Observation.Kind.QUEUE_FULL));
        }
        int open = instance.getListenersList().stream()
                .mapToInt(SocketSample.Listener::getOpen)
                .sum();
        instance.getListenersList().stream()
                .filter(listener ->
                        listener.getOpen() > 0 || !listener.getMainClient().isEmpty())
                .max(Comparator.comparingInt(SocketSample.Listener::getOpen))
                .ifPresent(listener -> {
                    Observation connected =
                            now.apply(Observation.Kind.CONNECTED).measuring(open, 0);
                    facts.add(
                            listener.getMainClient().isEmpty()
                                    ? connected
                                    : connected.pointingAt(Entity.endpoint(node, listener.getMainClient(), 0)));
                });
    }

    /** The connects that a full queue has dropped still show after the repair, and would then look like those on a blocked path. */
    private boolean hadFullQueue(String name, Inquiry inquiry) {
        long sinceMillis = Math.max(inquiry.onsetMillis(), inquiry.nowMillis() - FULL_QUEUE_MILLIS);
        return Stream.concat(
                        Stream.of(recent.getLast()),
                        Stream.concat(history.stream(), recent.stream())
                                .filter(sample -> sample.getAtMillis() >= sinceMillis))
                .flatMap(sample -> sample.getInstancesList().stream())
                .filter(instance -> instance.getName().equals(name))
                .flatMap(instance -> instance.getListenersList().stream())
                .anyMatch(listener -> listener.getBacklog() > 0 && listener.getQueued() >= listener.getBacklog());
    }

    /** Long polls and pools always look as if they waited, so only a rise above the usual counts. */
    private void observeGauges(Inquiry inquiry, Facts facts) {
        NavigableMap<Long, Map<Gauge, Double>> past = new TreeMap<>();
        history.forEach(sample -> past.put(sample.getAtMillis(), gauges(sample)));
        Collection<Map<Gauge, Double>> before =
                past.headMap(inquiry.sinceMillis()).values();
        List<Map<Gauge, Double>> now = recent.stream().map(this::gauges).toList();
        for (Gauge gauge :
                before.isEmpty() ? Set.<Gauge>of() : now.get(now.size() - 1).keySet()) {
            double usual = median(before, gauge);
            double limit = RISE_FACTOR * usual
                    + switch (gauge.kind()) {
                        case BUSY -> BUSY_CORES_MIN;
                        case HOGS -> HOGGED_SHARE_MIN;
                        case BACKED_UP -> UNSENT_BYTES_MIN;
                        default -> 1;
                    };
            // A lasting connection or a pending lookup counts from its second sample, so the first of two cannot show
            // it.
            boolean skipFirst =
                    (gauge.kind() == Observation.Kind.KEEPS_OPEN || gauge.kind() == Observation.Kind.LOOKS_UP)
                            && now.size() == 2;
            double value = median(skipFirst ? now.subList(1, 2) : now, gauge);
            if (value >= limit
                    && (gauge.kind() != Observation.Kind.KEEPS_OPEN || usual == 0)
                    && !(List.of(Observation.Kind.WAITS, Observation.Kind.OWES).contains(gauge.kind())
                            && isRoutine(before, gauge, value))) {
                long onset = past.descendingMap().entrySet().stream()
                        .takeWhile(each -> each.getValue().getOrDefault(gauge, 0.0) >= limit)
                        .mapToLong(Map.Entry::getKey)
                        .reduce(recent.getFirst().getAtMillis(), Math::min);
                facts.add(new Observation(
                        gauge.entity(), gauge.kind(), onset, inquiry.nowMillis(), value, usual, "", gauge.other()));
            }
        }
    }

    /** A heartbeat waits in too few samples to move their median. */
    private static boolean isRoutine(Collection<Map<Gauge, Double>> samples, Gauge gauge, double value) {
        int high = 0;
        int runs = 0;
        boolean wasHigh = false;
        for (Map<Gauge, Double> sample : samples) {
            boolean isHigh = sample.getOrDefault(gauge, 0.0) >= value;
            high += isHigh ? 1 : 0;
            runs += isHigh && !wasHigh ? 1 : 0;
            wasHigh = isHigh;
        }
        return runs >= ROUTINE_RUNS_MIN && high >= ROUTINE_SHARE_MIN * samples.size();
    }

    private static double median(Collection<Map<Gauge, Double>> samples, Gauge gauge) {
        return samples.stream()
                .mapToDouble(sample -> sample.getOrDefault(gauge, 0.0))
                .sorted()
                .toArray()[(samples.size() - 1) / 2];
    }

    /** Many libraries connect two sockets of their own over loopback, to wake a thread. Nothing ever answers there. */
    private static boolean isSocketPair(SocketSample.Flow flow, SocketSample sample) {
        return flow.getPort() >= RANDOM_PORT_MIN
                && HostDirectory.isLocal(flow.getAddress())
                && sample.getInstancesList().stream()
                        .flatMap(instance -> instance.getListenersList().stream())
                        .noneMatch(listener -> listener.getPort() == flow.getPort());
    }

    private Map<Gauge, Double> gauges(SocketSample sample) {
        Map<Gauge, Double> gauges = new LinkedHashMap<>();
        ObjDoubleConsumer<Gauge> add = (gauge, value) -> {
            if (value > 0) {
                gauges.merge(gauge, value, Double::sum);
            }
        };
        for (SocketSample.Instance instance : sample.getInstancesList()) {
            Entity entity = Entity.instance(node, instance.getName());
            add.accept(new Gauge(entity, Observation.Kind.BUSY, Optional.empty()), instance.getCpuCores());
            add.accept(new Gauge(entity, Observation.Kind.OWES, Optional.empty()), instance.getOwedReplies());
            add.accept(
                    new Gauge(entity, Observation.Kind.HOGS, Optional.empty()),
                    sample.getCores() == 0 ? 0 : instance.getCpuCores() / sample.getCores());
            instance.getListenersList()
                    .forEach(listener -> add.accept(
                            new Gauge(entity, Observation.Kind.QUEUED, Optional.empty()), listener.getQueued()));
            instance.getUnsentBytesMap()
                    .forEach((peer, bytes) -> add.accept(
                            new Gauge(entity, Observation.Kind.BACKED_UP, Optional.of(Entity.endpoint(node, peer, 0))),
                            bytes));
        }
        for (SocketSample.Flow flow : sample.getFlowsList()) {
            if (isSocketPair(flow, sample)) {
                continue;
            }
            Optional<Entity> callee = Optional.of(endpoint(flow));
            for (Entity caller : callers(flow)) {
                add.accept(new Gauge(caller, Observation.Kind.WAITS, callee), flow.getWaiting());
                add.accept(new Gauge(caller, Observation.Kind.UNANSWERED, callee), flow.getUnanswered());
                add.accept(new Gauge(caller, Observation.Kind.LOOKS_UP, callee), flow.getLookups());
                add.accept(new Gauge(caller, Observation.Kind.HOLDS, callee), flow.getOpen());
                // A Unix socket does not tell which end sent last, and a TLS server sends its session tickets after the
                // first request.
                add.accept(
                        new Gauge(caller, Observation.Kind.KEEPS_OPEN, callee),
                        Product.atPort(flow.getPort()).isEmpty() ? flow.getLasting() : 0);
            }
        }
        return gauges;
    }
}
