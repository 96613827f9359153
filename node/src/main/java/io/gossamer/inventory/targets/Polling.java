package io.gossamer.inventory.targets;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.DiscoveredTargets;
import io.gossamer.proto.DiscoveredTargetsRequest;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Fetches targets in the background, and keeps the last ones while that fails. */
public final class Polling implements Discovery {
    private static final Duration RETRY_MAX = Duration.ofSeconds(30);

    private static final Duration BORROW_PERIOD = Duration.ofSeconds(5);

    /** A list seems newer by its time in transit, which must not make nodes pass it back and forth. */
    private static final long TRANSIT_MILLIS = 1_000;

    private static final Pattern LOOPBACK =
            Pattern.compile("(https?://)?(localhost\\.?|127\\.[\\d.]+|0\\.0\\.0\\.0|\\[::1])(:\\d+)?");

    private record Answer(List<TargetGroup> groups, long nanos) {}

    /** Equal on the nodes that ask the same. */
    public final String question;

    private final String source;
    private final Duration period;
    private final Clock clock;
    private final Supplier<CompletableFuture<List<TargetGroup>>> fetch;
    private @Nullable CompletableFuture<?> pending;
    private long startedNanos;
    private long borrowNanos;
    private volatile Optional<Answer> answer = Optional.empty();
    private volatile String problem = "";

    public Polling(
            String source,
            String question,
            Duration period,
            Clock clock,
            Supplier<CompletableFuture<List<TargetGroup>>> fetch) {
        this.source = source;
        this.period = period;
        this.clock = clock;
        this.fetch = fetch;
        this.question = question;
        borrowNanos = clock.monotonicNanos();
    }

    @Override
    public List<TargetGroup> groups(Consumer<String> problems) {
        long now = clock.monotonicNanos();
        long wait = problem.isEmpty() ? period.toNanos() : Math.min(period.toNanos(), RETRY_MAX.toNanos());
        if (pending == null || (pending.isDone() && now - startedNanos >= wait)) {
            startedNanos = now;
            pending = fetch.get().whenComplete((found, failure) -> {
                if (failure == null) {
                    keepIfNewest(new Answer(found, clock.monotonicNanos()));
                }
                problem = failure == null
                        ? ""
                        : "cannot get the targets of " + source + ": "
                                + CallFailure.of(failure).getMessage();
            });
        }
        Optional.of(problem).filter(text -> !text.isEmpty()).ifPresent(problems);
        return answer.map(Answer::groups).orElse(List.of());
    }

    @Override
    public List<Polling> pollings() {
        return List.of(this);
    }

    private synchronized void keepIfNewest(Answer next) {
        if (answer.isEmpty() || next.nanos - answer.get().nanos >= 0) {
            answer = Optional.of(next);
        }
    }

    private long ageMillis(Answer of) {
        return (clock.monotonicNanos() - of.nanos) / 1_000_000;
    }

    /** What to ask other nodes, every few seconds while the source fails or has not answered. */
    public Optional<DiscoveredTargetsRequest.Builder> nextRequest() {
        long now = clock.monotonicNanos();
        if ((answer.isPresent() && problem.isEmpty()) || now - borrowNanos < 0) {
            return Optional.empty();
        }
        borrowNanos = now + BORROW_PERIOD.toNanos();
        return Optional.of(DiscoveredTargetsRequest.newBuilder()
                .setAgeMillisMax(
                        answer.map(own -> ageMillis(own) - TRANSIT_MILLIS).orElse(Long.MAX_VALUE)));
    }

    /** Any thread. */
    public DiscoveredTargets share(long ageMillisMax) {
        DiscoveredTargets.Builder reply = DiscoveredTargets.newBuilder();
        answer.filter(own -> ageMillis(own) <= ageMillisMax && !describesThisHost(own))
                .ifPresent(own -> {
                    reply.setFound(true).setAgeMillis(ageMillis(own));
                    own.groups.forEach(group -> reply.addGroupsBuilder()
                            .addAllTargets(group.targets())
                            .putAllLabels(group.labels()));
                });
        return reply.build();
    }

    private boolean describesThisHost(Answer own) {
        return LOOPBACK.matcher(source).matches()
                && own.groups.stream()
                        .flatMap(group -> group.targets().stream())
                        .anyMatch(LOOPBACK.asMatchPredicate());
    }

    /** Any thread. */
    public void borrow(DiscoveredTargets shared) {
        if (shared.getFound() && (answer.isEmpty() || !problem.isEmpty())) {
            keepIfNewest(new Answer(
                    shared.getGroupsList().stream()
                            .map(group -> new TargetGroup(
                                    List.copyOf(group.getTargetsList()), Map.copyOf(group.getLabelsMap())))
                            .toList(),
                    clock.monotonicNanos() - Math.max(0, shared.getAgeMillis()) * 1_000_000));
        }
    }
}
