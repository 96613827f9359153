package io.gossamer.logs.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Converts between paths and text as UTF-8. {@link Path#toString} and {@link Path#of} use the locale, and without one know only ASCII. */
final class FileNames {
    private FileNames() {}

    static String text(Path absolute) {
        String text = absolute.toString();
        return isAscii(text) ? text : absolute.toUri().getPath().replaceFirst("/$", "");
    }

    static String name(Path absolute) {
        String text = text(absolute);
        return text.substring(text.lastIndexOf('/') + 1);
    }

    static Path path(String absolute) {
        return isAscii(absolute)
                ? Path.of(absolute)
                : Path.of(URI.create("file://"
                        + URLEncoder.encode(absolute, UTF_8).replace("+", "%20").replace("%2F", "/")));
    }

    /** The path as the kernel takes it, even if it is not UTF-8. */
    static byte[] terminatedBytes(Path path) {
        return (URLDecoder.decode(path.toUri().getRawPath().replace("+", "%2B"), StandardCharsets.ISO_8859_1) + "\0")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x80);
    }
}
