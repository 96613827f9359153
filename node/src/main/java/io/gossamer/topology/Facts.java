package io.gossamer.topology;

import io.gossamer.proto.TopologyPart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collects the edges and observations of sources, and carries them between nodes. Not thread-safe. */
public final class Facts {
    /** Of edges, and of observations. This keeps one node's part to about a megabyte. */
    private static final int SENT_MAX = 2_000;

    /** Of pairs with measured calls, the busiest. */
    private static final int CALLS_SENT_MAX = 200;

    private final List<PairCalls> calls = new ArrayList<>();
    final List<Edge> edges = new ArrayList<>();
    final List<Observation> observations = new ArrayList<>();

    public void add(Entity from, Edge.Kind kind, Entity to, long lastMillis) {
        edges.add(new Edge(from, kind, to, lastMillis));
    }

    public void add(Observation observation) {
        observations.add(observation);
    }

    public void add(PairCalls pair) {
        calls.add(pair);
    }

    public List<PairCalls> calls() {
        return List.copyOf(calls);
    }

    public void removeIf(Predicate<Observation> unwanted) {
        observations.removeIf(unwanted);
    }

    public void addAll(Facts other) {
        calls.addAll(other.calls);
        edges.addAll(other.edges);
        observations.addAll(other.observations);
    }

    /** Adds another node's part, whose ages count from {@code nowMillis}. */
    public void addAll(TopologyPart part, long nowMillis) {
        for (TopologyPart.Calls each : part.getCallsList()) {
            decode(each.getCaller())
                    .ifPresent(caller -> decode(each.getCallee())
                            .filter(callee -> each.getSeconds() > 0)
                            .ifPresent(callee -> add(new PairCalls(
                                    caller,
                                    callee,
                                    each.getNow(),
                                    each.getSeconds(),
                                    each.getUsual(),
                                    each.getUsualSeconds(),
                                    each.getEstimated()))));
        }
        for (TopologyPart.Edge edge : part.getEdgesList()) {
            Optional<Edge.Kind> kind = named(Edge.Kind.values(), edge.getKind());
            Optional<Entity> from = decode(edge.getFrom());
            Optional<Entity> to = decode(edge.getTo());
            if (kind.isPresent() && from.isPresent() && to.isPresent()) {
                add(from.get(), kind.get(), to.get(), nowMillis - edge.getLastAgeMillis());
            }
        }
        for (TopologyPart.Observation each : part.getObservationsList()) {
            Optional<Observation.Kind> kind = named(Observation.Kind.values(), each.getKind());
            Optional<Entity> entity = decode(each.getEntity());
            if (kind.isPresent() && entity.isPresent()) {
                add(new Observation(
                        entity.get(),
                        kind.get(),
                        nowMillis - each.getOnsetAgeMillis(),
                        nowMillis - each.getLastAgeMillis(),
                        each.getValue(),
                        each.getUsual(),
                        each.getQuotation(),
                        decode(each.getPointsAt())));
            }
        }
    }

    public TopologyPart toPart(long nowMillis) {
        TopologyPart.Builder part = TopologyPart.newBuilder();
        edges.stream()
                .sorted(Comparator.comparing((Edge edge) -> edge.kind() == Edge.Kind.CALLS)
                        .thenComparing(edge -> -edge.lastMillis()))
                .limit(SENT_MAX)
                .forEach(edge -> part.addEdgesBuilder()
                        .setKind(edge.kind().name())
                        .setFrom(encode(edge.from()))
                        .setTo(encode(edge.to()))
                        .setLastAgeMillis(nowMillis - edge.lastMillis()));
        observations.stream().limit(SENT_MAX).forEach(each -> {
            TopologyPart.Observation.Builder sent = part.addObservationsBuilder()
                    .setKind(each.kind().name())
                    .setEntity(encode(each.entity()))
                    .setOnsetAgeMillis(nowMillis - each.onsetMillis())
                    .setLastAgeMillis(nowMillis - each.lastMillis())
                    .setValue(each.value())
                    .setUsual(each.usual())
                    .setQuotation(each.quotation());
            each.pointsAt().map(Facts::encode).ifPresent(sent::setPointsAt);
        });
        calls.stream()
                .sorted(Comparator.comparingLong((PairCalls each) -> -CallTotals.failed(each.now()))
                        .thenComparingLong(each -> -(long) each.usual().getSucceeded()))
                .limit(CALLS_SENT_MAX)
                .forEach(each -> part.addCallsBuilder()
                        .setCaller(encode(each.caller()))
                        .setCallee(encode(each.callee()))
                        .setNow(each.now())
                        .setSeconds(each.seconds())
                        .setUsual(each.usual())
                        .setUsualSeconds(each.usualSeconds())
                        .setEstimated(each.estimated()));
        return part.build();
    }

    /** Those that are known to run somewhere, or to have done so. */
    public List<Entity> instances() {
        return edges.stream()
                .map(Edge::from)
                .filter(from -> from.is(Entity.Kind.INSTANCE))
                .distinct()
                .toList();
    }

    public List<Observation> observations() {
        return List.copyOf(observations);
    }

    /** The addresses and names that are pointed at, and then those that are called. */
    public List<String> addresses() {
        return Stream.concat(
                        observations.stream().flatMap(each -> each.pointsAt().stream()),
                        edges.stream()
                                .filter(edge -> edge.kind() == Edge.Kind.CALLS
                                        || edge.from().is(Entity.Kind.DEPENDENCY))
                                .map(Edge::to))
                .filter(entity -> entity.is(Entity.Kind.ENDPOINT) && !entity.isUnixSocket())
                .map(Entity::name)
                .distinct()
                .toList();
    }

    private static TopologyPart.Entity encode(Entity entity) {
        return TopologyPart.Entity.newBuilder()
                .setKind(entity.kind().name())
                .setNode(entity.node())
                .setName(entity.name())
                .setPort(entity.port())
                .setEnvironment(entity.service().environment())
                .setNamespace(entity.service().namespace())
                .build();
    }

    private static Optional<Entity> decode(TopologyPart.Entity entity) {
        return named(Entity.Kind.values(), entity.getKind())
                .map(kind -> kind == Entity.Kind.SERVICE
                        ? Entity.service(
                                new ServiceId(entity.getName(), entity.getEnvironment(), entity.getNamespace()))
                        : new Entity(kind, entity.getNode(), entity.getName(), entity.getPort()));
    }

    private static <E extends Enum<E>> Optional<E> named(E[] values, String name) {
        return Stream.of(values).filter(value -> value.name().equals(name)).findFirst();
    }
}
