package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.MemberState;
import io.gossamer.proto.CopyCoverage;
import io.gossamer.proto.CopyOrigin;
import io.gossamer.proto.CopyRead;
import io.gossamer.proto.CopyReadReply;
import io.gossamer.proto.CopySearch;
import io.gossamer.proto.CopySearchReply;
import io.gossamer.proto.MirrorGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import io.grpc.Context;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Finds the copy of a missing node, and has its holder answer in that node's place. Thread-safe; never blocks. */
public final class CopyReads implements AutoCloseable {
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration SEARCH_VALID = Duration.ofSeconds(5);
    public static final Duration READ_TIMEOUT = Duration.ofSeconds(15);

    /** Answers from a copy. It may wait for the disk, and throws {@link CallFailure} if the copy cannot answer. */
    public interface Reader<Q, A> {
        A read(Copy copy, Q request) throws StorageException;
    }

    /** Asks the newest copy of another node, which is given by id or name. The result is empty if none answers. */
    public interface Query<Q, A> {
        CompletableFuture<Optional<A>> ask(String node, Q request);
    }

    private record Location(NodeRef holder, CopyCoverage copy) {}

    private final MembershipModule membership;
    private final Presence presence;
    private final CopyHolder holder;
    private final Clock clock;
    private final WorkerPool threads;
    private final RelayedQuery<CopySearch, CopySearchReply> search;
    private final Map<String, Reader<ByteString, Message>> readers = new ConcurrentHashMap<>();

    // The last search, which all queries share.
    private Set<String> searched = Set.of();
    private CompletableFuture<List<Location>> found = CompletableFuture.completedFuture(List.of());
    private long searchedNanos;

    CopyReads(NodeContext context, MembershipModule membership, Presence presence, CopyHolder holder) {
        this.membership = membership;
        this.presence = presence;
        this.holder = holder;
        clock = context.clock();
        threads = new WorkerPool(Niceness.threads("gossamer-mirror-read"), 4, context.apiTally());
        search = membership.relays().declare(MirrorGrpc.getFindCopiesMethod());
    }

    void register(RpcRegistry rpcs) {
        rpcs.unary(MirrorGrpc.getFindCopiesMethod(), Permission.PEER, (request, caller) -> findHere(request));
        rpcs.async(MirrorGrpc.getReadCopyMethod(), Permission.PEER, (request, caller) -> readHere(request));
    }

    /** Serves a kind of request from this node's copies, and returns the means to ask any node's. */
    public <Q extends Message, A extends Message> Query<Q, A> declare(
            String name, Parser<Q> requests, Parser<A> replies, Reader<Q, A> reader) {
        readers.put(name, (copy, bytes) -> reader.read(copy, parse(requests, bytes)));
        return (node, request) -> locate(node)
                .thenCompose(location -> read(
                        location,
                        CopyRead.newBuilder()
                                .setOrigin(location.copy().getId())
                                .setReader(name)
                                .setRequest(request.toByteString())
                                .build()))
                .thenApply(reply -> Optional.of(parse(replies, reply.getReply())))
                .exceptionally(failure -> Optional.empty());
    }

    private static <T> T parse(Parser<T> parser, ByteString bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }

    private CompletableFuture<CopyReadReply> read(Location location, CopyRead request) {
        return membership.directory().isSelf(location.holder())
                ? readHere(request).orTimeout(READ_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                : membership
                        .fanout()
                        .withTimeout(READ_TIMEOUT)
                        .one(location.holder(), Fanout.call(MirrorGrpc.getReadCopyMethod(), request));
    }

    private synchronized CompletableFuture<Location> locate(String node) {
        long now = clock.monotonicNanos();
        boolean expired = now - searchedNanos > SEARCH_VALID.toNanos();
        if (expired || !searched.contains(node)) {
            Set<String> wanted = new HashSet<>(Set.of(node));
            membership.view().members().stream()
                    .filter(member -> member.state() != MemberState.ALIVE
                            || presence.isAlone()
                            || (!expired && searched.contains(member.id().toString())))
                    .forEach(member -> wanted.add(member.id().toString()));
            // The search is shared, so it must not end with the call that happened to start it.
            Context caller = Context.ROOT.attach();
            try {
                found = find(wanted);
            } finally {
                Context.ROOT.detach(caller);
            }
            searched = wanted;
            searchedNanos = now;
        }
        return found.thenApply(all -> all.stream()
                .filter(each -> each.copy().getId().equals(node)
                        || each.copy().getName().equals(node))
                .filter(each -> !each.copy()
                        .getId()
                        .equals(membership.directory().self().toString()))
                .min(Comparator.comparingLong(each -> each.copy().getAgeMillis()))
                .orElseThrow());
    }

    private CompletableFuture<List<Location>> find(Set<String> nodes) {
        MemberDirectory members = membership.directory();
        CopySearch request = CopySearch.newBuilder().addAllNodes(nodes).build();
        List<Location> all = new CopyOnWriteArrayList<>();
        BiConsumer<List<NodeRef>, CopySearchReply> add =
                (from, reply) -> reply.getCopiesList().forEach(copy -> all.add(new Location(from.get(0), copy)));
        add.accept(List.of(members.ref(members.self())), findHere(request));
        List<NodeRef> others = membership.view().members().stream()
                .filter(member -> !member.id().equals(members.self())
                        && !nodes.contains(member.id().toString()))
                .map(member -> members.ref(member.id()))
                .toList();
        return search.gather(others, request, SEARCH_TIMEOUT, add).thenApply(unreached -> all);
    }

    private CopySearchReply findHere(CopySearch request) {
        CopySearchReply.Builder reply = CopySearchReply.newBuilder();
        for (Copy copy : holder.all()) {
            CopyOrigin origin = copy.origin();
            if (request.getNodesList().contains(origin.getId())
                    || request.getNodesList().contains(origin.getName())) {
                reply.addCopiesBuilder()
                        .setId(origin.getId())
                        .setName(origin.getName())
                        .setAgeMillis(clock.wallMillis() - copy.receivedMillis());
            }
        }
        return reply.build();
    }

    private CompletableFuture<CopyReadReply> readHere(CopyRead request) {
        return threads.submit(() -> {
            Reader<ByteString, Message> reader = readers.get(request.getReader());
            Optional<Copy> copy = holder.all().stream()
                    .filter(each -> each.origin().getId().equals(request.getOrigin()))
                    .max(Comparator.comparingLong(Copy::receivedMillis));
            if (reader == null || copy.isEmpty()) {
                throw new CallFailure(CallFailure.Kind.NOT_FOUND, "this node has no such copy", "");
            }
            try {
                return CopyReadReply.newBuilder()
                        .setReply(reader.read(copy.get(), request.getRequest()).toByteString())
                        .build();
            } catch (StorageException e) {
                throw new CallFailure(CallFailure.Kind.UNAVAILABLE, "failed to read a copy: " + e.getMessage(), "", e);
            }
        });
    }

    @Override
    public void close() {
        threads.close(Duration.ZERO);
    }
}
