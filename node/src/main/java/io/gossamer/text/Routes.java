package io.gossamer.text;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Folds the paths of one site into a bounded set of routes. Not thread-safe. */
@NullMarked
public final class Routes {
    /** Follows the method in the route of all paths that have none of their own. */
    public static final String OTHER_PATHS = " /*";

    public static final int ROUTES_MAX = 100;
    private static final int CANDIDATES_MAX = 1_000;

    /** A path becomes a route once it has succeeded this often, so that scanners and rarely read pages take no room. */
    private static final int SUCCESSES_MIN = 5;

    /** Further names below one path are those of users or articles. */
    private static final int CHILDREN_MAX = 25;

    private static final int SEGMENTS_MAX = 3;
    private static final int SEGMENT_LENGTH_MAX = 32;
    private static final int TOKEN_LENGTH_MIN = 12;
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final Set<String> ASSETS = Set.of(
            "css", "js", "map", "png", "jpg", "jpeg", "gif", "svg", "webp", "avif", "ico", "woff", "woff2", "ttf");

    private final Set<String> routes = new HashSet<>();
    private final Map<String, Integer> candidates = new HashMap<>();

    /** By the beginning of a route, the segments that follow it. */
    private final Map<String, Set<String>> children = new HashMap<>();

    private final int candidatesMax;
    private boolean crowded;

    public Routes() {
        this(CANDIDATES_MAX);
    }

    /** @param candidatesMax how many paths are remembered that have not yet succeeded often enough */
    public Routes(int candidatesMax) {
        this.candidatesMax = candidatesMax;
    }

    /** The method and the path without its ids. It may still hold a name, until {@link #of(String, boolean)} has accepted it. */
    public static String pattern(String method, String path) {
        return fold(
                new StringBuilder(64)
                        .append(METHODS.contains(method) ? method : "HTTP")
                        .append(' '),
                path);
    }

    /** The route that stands for a pattern which has none of its own. */
    public static String otherPaths(String pattern) {
        return pattern.substring(0, pattern.indexOf(' ')) + OTHER_PATHS;
    }

    public String of(String method, String path, boolean succeeded) {
        return of(pattern(method, path), succeeded);
    }

    public String of(String pattern, boolean succeeded) {
        if (routes.contains(pattern)) {
            return pattern;
        }
        String route = crowded ? foldCrowded(pattern) : pattern;
        if (routes.contains(route)) {
            return route;
        }
        if (succeeded && routes.size() < ROUTES_MAX) {
            if (candidates.size() >= candidatesMax) {
                candidates.clear();
            }
            if (candidates.merge(route, 1, Integer::sum) >= SUCCESSES_MIN) {
                add(route);
                return route;
            }
        }
        return otherPaths(pattern);
    }

    /** Called from time to time, it keeps the paths that a scanner tries once a day from becoming routes. */
    public void forgetCandidates() {
        candidates.clear();
    }

    private void add(String route) {
        routes.add(route);
        String[] parts = route.split("/", -1);
        for (int i = 2; i < parts.length; i++) {
            Set<String> siblings = children.computeIfAbsent(parent(parts, i), first -> new HashSet<>());
            siblings.add(parts[i]);
            crowded |= siblings.size() >= CHILDREN_MAX;
        }
    }

    private String foldCrowded(String route) {
        String[] parts = route.split("/", -1);
        for (int i = 2; i < parts.length; i++) {
            Set<String> known = children.getOrDefault(parent(parts, i), Set.of());
            if (known.size() >= CHILDREN_MAX && !known.contains(parts[i])) {
                parts[i] = "{id}";
            }
        }
        return String.join("/", parts);
    }

    private static String parent(String[] parts, int index) {
        return String.join("/", List.of(parts).subList(0, index));
    }

    private static String fold(StringBuilder route, String path) {
        int dot = path.lastIndexOf('.');
        String type = dot < 0 ? "" : path.substring(dot + 1);
        if (dot >= 0 && ASSETS.contains(type)) {
            return route.append("/*.").append(type).toString();
        }
        int segments = 0;
        for (int start = 0, end; start < path.length(); start = end + 1) {
            end = path.indexOf('/', start);
            end = end < 0 ? path.length() : end;
            if (end > start) {
                if (++segments > SEGMENTS_MAX) {
                    return route.append("/*").toString();
                }
                route.append('/').append(isVariable(path, start, end) ? "{id}" : path.substring(start, end));
            }
        }
        return (segments == 0 ? route.append('/') : route).toString();
    }

    /** An id, a token, a title or encoded text. A version such as v2 is none of these. */
    private static boolean isVariable(String path, int start, int end) {
        boolean version = end - start == 2 && path.charAt(start) == 'v';
        int dashes = 0;
        int capitals = 0;
        for (int i = start; i < end; i++) {
            char c = path.charAt(i);
            capitals += c >= 'A' && c <= 'Z' ? 1 : 0;
            if (c == '-' || c == '_') {
                dashes++;
            } else if (!Character.isLetter(c) && c != '.' && !(version && Character.isDigit(c))) {
                return true;
            }
        }
        boolean token = end - start >= TOKEN_LENGTH_MIN && 3 * capitals > end - start;
        return token || dashes > 2 || end - start > SEGMENT_LENGTH_MAX;
    }
}
