package io.gossamer.lab.shop;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends requests at random times, whether or not earlier ones were answered. The rate swings between 5 and 19 a second every 170 s, and
 * the share of purchases between 30% and 70% every 110 s.
 */
public final class Shoppers implements AutoCloseable {
    static final String BUY = "/buy";

    private static final String BROWSE = "/browse";
    private static final int WAITING_MAX = 64;

    private final InetSocketAddress frontend;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Semaphore slots = new Semaphore(WAITING_MAX);
    private final Thread sender;
    private int requests;
    private int failures;
    private long totalNanos;

    public Shoppers(InetSocketAddress frontend, long seed) {
        this.frontend = frontend;
        sender = new Thread(() -> send(new Random(seed)), "shoppers");
        sender.start();
    }

    private void send(Random random) {
        long start = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            double turns = 2 * Math.PI * (System.nanoTime() - start) / 1e9;
            LockSupport.parkNanos((long) (1e9 * random.nextExponential() / (12 + 7 * Math.sin(turns / 170))));
            String route = random.nextDouble() < 0.5 + 0.2 * Math.sin(turns / 110) ? BUY : BROWSE;
            if (slots.tryAcquire()) {
                threads.execute(() -> request(route));
            }
        }
    }

    private void request(String route) {
        long start = System.nanoTime();
        boolean failed;
        try {
            failed = ShopService.get(frontend, route) != 200;
        } catch (IOException unanswered) {
            failed = true;
        } finally {
            slots.release();
        }
        count(System.nanoTime() - start, failed);
    }

    private synchronized void count(long nanos, boolean failed) {
        requests++;
        failures += failed ? 1 : 0;
        totalNanos += nanos;
    }

    /** What the shoppers saw since the last call. */
    public synchronized String takeSummary() {
        String summary = String.format(
                Locale.ROOT,
                "%d requests, %d failed, mean %.0f ms",
                requests,
                failures,
                totalNanos / 1e6 / Math.max(1, requests));
        requests = 0;
        failures = 0;
        totalNanos = 0;
        return summary;
    }

    @Override
    public void close() {
        sender.interrupt();
        try {
            sender.join();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        threads.shutdownNow();
    }
}
