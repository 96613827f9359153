package io.gossamer.calls.protocol;

import io.gossamer.text.Routes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The paths in the header tables of all clients of HTTP/2. Those that were not used for longest make room. */
public final class KnownPaths {
    static final String METHOD_PREFIX = "rpc ";
    static final String PATH_PREFIX = "HTTP ";

    private static final int PATHS_MAX = 2_048;
    private static final Pattern METHOD = Pattern.compile("/(?:\\w+\\.){0,16}([A-Za-z]\\w{0,47}/[A-Za-z]\\w{0,47})");

    /** The pattern of a call's route, and the one that it has if the call is of gRPC. */
    record Path(String pattern, String method) {
        static final Path UNKNOWN = new Path(Routes.otherPaths(PATH_PREFIX), Routes.otherPaths(METHOD_PREFIX));

        /** Leaves out the query. */
        static Path of(String target) {
            int end = 0;
            while (end < target.length() && "?#;".indexOf(target.charAt(end)) < 0) {
                end++;
            }
            String path = target.substring(0, end);
            Matcher method = METHOD.matcher(path);
            return new Path(
                    Routes.pattern("", path), method.matches() ? METHOD_PREFIX + method.group(1) : UNKNOWN.method);
        }
    }

    private final Map<Long, Path> paths = new LinkedHashMap<>(16, 0.75f, true);
    private long tables;

    /** A key far from all others. A table's entries count on from it. */
    long newTable() {
        return ++tables << Integer.SIZE;
    }

    void put(long key, Path path) {
        paths.put(key, path);
        if (paths.size() > PATHS_MAX) {
            paths.remove(paths.keySet().iterator().next());
        }
    }

    @Nullable
    Path find(long key) {
        return paths.get(key);
    }
}
