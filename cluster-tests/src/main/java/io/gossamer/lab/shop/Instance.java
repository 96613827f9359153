package io.gossamer.lab.shop;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The processes of the shop and their hosts.
 *
 * <pre>
 * frontend ─► catalog (three replicas)
 *          └► checkout ─► payments (two replicas) ─► database (sends no spans)
 * </pre>
 */
public enum Instance {
    FRONTEND(0),
    DATABASE(0),
    CATALOG_1(0),
    CHECKOUT(1),
    CATALOG_2(1),
    PAYMENTS_1(1),
    CATALOG_3(2),
    PAYMENTS_2(2);

    public static final int HOSTS = 3;

    /** An index: 0 is n1. */
    final int host;

    Instance(int host) {
        this.host = host;
    }

    /** Such as {@code catalog-2}. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String service() {
        return id().replaceFirst("-\\d$", "");
    }

    static List<Instance> of(String service) {
        return Stream.of(values())
                .filter(each -> each.service().equals(service))
                .toList();
    }
}
