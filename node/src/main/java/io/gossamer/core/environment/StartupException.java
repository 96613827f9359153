package io.gossamer.core.environment;

/**
 * This daemon cannot start: the message is one line for a person, with the cause and the key or command that mends it.
 * Nothing is left half-started; trying again is safe.
 */
public final class StartupException extends Exception {
    private static final long serialVersionUID = 1L;

    public StartupException(String message) {
        super(message);
    }

    public StartupException(String message, Throwable cause) {
        super(message, cause);
    }

    /** For a cause whose message is already written for the user. */
    public StartupException(Exception cause) {
        super(cause.getMessage(), cause);
    }
}
