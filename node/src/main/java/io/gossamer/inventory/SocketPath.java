package io.gossamer.inventory;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The Unix socket of a database. Only PostgreSQL's has a fixed name, so any other is taken for MariaDB's or MySQL's. */
@NullMarked
public record SocketPath(String path) {
    private static final int BYTES_MAX = 107;
    private static final Pattern POSTGRES = Pattern.compile(".*/\\.s\\.PGSQL\\.(\\d{1,5})");

    /** @throws IllegalArgumentException if no socket can have this path */
    public SocketPath {
        if (!path.matches("/\\P{Cc}+") || path.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
            throw new IllegalArgumentException("a socket needs an absolute path of at most " + BYTES_MAX + " bytes");
        }
        path = Path.of(path).normalize().toString().replaceFirst("^/var/run/", "/run/");
    }

    public OptionalInt postgresPort() {
        Matcher name = POSTGRES.matcher(path);
        return name.matches() ? OptionalInt.of(Integer.parseInt(name.group(1))) : OptionalInt.empty();
    }

    public String directory() {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }
}
