package io.gossamer.core.http.page;

import io.gossamer.core.http.message.Gzip;
import io.gossamer.core.tls.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Packs the page's files when the project is built: each one gzipped (RFC 1952), and a list with type and entity tag, so that a
 * running daemon neither packs nor digests anything. Run by Maven, never by a daemon.
 */
final class PagePack {
    /** In {@code index.html}: becomes the directory under which everything of this version may be kept for good. */
    static final String VERSION_TOKEN = "@version@";

    private static final Pattern PRELOAD =
            Pattern.compile(" *<link rel=\"modulepreload\" href=\"" + VERSION_TOKEN + "/([^\"]+)\">\\R");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "mjs", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "woff2", "font/woff2",
            "txt", "text/plain; charset=utf-8",
            "json", "application/json; charset=utf-8");

    private PagePack() {}

    /** The files as browsers get them, by path. Our own scripts are minified, and style sheets lose their comments. */
    static Map<String, byte[]> shipped(Path directory) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        Map<String, String> scripts = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString().replace('\\', '/');
                if (name.equals("vendor/preact-hooks.mjs")) {
                    // Its bare import would need an import map, which the security policy forbids.
                    files.put(name, bytes(Files.readString(file).replace("from\"preact\"", "from\"./preact.mjs\"")));
                } else if (name.endsWith(".js") && !name.startsWith("vendor/")) {
                    scripts.put(name, Files.readString(file));
                } else if (name.endsWith(".css") && !name.startsWith("vendor/")) {
                    files.put(name, bytes(Files.readString(file).replaceAll("(?s)/\\*.*?\\*/", "")));
                } else {
                    files.put(name, Files.readAllBytes(file));
                }
            }
        }
        ScriptMinifier.minify(scripts).forEach((name, script) -> files.put(name, bytes(script)));
        files.computeIfPresent(
                "index.html",
                (name, document) -> bytes(PRELOAD.matcher(new String(document, StandardCharsets.UTF_8))
                        .replaceAll(link -> files.containsKey(link.group(1)) ? "$0" : "")));
        return files;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Arguments: the directory of the page's files, and where the packed ones go. */
    public static void main(String[] arguments) throws IOException {
        pack(Path.of(arguments[0]), Path.of(arguments[1]));
    }

    static void pack(Path from, Path to) throws IOException {
        Map<String, byte[]> files = shipped(from);
        String version = version(files);
        StringBuilder list = new StringBuilder(version).append('\n');
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            byte[] body = file.getKey().endsWith(".html")
                    ? new String(file.getValue(), StandardCharsets.UTF_8)
                            .replace(VERSION_TOKEN, PageFiles.VERSION_MARK.substring(1) + version)
                            .getBytes(StandardCharsets.UTF_8)
                    : file.getValue();
            Path packed = to.resolve(file.getKey() + ".gz");
            Files.createDirectories(packed.getParent());
            Files.write(packed, Gzip.pack(body, Gzip.BEST));
            list.append(file.getKey()).append('\t').append(type(file.getKey()));
            list.append("\t\"").append(digest(body).substring(0, 16)).append("\"\n");
        }
        Files.createDirectories(to);
        Files.writeString(to.resolve(PageFiles.LIST), list);
    }

    private static String type(String name) throws IOException {
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null) {
            throw new IOException("no content type for web UI file " + name + ": add its extension to PagePack");
        }
        return type;
    }

    private static String version(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            all.write((file.getKey() + '\n').getBytes(StandardCharsets.UTF_8));
            all.write(file.getValue());
        }
        return digest(all.toByteArray()).substring(0, 12);
    }

    private static String digest(byte[] bytes) {
        return HexFormat.of().formatHex(Sha256.of(bytes));
    }
}
