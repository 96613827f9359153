package io.gossamer.logs.helper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The daemon's requests to the helper. Each blocks, for a few seconds at most while the helper starts.
 *
 * @param root the directory to which the helper's paths are relative
 */
public record LogHelperClient(Path socket, Path root) {
    static final Path ROOT = Path.of("/var/log");
    public static final LogHelperClient OF_SERVICE = new LogHelperClient(Path.of("/run/gossamer-logs.socket"), ROOT);

    private static final int LISTED_MAX = 50_000;

    /** The helper has answered, but does not open that file. */
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        RefusedException(String reason) {
            super(reason);
        }
    }

    public List<OfferedLog> list() throws IOException {
        try (MessageSocket helper = MessageSocket.create()) {
            helper.connect(socket);
            helper.send(LogHelper.LIST);
            List<OfferedLog> logs = new ArrayList<>();
            for (String text = helper.receive(false).text();
                    !text.equals(LogHelper.END) && logs.size() < LISTED_MAX;
                    text = helper.receive(false).text()) {
                logs.add(OfferedLog.decode(text));
            }
            return logs;
        }
    }

    public ReceivedFile open(String path) throws IOException {
        try (MessageSocket helper = MessageSocket.create()) {
            helper.connect(socket);
            helper.send(LogHelper.OPEN + path);
            MessageSocket.Message reply = helper.receive(true);
            return new ReceivedFile(reply.file().orElseThrow(() -> new RefusedException(reply.text())));
        }
    }
}
