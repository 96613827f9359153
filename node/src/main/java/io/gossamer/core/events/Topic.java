package io.gossamer.core.events;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers values from one module to the modules that subscribed. Thread-safe.
 *
 * <p>Subscribers run on the publisher's thread and must not block. One that throws affects neither the publisher nor other subscribers.
 */
public final class Topic<T> {
    private static final Logger LOG = LoggerFactory.getLogger(Topic.class);
    private final String name;
    private final List<Consumer<? super T>> subscribers = new CopyOnWriteArrayList<>();

    public Topic(String name) {
        this.name = name;
    }

    public void subscribe(Consumer<? super T> subscriber) {
        subscribers.add(subscriber);
    }

    public void publish(T value) {
        for (Consumer<? super T> subscriber : subscribers) {
            try {
                subscriber.accept(value);
            } catch (RuntimeException | Error e) {
                LOG.error("A subscriber to {} failed", name, e);
            }
        }
    }
}
