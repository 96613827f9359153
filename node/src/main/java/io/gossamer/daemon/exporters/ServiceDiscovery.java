package io.gossamer.daemon.exporters;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.gossamer.model.Endpoint;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeProfile;
import java.util.Locale;

/** The members as Prometheus HTTP service discovery targets. Failed members stay listed, so that their {@code up} becomes 0. */
final class ServiceDiscovery {
    private ServiceDiscovery() {}

    static String targets(MembershipView view) {
        JsonArray groups = new JsonArray();
        for (Member member : view.members()) {
            NodeProfile profile = member.profile();
            if (member.state() == MemberState.LEFT || profile.ports().http() == 0) {
                continue;
            }
            JsonArray addresses = new JsonArray();
            addresses.add(new Endpoint(profile.host(), profile.ports().http()).toString());
            JsonObject labels = new JsonObject();
            labels.addProperty("node", member.name());
            labels.addProperty("zone", MeshSeries.zone(member));
            labels.addProperty("__meta_gossamer_id", member.id().toString());
            labels.addProperty("__meta_gossamer_state", member.state().name().toLowerCase(Locale.ROOT));
            profile.tags()
                    .forEach((key, value) ->
                            labels.addProperty("__meta_gossamer_tag_" + key.replaceAll("\\W", "_"), value));
            JsonObject group = new JsonObject();
            group.add("targets", addresses);
            group.add("labels", labels);
            groups.add(group);
        }
        return groups.toString();
    }
}
