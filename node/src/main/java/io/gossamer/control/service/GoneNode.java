package io.gossamer.control.service;

import io.gossamer.control.ControlView;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A node that was dead for so long that no list has it any more. Gone is not healthy, so its alert goes on; and by that alert it is still
 * found when somebody wants to let go of it.
 *
 * @param departedBefore up to which incarnation an earlier life of it is decided to be over; empty: of none
 */
record GoneNode(NodeId id, String name, Optional<Long> departedBefore) {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{%d}".formatted(2 * NodeId.BYTES));

    /** By exact name, by id, or by the beginning of an id that only one of them has. */
    static Optional<GoneNode> of(ControlView control, String nameOrId) {
        List<AlertRecord> ofNodes = control.open().values().stream()
                .filter(alert -> ID.matcher(alert.getKey()).matches())
                .sorted(Comparator.comparing(AlertRecord::getKey))
                .toList();
        Optional<AlertRecord> named = ofNodes.stream()
                .filter(alert -> alert.getSubject().equals(nameOrId))
                .findFirst();
        if (named.isPresent() || nameOrId.length() < MemberDirectory.ID_LENGTH_MIN) {
            return named.map(alert -> of(control, alert));
        }
        List<AlertRecord> byId = ofNodes.stream()
                .filter(alert -> alert.getKey().startsWith(nameOrId))
                .toList();
        boolean isOne = byId.stream().map(AlertRecord::getKey).distinct().count() == 1;
        return isOne ? Optional.of(of(control, byId.get(0))) : Optional.empty();
    }

    private static GoneNode of(ControlView control, AlertRecord alert) {
        NodeId id = NodeId.parse(alert.getKey());
        return new GoneNode(
                id,
                alert.getSubject(),
                Optional.ofNullable(control.departures().get(id)).map(departure -> departure.getIncarnation()));
    }

    /**
     * The incarnation that its departure names. The log takes it only above that of an earlier life; and no higher than it need be, or
     * the node would not be missed when it comes back and dies again.
     *
     * @param last the last that is known of it; empty: nobody here remembers
     */
    long departing(Optional<Long> last) {
        long above = departedBefore.map(incarnation -> incarnation + 1).orElse(0L);
        return last.filter(incarnation -> Long.compareUnsigned(incarnation, above) > 0)
                .orElse(above);
    }
}
