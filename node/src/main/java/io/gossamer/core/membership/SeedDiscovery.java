package io.gossamer.core.membership;

import io.gossamer.core.environment.SeedResolver;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Endpoint;
import io.gossamer.model.Tally;
import io.gossamer.proto.JoinReply;
import io.gossamer.proto.JoinRequest;
import io.gossamer.proto.SeedOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Resolves the configured seeds periodically, and those of a {@code Join} request on demand. Runs on the name lookup thread. */
final class SeedDiscovery {
    private static final long SEEDS_SECONDS = 30;

    /** A name that has no address yet is asked for again after this, then after twice as long, and so on. */
    private static final long SEEDS_AGAIN_SECONDS = 1;

    private static final long JOIN_LOOK_MILLIS = 250;

    private static final long JOIN_WAIT_MILLIS = 6_000;

    static final int SEEDS_MAX = 64;

    private final NodeContext context;
    private final MembershipNode membership;
    private final AddressKeeper address;
    private final SeedResolver resolver = new SeedResolver();
    private final ScheduledExecutorService names;
    private final int gossipPortDefault;
    private long seedsAgainSeconds = SEEDS_AGAIN_SECONDS;

    SeedDiscovery(NodeContext context, MembershipNode membership, AddressKeeper address) {
        this.context = context;
        this.membership = membership;
        this.address = address;
        this.names = context.scheduler().names();
        this.gossipPortDefault = context.config().network().ports().gossip();
    }

    void start() {
        context.scheduler().after(names, Duration.ZERO, "seed lookup", this::followSeeds);
    }

    void resolveSoon() {
        context.scheduler().after(names, Duration.ZERO, "seed lookup", this::resolveSeeds);
    }

    Tally tally() {
        return resolver.tally();
    }

    /** Again and again, for names move; soon while one has no address. */
    private void followSeeds() {
        boolean all = resolveSeeds();
        if (address.isHostOnly()) {
            address.find();
        }
        long delay = all ? SEEDS_SECONDS : seedsAgainSeconds;
        seedsAgainSeconds = all ? SEEDS_AGAIN_SECONDS : Math.min(SEEDS_SECONDS, 2 * seedsAgainSeconds);
        context.scheduler().after(names, Duration.ofSeconds(delay), "seed lookup", this::followSeeds);
    }

    /** False: a name has no address. */
    private boolean resolveSeeds() {
        boolean all = true;
        List<Endpoint> addresses = new ArrayList<>();
        for (SeedResolver.Resolved seed :
                resolver.resolve(context.config().network().join())) {
            addresses.addAll(seed.addresses());
            all &= seed.problem().isEmpty();
            if (resolver.isNews(seed)) {
                context.events().add("node.seed", seed.seed().toString(), seed.problem());
            }
        }
        if (!addresses.isEmpty()) {
            membership.change((machine, now) -> machine.addSeeds(now, addresses));
        }
        return all;
    }

    CompletableFuture<JoinReply> join(JoinRequest request) {
        if (request.getSeedsCount() == 0 || request.getSeedsCount() > SEEDS_MAX) {
            throw CallFailure.invalid(
                    request.getSeedsCount() + " seeds", "give 1 to " + SEEDS_MAX + ", HOST or HOST:PORT");
        }

        List<Endpoint> seeds = new ArrayList<>();
        request.getSeedsList().forEach(seed -> seeds.add(Endpoint.parse(seed, gossipPortDefault)));
        CompletableFuture<JoinReply> reply = new CompletableFuture<>();
        names.execute(() -> {
            List<SeedResolver.Resolved> resolved = resolver.resolve(seeds);
            resolved.forEach(seed -> membership.change((machine, now) -> machine.addSeeds(now, seed.addresses())));
            awaitSeeds(resolved, JOIN_WAIT_MILLIS, reply);
        });
        return reply;
    }

    /** Looks again and again until every seed is a member or the time is over; holds no thread meanwhile. */
    private void awaitSeeds(List<SeedResolver.Resolved> seeds, long leftMillis, CompletableFuture<JoinReply> reply) {
        boolean all = seeds.stream()
                .allMatch(seed -> isMember(seed) || !seed.problem().isEmpty());
        if (!all && leftMillis > 0) {
            names.schedule(
                    () -> awaitSeeds(seeds, leftMillis - JOIN_LOOK_MILLIS, reply),
                    JOIN_LOOK_MILLIS,
                    TimeUnit.MILLISECONDS);
            return;
        }
        JoinReply.Builder outcome = JoinReply.newBuilder();
        for (SeedResolver.Resolved seed : seeds) {
            boolean reached = isMember(seed);
            String text = reached
                    ? "is a member of this mesh"
                    : seed.problem().isEmpty()
                            ? "has not answered yet; retrying for as long as this node runs"
                            : seed.problem();
            outcome.addOutcomes(SeedOutcome.newBuilder()
                    .setSeed(seed.seed().toString())
                    .setReached(reached)
                    .setText(text));
        }
        reply.complete(outcome.build());
    }

    private boolean isMember(SeedResolver.Resolved seed) {
        return membership.view().members().stream()
                .anyMatch(member -> seed.addresses().contains(member.profile().gossip()));
    }
}
