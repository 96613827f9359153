package io.gossamer.services.calls;

import io.gossamer.proto.CallCounts;
import java.util.Map;
import java.util.Set;

/** Tells the calls that may hand work to a server's consumers from those that cannot, such as the reads of a cache. */
final class QueueWrites {
    /** A script may do anything. */
    private static final Set<String> REDIS_COMMANDS = Set.of(
            ("LPUSH RPUSH LPUSHX RPUSHX LINSERT LMOVE RPOPLPUSH BLMOVE BRPOPLPUSH XADD ZADD ZINCRBY PUBLISH SPUBLISH"
                            + " EVAL EVALSHA FCALL")
                    .split(" ", -1));

    private QueueWrites() {}

    static boolean areKnownIn(String protocol) {
        return protocol.equals("redis") || Brokers.speak(protocol);
    }

    /** A call whose command is not known counts. */
    static long count(CallCounts counts) {
        if (Brokers.speak(counts.getProtocol())) {
            return counts.getMessagesIn();
        }
        long others = counts.getOperationsMap().entrySet().stream()
                .filter(each -> !REDIS_COMMANDS.contains(each.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
        return Math.max(0, counts.getSucceeded() - others);
    }
}
