package io.gossamer.storage.trace;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * A bounded map whose entries belong to services. When it is full, the service that holds most gives up its least recently used entry,
 * so one service's flood of keys cannot evict the others. Not thread-safe.
 */
public final class FairCache<K, V> {
    private final class Share {
        final String service;
        final Map<K, V> entries = new LinkedHashMap<>(4, 0.75f, true);
        long weight;
        long grownAt;

        Share(String service) {
            this.service = service;
        }
    }

    private final long weightMax;
    private final ToLongFunction<K> weigher;
    private final Map<String, Share> shares = new HashMap<>();
    private final NavigableSet<Share> heaviestFirst = new TreeSet<>(
            Comparator.comparingLong((Share share) -> -share.weight).thenComparingLong(share -> share.grownAt));
    private long weight;
    private long insertions;

    public FairCache(int entriesMax) {
        this(entriesMax, key -> 1);
    }

    public FairCache(long weightMax, ToLongFunction<K> weigher) {
        this.weightMax = weightMax;
        this.weigher = weigher;
    }

    public V computeIfAbsent(String service, K key, Supplier<V> create) {
        Share share = shares.get(service);
        V value = share == null ? null : share.entries.get(key);
        if (value == null) {
            value = create.get();
            put(service, key, value);
        }
        return value;
    }

    public void put(String service, K key, V value) {
        Share share = shares.computeIfAbsent(service, Share::new);
        if (share.entries.put(key, value) == null) {
            heaviestFirst.remove(share);
            share.grownAt = ++insertions;
            resize(share, weigher.applyAsLong(key));
            while (weight > weightMax) {
                Share heaviest = heaviestFirst.first();
                K eldest = heaviest.entries.keySet().iterator().next();
                heaviest.entries.remove(eldest);
                resize(heaviest, -weigher.applyAsLong(eldest));
            }
        }
    }

    public void removeIf(Predicate<V> condition) {
        for (Share share : List.copyOf(shares.values())) {
            share.entries.values().removeIf(condition);
            resize(share, share.entries.keySet().stream().mapToLong(weigher).sum() - share.weight);
        }
    }

    public void forEach(BiConsumer<K, V> action) {
        shares.values().forEach(share -> share.entries.forEach(action));
    }

    private void resize(Share share, long change) {
        heaviestFirst.remove(share);
        share.weight += change;
        weight += change;
        if (share.entries.isEmpty()) {
            shares.remove(share.service);
        } else {
            heaviestFirst.add(share);
        }
    }
}
