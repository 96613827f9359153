package io.gossamer.core.rpc;

/** An exception of a higher layer that knows how to appear in an API reply. */
public interface ClassifiedFailure {
    CallFailure.Kind kind();

    /** What the caller should do next; may be empty. */
    default String hint() {
        return "";
    }
}
