package io.gossamer.model;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a node says of itself, signed by itself: the part of a member's record that a person chose or that others need to
 * reach it.
 *
 * @param host the advertised IP literal; each service is at this host and its port
 * @param raftSeat present while it runs a Raft server of the mesh's group
 * @param tags at most 16, each key and value at most 64 characters, ordered
 * @param capabilities bits of {@link Capability}, including those that this build does not know
 */
public record NodeProfile(
        String name,
        Zone zone,
        String host,
        NodePorts ports,
        Map<String, String> tags,
        String version,
        long startedUnixMillis,
        Optional<RaftSeat> raftSeat,
        long capabilities) {
    public static final int TAGS_MAX = 16;
    public static final int TEXT_MAX = 64;

    /**
     * What a person writes may take so much of a node's record, by {@link #writtenBytes}. Then the record fits a datagram whatever else is in
     * it, also once the node has a seat in the group.
     */
    public static final int WRITTEN_BYTES_MAX = 560;

    private static final int TAG_FRAME_BYTES = 8;

    /** A voter's place in the group; {@code peerId} is node id and storage incarnation: a wiped disk is another peer. */
    public record RaftSeat(NodeId groupId, long raftEpoch, String peerId) {}

    public NodeProfile {
        if (name.isBlank() || name.length() > TEXT_MAX) {
            throw new IllegalArgumentException("a node's name must have 1 to " + TEXT_MAX + " characters");
        }
        if (tags.size() > TAGS_MAX) {
            throw new IllegalArgumentException("at most " + TAGS_MAX + " tags");
        }
        tags = java.util.Collections.unmodifiableMap(new TreeMap<>(tags));
    }

    /** A profile that advertises no capabilities. */
    public NodeProfile(
            String name,
            Zone zone,
            String host,
            NodePorts ports,
            Map<String, String> tags,
            String version,
            long startedUnixMillis,
            Optional<RaftSeat> raftSeat) {
        this(name, zone, host, ports, tags, version, startedUnixMillis, raftSeat, 0);
    }

    public boolean supports(Capability capability) {
        return (capabilities & capability.mask()) != 0;
    }

    /** Of name, zone and tags, as they are sent. */
    public static int writtenBytes(String name, Zone zone, Map<String, String> tags) {
        int bytes = utf8Bytes(name) + utf8Bytes(zone.path());
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            bytes += utf8Bytes(tag.getKey()) + utf8Bytes(tag.getValue()) + TAG_FRAME_BYTES;
        }
        return bytes;
    }

    private static int utf8Bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    public Endpoint gossip() {
        return new Endpoint(host, ports.gossip());
    }

    public Endpoint stamp() {
        return new Endpoint(host, ports.stamp());
    }

    public Endpoint raft() {
        return new Endpoint(host, ports.raft());
    }

    public Endpoint grpc() {
        return new Endpoint(host, ports.grpc());
    }

    public Endpoint http() {
        return new Endpoint(host, ports.http());
    }
}
