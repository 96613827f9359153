package io.gossamer.lab.shop;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** A fault of the shop, and what the person on call must read: one notification per cause. */
public enum CauseScenario {
    SLOW_DATABASE(shop -> shop.set(Shop.Fault.SLOW_DATABASE), "", Cause.DATABASE),
    BAD_VERSION(shop -> shop.set(Shop.Fault.BAD_VERSION), "", new Cause("payments", "1\\.5\\.0")),
    SLOW_REPLICA(shop -> shop.set(Shop.Fault.SLOW_REPLICA), "", new Cause("catalog", "catalog-2|catalog on n2")),
    THROTTLED_SERVICE(ShopLab::throttleCheckout, "", new Cause("checkout", "throttl")),
    STARVED_HOST(ShopLab::starveThirdHost, "", new Cause("^n3", "CPU|overloaded")),
    SLOW_LINK(shop -> {}, "delay n1->n2 80ms", new Cause("n1.*n2|n2.*n1", "RTT|round trip|latency|delay")),
    LOSSY_LINK(shop -> {}, "loss n1->n2 10%", new Cause("n1.*n2|n2.*n1", "loss")),
    DEAD_HOST(ShopLab::killThirdHostsServices, "down n3", new Cause("^n3", "unreachable")),
    TWO_FAULTS(
            shop -> shop.set(Shop.Fault.SLOW_DATABASE),
            "delay n2->n3 40ms",
            Cause.DATABASE,
            new Cause("n2.*n3|n3.*n2", "RTT|round trip|latency|delay")),
    HEALTHY(shop -> {}, "");

    /** Regular expressions that the subject and the summary of the cause's notification must contain. */
    public record Cause(String subject, String summary) {
        static final Cause DATABASE = new Cause("payments|postgresql|shop", "UPDATE payments");
    }

    private interface Injection {
        void apply(ShopLab shop) throws IOException;
    }

    @SuppressWarnings("ImmutableEnumChecker") // a stateless lambda
    private final Injection injection;

    private final String command;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<Cause> causes;

    CauseScenario(Injection injection, String command, Cause... causes) {
        this.injection = injection;
        this.command = command;
        this.causes = List.of(causes);
    }

    /** Injects the part of the fault that is in the services or their hosts. */
    public void inject(ShopLab shop) throws IOException {
        injection.apply(shop);
    }

    /** The lab command for the rest of it, or empty. */
    public String command() {
        return command;
    }

    public List<Cause> causes() {
        return causes;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
