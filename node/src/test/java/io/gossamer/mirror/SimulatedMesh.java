package io.gossamer.mirror;

import com.google.protobuf.ByteString;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Capability;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import io.gossamer.proto.CopyBatch;
import io.gossamer.proto.CopyReceipt;
import io.gossamer.proto.DepartureRecord;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.ManualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Real senders and holders with real files, on a manual clock and without a network. */
public final class SimulatedMesh implements AutoCloseable {
    public final ManualClock clock = new ManualClock();
    public final List<Host> hosts = new ArrayList<>();

    /** The share of calls whose reply is lost after the pages were stored. */
    public double lostReplies;

    private final Path root;
    private final Random random;
    private final Function<Host, List<Feed>> feeds;
    private final Map<NodeId, DepartureRecord> departures = new HashMap<>();
    private long version;

    public final class Host implements Transport {
        public final NodeId id = new NodeId(random.nextLong(), random.nextLong());
        public final Path directory = root.resolve(id.toString());
        public final String name;
        public MirrorConfig config = config(1L << 30, 0, 1L << 30);
        public boolean running;
        public Presence presence;
        public CopyHolder holder;
        public CopySender sender;
        final List<Object> parcels = new ArrayList<>();
        boolean refusesParcels;
        private final NodeProfile profile;
        private Member member;
        private MembershipView view;

        private Host(String name, String zone, long capabilities) {
            this.name = name;
            profile = new NodeProfile(
                    name,
                    new Zone(zone),
                    name,
                    new NodePorts(1, 2, 3, 4, 5),
                    Map.of(),
                    "test",
                    0,
                    Optional.empty(),
                    capabilities);
        }

        public void start() {
            directory.toFile().mkdirs();
            running = true;
            setReachable(true);
            Map<String, Feed> byName = feeds.apply(this).stream().collect(Collectors.toMap(Feed::name, feed -> feed));
            presence = new Presence(this::view, () -> departures, clock);
            holder = new CopyHolder(directory.resolve("copies"), byName, presence, this, () -> config, clock);
            sender = new CopySender(
                    directory.resolve("partner"), byName, presence, this, () -> config, holder::adopted, clock);
        }

        public void kill() {
            running = false;
            setReachable(false);
            holder.close();
        }

        public void forget() {
            hosts.remove(this);
            departures.put(id, DepartureRecord.getDefaultInstance());
            version++;
        }

        public void setReachable(boolean reachable) {
            member = new Member(
                    id,
                    profile,
                    reachable ? MemberState.ALIVE : MemberState.UNREACHABLE,
                    1,
                    clock.monotonicNanos(),
                    List.of(),
                    0);
            version++;
        }

        public boolean isReachable() {
            return member.state().isCounted();
        }

        public Host partner() {
            return find(sender.partner().orElseThrow().id());
        }

        private MembershipView view() {
            if (view == null || view.version() != version) {
                view = new MembershipView(
                        version,
                        id,
                        id,
                        hosts.stream().map(host -> host.member).toList(),
                        isReachable() ? Optional.empty() : Optional.of(member.stateSinceNanos()),
                        false,
                        0);
            }
            return view;
        }

        private Host call(NodeId node) {
            if (!isReachable() || !find(node).isReachable()) {
                throw new CallFailure(CallFailure.Kind.TIMEOUT, "no answer", "");
            }
            return find(node);
        }

        @Override
        public CopyReceipt store(NodeId node, CopyBatch batch) {
            CopyReceipt receipt = call(node).holder.receive(batch);
            if (batch.getPagesCount() > 0 && random.nextDouble() < lostReplies) {
                throw new CallFailure(CallFailure.Kind.UNAVAILABLE, "the connection was lost", "");
            }
            return receipt;
        }

        @Override
        public <Q, A> A deliver(NodeId node, Parcel<Q, A> parcel) {
            if (call(node).refusesParcels) {
                throw new CallFailure(CallFailure.Kind.CONFLICT, "refused", "");
            }
            find(node).parcels.add(parcel.request());
            return parcel.method().parseResponse(ByteString.EMPTY.newInput());
        }

        @Override
        public boolean isObsolete(NodeId origin) {
            return call(origin).sender.isObsolete(id);
        }
    }

    public SimulatedMesh(Path root, long seed, Function<Host, List<Feed>> feeds) {
        this.root = root;
        this.feeds = feeds;
        random = new Random(seed);
    }

    static MirrorConfig config(long diskBytes, long freeBytesMin, long bytesPerSecond) {
        return new MirrorConfig(
                true, false, diskBytes, freeBytesMin, bytesPerSecond, Duration.ofMinutes(1), Duration.ofMinutes(3));
    }

    private Host find(NodeId id) {
        return hosts.stream().filter(host -> host.id.equals(id)).findAny().orElseThrow();
    }

    public Host add(String name, String zone) {
        return add(name, zone, Capability.all());
    }

    Host add(String name, String zone, long capabilities) {
        Host host = new Host(name, zone, capabilities);
        hosts.add(host);
        host.start();
        return host;
    }

    /** Lets time pass in steps of a second. */
    public void run(int seconds) throws StorageException {
        for (int second = 0; second < seconds; second++) {
            clock.advance(1_000_000_000);
            for (Host host : hosts.stream().filter(each -> each.running).toList()) {
                host.sender.run(false);
                host.presence.update();
                for (Copy copy : host.holder.awaitingAdoption()) {
                    host.holder.adopt(copy);
                }
                host.holder.maintain(Duration.ofMinutes(30));
            }
        }
    }

    @Override
    public void close() {
        hosts.forEach(host -> host.holder.close());
    }
}
