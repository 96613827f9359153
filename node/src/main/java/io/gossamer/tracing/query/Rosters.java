package io.gossamer.tracing.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.ServiceRoster;
import io.gossamer.proto.ServiceRostersRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.SpanGroup;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.query.QueryRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node's spans are unreachable while it is down, so it leaves a roster of its services with a few other nodes. An instance holds the
 * rosters that this node was given, in memory. Thread-safe.
 */
public final class Rosters {
    private static final int MINUTES = 60;
    private static final int PEERS_MAX = 50;
    private static final int SERVICES_MAX = 1_000;
    private static final int BYTES_MAX = 64 << 10;
    private static final int HELD_MAX = 64;

    private record Instance(String service, Deployment deployment) {}

    private final Map<String, ServiceRoster> held = new LinkedHashMap<>();

    synchronized void answer(ServiceRostersRequest request, ShardReply.Builder reply) {
        if (request.getHold().getSerializedSize() > BYTES_MAX) {
            throw CallFailure.invalid("the roster exceeds " + (BYTES_MAX >> 10) + " KiB", "send fewer services");
        }
        if (request.hasHold()) {
            held.remove(request.getHold().getNode());
            held.put(request.getHold().getNode(), request.getHold());
            if (held.size() > HELD_MAX) {
                held.remove(held.keySet().iterator().next());
            }
        }
        for (String node : request.getNodesList()) {
            if (held.containsKey(node)) {
                reply.addRosters(held.get(node));
            }
        }
    }

    /** The newest roster of each node that has not answered this query. */
    static List<ServiceRoster> ofMissingNodes(QueryRun run) {
        Map<String, ServiceRoster> newest = new TreeMap<>();
        if (run.hasMissingNodes()) {
            ShardRequest.Builder request = ShardRequest.newBuilder();
            request.getRostersBuilder().addAllNodes(run.missingNodes());
            for (ShardReply reply : run.askOptional(run.shards().nodes(), request)) {
                for (ServiceRoster roster : reply.getRostersList()) {
                    newest.merge(
                            roster.getNode(), roster, (a, b) -> a.getWrittenMillis() >= b.getWrittenMillis() ? a : b);
                }
            }
        }
        return List.copyOf(newest.values());
    }

    /** The request that makes another node hold this one's services of the last hour. */
    public static ShardRequest holdRequest(String self, TraceStore store, long nowMillis) throws StorageException {
        ShardRequest.Builder request = ShardRequest.newBuilder();
        request.getRostersBuilder().setHold(roster(self, store, nowMillis));
        return request.build();
    }

    private static ServiceRoster roster(String self, TraceStore store, long nowMillis) throws StorageException {
        long now = nowMillis / 60_000;
        Map<Instance, ServiceRoster.Service.Builder> services = new HashMap<>();
        store.summaries().totals(now - MINUTES, now + 2, (group, cell) -> {
            Instance instance = new Instance(group.name().service(), group.deployment());
            if (services.size() < SERVICES_MAX || services.containsKey(instance)) {
                ServiceRoster.Service.Builder service = services.computeIfAbsent(
                        instance,
                        absent -> ServiceRoster.Service.newBuilder()
                                .setName(instance.service())
                                .setDeployment(MapColumns.message(instance.deployment())));
                addPeer(service.setLastMinute(Math.max(service.getLastMinute(), cell.minute())), group);
            }
        });
        List<ServiceRoster.Service.Builder> newestFirst = new ArrayList<>(services.values());
        newestFirst.sort(Comparator.comparingLong(service -> -service.getLastMinute()));
        ServiceRoster.Builder roster = ServiceRoster.newBuilder().setNode(self).setWrittenMillis(nowMillis);
        int room = BYTES_MAX - roster.build().getSerializedSize();
        for (ServiceRoster.Service.Builder service : newestFirst) {
            // Past half of the room, peers are dropped in favour of more services.
            ServiceRoster.Service entry = (room < BYTES_MAX / 2 ? service.clearPeers() : service).build();
            int bytes = entry.getSerializedSize() + 4;
            if (!entry.getName().isEmpty() && bytes <= room) {
                roster.addServices(entry);
                room -= bytes;
            }
        }
        return roster.build();
    }

    private static void addPeer(ServiceRoster.Service.Builder service, SpanGroup group) {
        String name = group.peer().name();
        if (!name.isEmpty() && !name.equals(SpanGroup.OTHER) && service.getPeersCount() < PEERS_MAX) {
            ServiceRoster.Peer peer = ServiceRoster.Peer.newBuilder()
                    .setName(name)
                    .setType(group.peer().type().code())
                    .setKind(group.kind().getNumber())
                    .build();
            if (!service.getPeersList().contains(peer)) {
                service.addPeers(peer);
            }
        }
    }
}
