package io.gossamer.inventory;

import io.gossamer.proto.ServiceStatsReply;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** A running query for the servers that have neither spans nor an access log. */
@NullMarked
public interface MoreServices {
    MoreServices NONE = (reply, logWriters) -> reply;

    /**
     * Waits for the servers, and adds them to the statistics of spans and logs.
     *
     * @param logWriters the nodes of each program whose access log those count
     */
    ServiceStatsReply addTo(ServiceStatsReply reply, Map<String, Set<String>> logWriters);
}
