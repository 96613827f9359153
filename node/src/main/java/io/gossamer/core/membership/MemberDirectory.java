package io.gossamer.core.membership;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.NodeRef;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Looks up members for API handlers. Reads published snapshots, so any thread may call it. */
public final class MemberDirectory {
    /** The shortest prefix that is accepted for a node id. */
    public static final int ID_LENGTH_MIN = 4;

    private final Supplier<MembershipView> views;

    public MemberDirectory(Supplier<MembershipView> views) {
        this.views = views;
    }

    public NodeId self() {
        return views.get().self();
    }

    /** The membership as it is shown to users. */
    public MembershipView view() {
        return ShownView.of(views.get());
    }

    public NodeRef ref(NodeId node) {
        return MemberMapper.ref(views.get(), node);
    }

    public boolean isSelf(NodeRef node) {
        return node.getId().equals(self().toString());
    }

    /** Finds a member by name, id or unique id prefix. */
    public Optional<NodeRef> find(String nameOrId) {
        return MemberMapper.resolve(view(), nameOrId);
    }

    /** As {@link #find}, but throws {@link CallFailure} if there is no such member. */
    public NodeRef resolve(String nameOrId) {
        return find(nameOrId).orElseThrow(() -> CallFailure.noMember(nameOrId));
    }

    /** As {@link #resolve}, where an empty name means this node. */
    public NodeRef resolveOrSelf(String nameOrId) {
        return nameOrId.isEmpty() ? ref(self()) : resolve(nameOrId);
    }

    /** All other members that have not left, reachable or not. */
    public List<NodeRef> others() {
        MembershipView view = views.get();
        return view.members().stream()
                .filter(member ->
                        member.state() != MemberState.LEFT && !member.id().equals(view.self()))
                .map(member -> MemberMapper.ref(view, member.id()))
                .toList();
    }
}
