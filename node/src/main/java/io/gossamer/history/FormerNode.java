package io.gossamer.history;

import io.gossamer.control.ControlView;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MemberMapper;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NodeRef;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node by a name that it had: what happened to its links is asked for when it is gone. Members come first, then those that left, then those
 * that an alert was about; a whole id stands for itself.
 */
final class FormerNode {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{%d}".formatted(2 * NodeId.BYTES));

    private FormerNode() {}

    static Optional<NodeRef> of(MembershipView view, ControlView control, String nameOrId) {
        return MemberMapper.resolve(view, nameOrId)
                .or(() -> view.members().stream()
                        .filter(member -> member.name().equalsIgnoreCase(nameOrId))
                        .map(Member::id)
                        .map(id -> MemberMapper.ref(view, id))
                        .findFirst())
                .or(() -> ofAlert(control, nameOrId))
                .or(() -> Optional.of(nameOrId)
                        .filter(text -> ID.matcher(text).matches())
                        .map(id -> MemberMapper.ref(view, NodeId.parse(id))));
    }

    private static Optional<NodeRef> ofAlert(ControlView control, String nameOrId) {
        boolean mayBeId = nameOrId.length() >= MemberDirectory.ID_LENGTH_MIN;
        return Stream.concat(control.open().values().stream(), control.resolved().stream())
                .filter(alert -> ID.matcher(alert.getKey()).matches())
                .filter(alert -> alert.getSubject().equals(nameOrId)
                        || mayBeId && alert.getKey().startsWith(nameOrId))
                .findFirst()
                .map(FormerNode::subject);
    }

    private static NodeRef subject(AlertRecord alert) {
        return NodeRef.newBuilder()
                .setId(alert.getKey())
                .setName(alert.getSubject())
                .build();
    }
}
