package io.gossamer.topology;

import io.gossamer.text.HostNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the host that has a name or an address. It never asks DNS. Once it is filled, any thread may read it. */
public final class HostDirectory {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|::1|(0:){7}1");

    private final Map<String, Set<String>> byAddress = new HashMap<>();
    private final Map<String, Set<String>> byShortName = new HashMap<>();

    /** Whether an address, or the path of a Unix socket, means the host on which it is used. */
    public static boolean isLocal(String address) {
        return address.startsWith("/") || LOOPBACK.matcher(address).matches();
    }

    /** Adds an address or a name of a host, such as its own. */
    public void add(String address, String node) {
        String key = address.toLowerCase(Locale.ROOT);
        byAddress.computeIfAbsent(key, first -> new HashSet<>(2)).add(node);
        if (address.equals(node)) {
            shortNames(key)
                    .forEach(name -> byShortName
                            .computeIfAbsent(name, first -> new HashSet<>(2))
                            .add(node));
        }
    }

    /** The only host that has it. */
    public Optional<String> nodeAt(String address) {
        String key = address.toLowerCase(Locale.ROOT);
        Set<String> nodes = new HashSet<>(byAddress.getOrDefault(key, Set.of()));
        if (nodes.isEmpty()) {
            nodes.addAll(byShortName.getOrDefault(key, Set.of()));
            shortNames(key).forEach(name -> nodes.addAll(byAddress.getOrDefault(name, Set.of())));
        }
        return nodes.size() == 1 ? nodes.stream().findFirst() : Optional.empty();
    }

    /** The host that a caller on {@code from} reaches. An address that several hosts have, such as a bridge's, means the caller's own. */
    public Optional<String> nodeAt(String address, String from) {
        return isLocal(address) || byAddress.getOrDefault(address, Set.of()).contains(from)
                ? Optional.of(from).filter(node -> !node.isEmpty())
                : nodeAt(address);
    }

    /** As db1 is for db1.example.org. A name without a digit may be anybody's: api is not short for api.example.org. */
    private static List<String> shortNames(String name) {
        List<String> names = new ArrayList<>();
        for (int dot = HostNames.isAddress(name) ? -1 : name.indexOf('.'); dot > 0; dot = name.indexOf('.', dot + 1)) {
            if (name.chars().limit(dot).anyMatch(Character::isDigit)) {
                names.add(name.substring(0, dot));
            }
        }
        return names;
    }
}
