package io.gossamer.network.targets.spec;

import java.util.function.Supplier;

/** A target's definition is invalid. Names the setting, so that a file can report its line. */
public final class InvalidTargetException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String setting;

    private InvalidTargetException(String setting, String problem) {
        super(setting + ": " + problem);
        this.setting = setting;
    }

    /** The key in a target file. */
    public String setting() {
        return setting;
    }

    static void require(boolean condition, String setting, String problem) {
        if (!condition) {
            throw new InvalidTargetException(setting, problem);
        }
    }

    /** Runs a parser and attributes its error to the setting. */
    static <T> T at(String setting, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException wrong) {
            throw new InvalidTargetException(setting, wrong.getMessage());
        }
    }
}
