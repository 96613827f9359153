package io.gossamer.services.requests;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Folds the paths of one site into a bounded set of routes. Not thread-safe. */
final class Routes {
    static final int ROUTES_MAX = 100;
    private static final int CANDIDATES_MAX = 1_000;

    /** A path becomes a route once it has succeeded this often, so that scanners and rarely read pages take no room. */
    private static final int SUCCESSES_MIN = 5;

    /** Further names below one path are those of users or articles. */
    private static final int CHILDREN_MAX = 25;

    private static final int SEGMENTS_MAX = 3;
    private static final int SEGMENT_LENGTH_MAX = 32;
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final Set<String> ASSETS = Set.of(
            "css", "js", "map", "png", "jpg", "jpeg", "gif", "svg", "webp", "avif", "ico", "woff", "woff2", "ttf");

    private final Set<String> routes = new HashSet<>();
    private final Map<String, Integer> candidates = new HashMap<>();

    /** By the beginning of a route, the segments that follow it. */
    private final Map<String, Set<String>> children = new HashMap<>();

    String of(String method, String path, boolean succeeded) {
        String verb = METHODS.contains(method) ? method : "HTTP";
        String route = fold(new StringBuilder(verb).append(' '), path);
        if (routes.contains(route)) {
            return route;
        }
        route = foldCrowded(route);
        if (routes.contains(route)) {
            return route;
        }
        if (succeeded && routes.size() < ROUTES_MAX) {
            if (candidates.size() >= CANDIDATES_MAX) {
                candidates.clear();
            }
            if (candidates.merge(route, 1, Integer::sum) >= SUCCESSES_MIN) {
                add(route);
                return route;
            }
        }
        return verb + LoggedRequest.OTHER_PATHS;
    }

    private void add(String route) {
        routes.add(route);
        String[] parts = route.split("/", -1);
        for (int i = 2; i < parts.length; i++) {
            children.computeIfAbsent(parent(parts, i), first -> new HashSet<>()).add(parts[i]);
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
        String type = path.substring(path.lastIndexOf('.') + 1);
        if (ASSETS.contains(type)) {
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

    /** An id, a title or encoded text. A version such as v2 is none of these. */
    private static boolean isVariable(String path, int start, int end) {
        boolean version = end - start == 2 && path.charAt(start) == 'v';
        int dashes = 0;
        for (int i = start; i < end; i++) {
            char c = path.charAt(i);
            if (c == '-' || c == '_') {
                dashes++;
            } else if (!Character.isLetter(c) && c != '.' && !(version && Character.isDigit(c))) {
                return true;
            }
        }
        return dashes > 2 || end - start > SEGMENT_LENGTH_MAX;
    }
}
