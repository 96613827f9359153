package io.gossamer.mirror;

import io.gossamer.model.NodeId;
import io.gossamer.proto.CopyBatch;
import io.gossamer.proto.CopyReceipt;

/** The calls between an origin and its partner. They block, and throw {@link CallFailure}. */
public interface Transport {
    CopyReceipt store(NodeId holder, CopyBatch batch);

    <Q, A> A deliver(NodeId recipient, Parcel<Q, A> parcel);

    /** Whether the origin no longer needs this node's copy. */
    boolean isObsolete(NodeId origin);
}
