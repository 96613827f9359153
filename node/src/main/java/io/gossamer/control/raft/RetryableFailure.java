package io.gossamer.control.raft;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.ClassifiedFailure;
import org.jspecify.annotations.NullMarked;

/** A proposal that failed for lack of a leader or a quorum. */
@NullMarked
interface RetryableFailure extends ClassifiedFailure {
    @Override
    default CallFailure.Kind kind() {
        return CallFailure.Kind.UNAVAILABLE;
    }

    @Override
    default String hint() {
        return "`gossamer raft` shows leader and quorum; if both are present, try again";
    }
}
