package io.gossamer.topology;

import io.gossamer.text.Escape;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that can suffer or be at fault.
 *
 * @param node the host that it is on; for an endpoint or a product, the host from which it is addressed
 * @param port of an endpoint; 0 for a Unix socket or a bare address
 */
public record Entity(Kind kind, String node, String name, int port) {
    public enum Kind {
        HOST,
        /** What requests are counted for, across hosts. */
        SERVICE,
        /** The processes of one program on one host. */
        INSTANCE,
        /** An address, a name or the path of a Unix socket. */
        ENDPOINT,
        /** A server that is known only by its {@link Product}, as in a client library's error. */
        PRODUCT,
        /** A URL that the mesh probes. */
        TARGET
    }

    public static Entity host(String node) {
        return new Entity(Kind.HOST, node, node, 0);
    }

    public static Entity service(String name) {
        return new Entity(Kind.SERVICE, "", name, 0);
    }

    public static Entity instance(String node, String name) {
        return new Entity(Kind.INSTANCE, node, name, 0);
    }

    public static Entity endpoint(String node, String address, int port) {
        return new Entity(
                Kind.ENDPOINT,
                node,
                address.startsWith("/var/run/") ? address.substring("/var".length()) : address,
                port);
    }

    public static Entity product(String node, Product product) {
        return new Entity(Kind.PRODUCT, node, product.name(), 0);
    }

    public static Entity target(String name) {
        return new Entity(Kind.TARGET, "", name, 0);
    }

    public boolean is(Kind wanted) {
        return kind == wanted;
    }

    public boolean isUnixSocket() {
        return kind == Kind.ENDPOINT && name.startsWith("/");
    }

    /** What it is, judging by its name or its port. */
    public Optional<Product> product() {
        return switch (kind) {
            case INSTANCE, SERVICE, PRODUCT -> Product.ofProgram(name);
            case ENDPOINT -> Product.atPort(port);
            case HOST, TARGET -> Optional.empty();
        };
    }

    public Product.Role role() {
        return product().map(Product::role).orElse(Product.Role.APPLICATION);
    }

    /** Its name for people. */
    public String label() {
        String text = Escape.truncate(name, 64);
        return switch (kind) {
            case INSTANCE -> text + " on " + node;
            case ENDPOINT -> port == 0 ? text : (name.contains(":") ? "[" + text + "]" : text) + ":" + port;
            case PRODUCT -> text.toLowerCase(Locale.ROOT);
            case HOST, SERVICE, TARGET -> text;
        };
    }
}
