package io.gossamer.control.raft;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.ClassifiedFailure;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** A group is not founded or recovered for a reason that lies in the mesh and not in this node; nothing was changed. */
@NullMarked
public final class RefusedException extends IOException implements ClassifiedFailure {
    private static final long serialVersionUID = 1L;

    public RefusedException(String reason) {
        super(reason);
    }

    @Override
    public CallFailure.Kind kind() {
        return CallFailure.Kind.CONFLICT;
    }
}
