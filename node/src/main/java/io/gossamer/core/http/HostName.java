package io.gossamer.core.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What this host calls itself, and what people of its network call it. */
public final class HostName {
    private static final Path RESOLVER = Path.of("/etc/resolv.conf");

    /** More is no list that a person wrote. */
    private static final int DOMAINS_MAX = 32;

    private HostName() {}

    /** This node's name, its host's, and that in each domain in which this host looks for names: {@code db1}, {@code db1.example.org}. */
    public static List<String> with(String node) {
        String host;
        try {
            host = InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException noName) {
            host = "localhost";
        }
        List<String> resolver;
        try {
            resolver = Files.readAllLines(RESOLVER);
        } catch (IOException unknown) {
            resolver = List.of();
        }
        List<String> names = new ArrayList<>(List.of(node));
        names.addAll(qualified(host, resolver));
        return names;
    }

    /** @param resolver the lines of resolv.conf(5) */
    static List<String> qualified(String host, List<String> resolver) {
        List<String> names = new ArrayList<>(List.of(host));
        if (host.contains(".")) {
            return names;
        }
        for (String line : resolver) {
            String[] words = line.trim().split("\\s+", DOMAINS_MAX + 2);
            boolean isDomains = words[0].equals("search") || words[0].equals("domain");
            for (int i = 1; isDomains && i < Math.min(words.length, DOMAINS_MAX + 1); i++) {
                String domain = words[i].endsWith(".") ? words[i].substring(0, words[i].length() - 1) : words[i];
                if (!domain.isEmpty()) {
                    names.add(host + "." + domain);
                }
            }
        }
        return names;
    }
}
