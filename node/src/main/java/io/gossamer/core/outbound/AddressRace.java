package io.gossamer.core.outbound;

import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tries a host's addresses until one works (RFC 8305): the next starts when one fails or has been silent for 250 ms. Losing
 * attempts are cancelled. Confined to the event loop.
 */
public final class AddressRace<T> {
    private static final long STAGGER_MILLIS = 250;
    private static final int ADDRESSES_MAX = 16;

    private final EventLoop loop;
    private final List<InetAddress> addresses;
    private final Function<InetAddress, CompletableFuture<T>> attempt;
    private final List<CompletableFuture<T>> started = new ArrayList<>();
    private final Map<InetAddress, String> failures = new LinkedHashMap<>();
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private @Nullable Future<?> timer;

    /** {@code addresses} must not be empty. {@code attempt} must release its resources when its future is cancelled. */
    public AddressRace(
            EventLoop loop, List<InetAddress> addresses, Function<InetAddress, CompletableFuture<T>> attempt) {
        this.loop = loop;
        this.addresses = addresses.size() == 1 ? addresses : alternateFamilies(addresses);
        this.attempt = attempt;
    }

    /** Completes with the first success, or with an error that names every address. */
    public CompletableFuture<T> start() {
        next();
        return result;
    }

    /** The addresses that failed or stayed silent before the winner, with reasons; empty if there are none. */
    public String failures() {
        return failures.entrySet().stream()
                .map(failure -> NetUtil.toAddressString(failure.getKey()) + ": " + failure.getValue())
                .collect(Collectors.joining("; "));
    }

    /** Stops unfinished attempts. The result is left incomplete. */
    public void cancel() {
        cancelTimer();
        started.stream().filter(each -> !each.isDone()).forEach(each -> each.cancel(false));
    }

    private void next() {
        cancelTimer();
        int index = started.size();
        failures.put(addresses.get(index), "no response");
        CompletableFuture<T> future = attempt.apply(addresses.get(index));
        started.add(future);
        if (started.size() < addresses.size()) {
            timer = loop.schedule(this::next, STAGGER_MILLIS, TimeUnit.MILLISECONDS);
        }
        future.whenComplete((value, failure) -> {
            if (failure == null) {
                addresses.subList(index, started.size()).forEach(failures::remove);
                cancel();
                result.complete(value);
            } else if (!future.isCancelled()) {
                failed(addresses.get(index), failure);
            }
        });
    }

    private void failed(InetAddress address, Throwable failure) {
        failures.put(address, NetworkException.describe(failure));
        if (started.size() < addresses.size()) {
            next();
        } else if (started.stream().allMatch(CompletableFuture::isDone)) {
            result.completeExceptionally(new NetworkException(failures()));
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private static List<InetAddress> alternateFamilies(List<InetAddress> addresses) {
        Map<Class<?>, Integer> counts = new HashMap<>();
        Map<InetAddress, Integer> rank = new LinkedHashMap<>();
        addresses.forEach(address -> rank.putIfAbsent(address, counts.merge(address.getClass(), 1, Integer::sum)));
        return rank.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .limit(ADDRESSES_MAX)
                .toList();
    }
}
