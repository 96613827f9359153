package io.gossamer.core.identity;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.proto.LocalAlerts;

/**
 * What this node told people by itself while nothing could be committed, and has not told them the end of, in {@code DIR/local-alerts}.
 * What cannot be read is as good as not there. One caller at a time.
 */
public final class LocalAlertsFile {
    static final String FILE = "local-alerts";
    private final AtomicFile file;

    public LocalAlertsFile(DataDirectory directory) {
        this.file = new AtomicFile(directory.path().resolve(FILE));
    }

    /** None where there is no such file. */
    public LocalAlerts read() throws DataDirectoryException {
        try {
            return LocalAlerts.parseFrom(file.read().orElse(new byte[0]));
        } catch (InvalidProtocolBufferException damaged) {
            return LocalAlerts.getDefaultInstance();
        }
    }

    /** On disk when this returns; on failure the old content stands. */
    public void write(LocalAlerts alerts) throws DataDirectoryException {
        file.write(alerts.toByteArray());
    }
}
