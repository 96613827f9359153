package io.gossamer.telemetry.ingest;

import io.gossamer.core.rpc.Caller;
import io.gossamer.telemetry.config.TracingConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The checks that both receivers make before they read a body. Thread-safe and non-blocking.
 *
 * @param pods tests for the addresses of this node's pods; empty outside Kubernetes
 */
public record IngestGate(
        Supplier<TracingConfig> config,
        StoreHolder store,
        IngestQueue queue,
        IngestCounters counters,
        Supplier<Optional<Predicate<InetAddress>>> pods) {
    /** Admits a request or throws a {@link Refusal}. */
    IngestQueue.Ticket admit(Caller caller) {
        TracingConfig settings = config.get();
        if (!settings.enabled()) {
            throw new Refusal(
                    Refusal.Reason.FORBIDDEN, "This node does not accept telemetry: tracing.enabled is false");
        }
        if (!allows(caller)) {
            throw new Refusal(
                    pods.get().isPresent() ? Refusal.Reason.UNKNOWN_POD : Refusal.Reason.FORBIDDEN,
                    "Telemetry from " + address(caller) + " is not accepted; add its network to tracing.allow_from");
        }
        Optional<String> problem = store.problem();
        if (problem.isPresent()) {
            throw new Refusal(Refusal.Reason.STORAGE, problem.get());
        }
        return queue.admit(sender(caller));
    }

    /** Classifies and counts the failure of a request. A web page of a foreign origin is a stranger even on this host. */
    Refusal refuse(Caller caller, Throwable failure) {
        Refusal refusal = Refusal.of(failure);
        counters.refuse(
                caller,
                refusal,
                refusal.reason == Refusal.Reason.FORBIDDEN ? caller.principal().isPresent() : allows(caller));
        return refusal;
    }

    /** A token with the ingest permission is good from any address. */
    public boolean allows(Caller caller) {
        return caller.principal().isPresent()
                || (caller.isLocal() && !caller.isForwarded())
                || (caller.remote() instanceof InetSocketAddress remote && isListed(remote.getAddress()));
    }

    /** Whether an address is in {@code tracing.allow_from}, or belongs to a pod of this node. */
    public boolean isListed(InetAddress address) {
        return config.get().allowFrom().stream().anyMatch(network -> network.contains(address))
                || pods.get().filter(isPod -> isPod.test(address)).isPresent();
    }

    void reserve(IngestQueue.Ticket ticket, long totalBytes) {
        if (totalBytes > bodyBytesMax()) {
            throw Refusal.tooLarge(bodyBytesMax());
        }
        ticket.reserve(totalBytes);
    }

    int bodyBytesMax() {
        return config.get().bodyBytesMax();
    }

    /** Applications on one host share an address, so everything else that is known before decoding helps to tell them apart. */
    static String sender(Caller caller) {
        return address(caller) + " " + caller.principal().orElse("") + " "
                + caller.header("x-gossamer-sender")
                        .or(() -> caller.header("user-agent"))
                        .orElse("");
    }

    private static String address(Caller caller) {
        return caller.remote() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "an unknown address";
    }
}
