package io.gossamer.network.targets.probe;

import io.gossamer.core.os.DatagramChannels;
import io.gossamer.core.outbound.AddressRace;
import io.gossamer.core.outbound.Connector;
import io.gossamer.core.outbound.Progress;
import io.gossamer.network.targets.spec.Outcome;
import io.gossamer.network.targets.spec.TargetSpec;
import io.gossamer.text.HostNames;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The state and resources of one probe. Confined to the event loop. */
final class ProbeRun {
    private final EventLoop loop;
    private final Lookup lookup;
    private final TargetSpec target;
    private final Progress progress;
    private final CompletableFuture<Outcome> result = new CompletableFuture<>();
    private Lookup.Asked asked;

    ProbeRun(EventLoop loop, Lookup lookup, TargetSpec target, Progress progress) {
        this.loop = loop;
        this.lookup = lookup;
        this.target = target;
        this.progress = progress;
    }

    EventLoop loop() {
        return loop;
    }

    TargetSpec target() {
        return target;
    }

    Progress progress() {
        return progress;
    }

    /** The first completion wins and releases the probe's sockets. */
    CompletableFuture<Outcome> result() {
        return result;
    }

    Connector newConnector() {
        Connector connector = new Connector(
                loop, DatagramChannels.socketChannel(), this::resolve, target.proxy(), target.tls(), progress);
        result.thenRun(connector::close);
        return connector;
    }

    /** Runs a datagram exchange against the target's addresses until one replies. */
    <T> CompletableFuture<T> eachAddress(Function<InetAddress, CompletableFuture<T>> attempt) {
        return resolve(target.url().host()).thenCompose(addresses -> {
            progress.enter(Progress.Phase.FIRST_BYTE);
            AddressRace<T> race = new AddressRace<>(loop, addresses, attempt);
            progress.follow(race);
            CompletableFuture<T> first = race.start();
            result.thenRun(race::cancel);
            return first;
        });
    }

    void timeOut() {
        result.complete(
                progress.phase() == Progress.Phase.LOOKUP ? asked.late() : Outcome.failed(progress.timeoutMessage()));
    }

    /** A failed lookup ends the probe directly, because it may mean "unknown" rather than "down". */
    private CompletableFuture<List<InetAddress>> resolve(String host) {
        CompletableFuture<List<InetAddress>> resolved = new CompletableFuture<>();
        int family = target.options().getIpFamily();
        asked = lookup.start(host, (addresses, problem) -> {
            if (problem != null) {
                result.complete(problem);
                return;
            }
            if (!HostNames.isAddress(host)) {
                progress.log(() -> "Resolved " + host + " to "
                        + addresses.stream().map(NetUtil::toAddressString).collect(Collectors.joining(", ")));
            }
            List<InetAddress> usable = family == 0
                    ? addresses
                    : addresses.stream()
                            .filter(address -> family == (address instanceof Inet6Address ? 6 : 4))
                            .toList();
            if (usable.isEmpty()) {
                result.complete(Outcome.failed(host + " has no IPv" + family + " address"));
            } else {
                resolved.complete(usable);
            }
        });
        return resolved;
    }
}
