package io.gossamer.core.membership;

import io.gossamer.config.GossamerConfig;
import io.gossamer.model.Capability;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What this node says of itself, kept in one place because several parts change it. Any thread. */
final class OwnProfile {
    private volatile NodeProfile current;
    private Zone defaultZone = Zone.NONE;
    private Map<String, String> defaultTags = Map.of();

    OwnProfile(NodeProfile first) {
        this.current = first;
    }

    static OwnProfile of(
            GossamerConfig.Node node,
            String host,
            NodePorts ports,
            String version,
            long startedUnixMillis,
            long traits) {
        return new OwnProfile(new NodeProfile(
                node.name(),
                node.zone(),
                host,
                ports,
                node.tags(),
                version,
                startedUnixMillis,
                Optional.empty(),
                Capability.all() | traits));
    }

    NodeProfile get() {
        return current;
    }

    synchronized NodeProfile atHost(String host) {
        return set(host, current.raftSeat(), current);
    }

    synchronized NodeProfile seated(Optional<NodeProfile.RaftSeat> seat) {
        return set(current.host(), seat, current);
    }

    /** Sets the zone and tags that apply where the configuration names none. Returns whether they changed. */
    synchronized boolean setDefaults(Zone zone, Map<String, String> tags) {
        boolean changed = !zone.equals(defaultZone) || !tags.equals(defaultTags);
        defaultZone = zone;
        defaultTags = tags;
        return changed;
    }

    /** Zone and tags of a reloaded configuration, with the defaults if the record has room for them. */
    synchronized NodeProfile described(GossamerConfig.Node node) {
        Zone zone = node.zone().equals(Zone.NONE) ? defaultZone : node.zone();
        Map<String, String> tags = new TreeMap<>(defaultTags);
        tags.putAll(node.tags());
        boolean fits = tags.size() <= NodeProfile.TAGS_MAX
                && NodeProfile.writtenBytes(current.name(), zone, tags) <= NodeProfile.WRITTEN_BYTES_MAX;
        current = new NodeProfile(
                current.name(),
                fits ? zone : node.zone(),
                current.host(),
                current.ports(),
                fits ? tags : node.tags(),
                current.version(),
                current.startedUnixMillis(),
                current.raftSeat(),
                current.capabilities());
        return current;
    }

    private NodeProfile set(String host, Optional<NodeProfile.RaftSeat> seat, NodeProfile before) {
        current = new NodeProfile(
                before.name(),
                before.zone(),
                host,
                before.ports(),
                before.tags(),
                before.version(),
                before.startedUnixMillis(),
                seat,
                before.capabilities());
        return current;
    }
}
