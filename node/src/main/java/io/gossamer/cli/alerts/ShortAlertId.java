package io.gossamer.cli.alerts;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertsRequest;
import java.util.List;

/** An alert's id may be shortened, as a node's may: nobody types sixteen digits from a pager. */
public final class ShortAlertId {
    static final int WHOLE_LENGTH = 16;
    private static final int LENGTH_MIN = 4;

    private ShortAlertId() {}

    public static String whole(MeshClient mesh, String given) {
        if (given.length() < LENGTH_MIN || given.length() >= WHOLE_LENGTH) {
            return given;
        }
        AlertsRequest all = AlertsRequest.newBuilder().setIncludeResolved(true).build();
        return among(
                mesh.ask(stub -> stub.alerts(all)).getAlertsList().stream()
                        .map(Alert::getId)
                        .toList(),
                given);
    }

    /** As given where none begins so: the daemon then says that there is none. */
    static String among(List<String> ids, String given) {
        List<String> found = ids.stream().filter(id -> id.startsWith(given)).toList();
        if (found.size() > 1) {
            throw new CommandException(
                    ExitCode.NO, found.size() + " alerts begin with '" + given + "': " + String.join(", ", found));
        }
        return found.isEmpty() ? given : found.get(0);
    }
}
