package io.gossamer.telemetry.codec;

import java.io.IOException;

/** A request exceeds a size limit. Sending it again unchanged cannot succeed. */
public final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    public TooLargeException(String message) {
        super(message);
    }
}
