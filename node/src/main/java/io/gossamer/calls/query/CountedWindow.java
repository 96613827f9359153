package io.gossamer.calls.query;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.LocalCallsReply.Accuracy;
import java.util.List;

/** The part of a window that this node counts. A pair may have several rows, such as one for each port. */
record CountedWindow(long atMillis, double seconds, Accuracy accuracy, List<Row> rows) {
    record Row(CallPair pair, CallCounts counts) {}
}
