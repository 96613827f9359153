import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Reduces a distribution to one Linux platform. Arguments: its lib directory, then the name of the directory to keep in lib/native.
 *
 * <p>A jar keeps a native library only if it is for this platform and has no extracted copy in lib/native. ICU loses its
 * locale data and dictionaries, 11 MB that converting host names does not need, and the 18 fonts that PdfFonts does not use go too.
 * So does a class for a newer Java that equals its only other version, an index for Quarkus, and the messages of Google's APIs that
 * come with gRPC's status. All jars are left uncompressed.
 */
public final class StripNatives {
    private static final Pattern NATIVE = Pattern.compile(".*\\.(so|dll|jnilib|dylib|a)");
    private static final Pattern OTHER_SYSTEM = Pattern.compile(".*(musl|bsd|sunos|aix|android|dragonfly).*");
    private static final Pattern ICU_LOCALE_DATA =
            Pattern.compile("com/ibm/icu/impl/data/.*(\\.(res|brk|dict)|/(ucadata|unames)\\.icu)");
    private static final Pattern UNUSED_FONT = Pattern.compile(".*/dejavu/DejaVu(?!Sans(-Bold)?\\.).*\\.ttf");
    private static final Pattern GOOGLE_APIS =
            Pattern.compile("(com/)?google/(api|apps|cloud|geo|logging|longrunning|shopping|type)/.*");
    private static final Pattern VERSIONED = Pattern.compile("^META-INF/versions/\\d+/");

    public static void main(String[] args) throws IOException {
        Path lib = Path.of(args[0]);
        Path kept = lib.resolve("native").resolve(args[1]);
        Pattern architecture =
                Pattern.compile(args[1].contains("x86") ? ".*(x86[-_]64|amd64|linux64).*\\.so" : ".*aarch_?64.*\\.so");
        for (Path platform : list(lib.resolve("native"))) {
            if (!platform.equals(kept)) {
                for (Path file : list(platform)) {
                    Files.delete(file);
                }
                Files.delete(platform);
            }
        }
        for (Path jar : list(lib)) {
            if (jar.toString().endsWith(".jar")) {
                strip(jar, kept, architecture);
            }
        }
    }

    private static void strip(Path jar, Path extracted, Pattern architecture) throws IOException {
        Set<String> unused;
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            unused = zip.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> ICU_LOCALE_DATA.matcher(name).matches()
                            || name.equals("META-INF/jandex.idx")
                            || GOOGLE_APIS.matcher(name).matches()
                            || UNUSED_FONT.matcher(name).matches()
                            || (NATIVE.matcher(name).matches() && !isNeeded(name, extracted, architecture)))
                    .collect(Collectors.toCollection(HashSet::new));
            unused.addAll(copies(zip));
        }
        FileTime modified = Files.getLastModifiedTime(jar);
        Path copy = jar.resolveSibling(jar.getFileName() + ".new");
        try (ZipFile zip = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
            // The package's own compression does better across files than a jar's does on each.
            out.setLevel(Deflater.NO_COMPRESSION);
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!unused.contains(entry.getName())) {
                    ZipEntry kept = new ZipEntry(entry.getName());
                    kept.setTime(entry.getTime());
                    out.putNextEntry(kept);
                    if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                        out.write(unsealed(zip.getInputStream(entry).readAllBytes()));
                    } else {
                        zip.getInputStream(entry).transferTo(out);
                    }
                }
            }
        }
        Files.move(copy, jar, StandardCopyOption.REPLACE_EXISTING);
        Files.setLastModifiedTime(jar, modified);
    }

    /** A class archive binds a sealed package to its jar's path, so Java would not start once the distribution has moved. */
    private static byte[] unsealed(byte[] manifest) {
        return new String(manifest, ISO_8859_1)
                .replaceAll("(?im)^Sealed: true\\R", "")
                .getBytes(ISO_8859_1);
    }

    private static List<String> copies(ZipFile zip) throws IOException {
        Map<String, List<ZipEntry>> versions = Collections.list(zip.entries()).stream()
                .filter(entry -> entry.getName().endsWith(".class"))
                .collect(Collectors.groupingBy(
                        entry -> VERSIONED.matcher(entry.getName()).replaceFirst("")));
        List<String> copies = new ArrayList<>();
        for (Map.Entry<String, List<ZipEntry>> each : versions.entrySet()) {
            List<ZipEntry> entries = each.getValue();
            if (entries.size() == 2
                    && zip.getEntry(each.getKey()) != null
                    && Arrays.equals(
                            zip.getInputStream(entries.get(0)).readAllBytes(),
                            zip.getInputStream(entries.get(1)).readAllBytes())) {
                entries.stream()
                        .map(ZipEntry::getName)
                        .filter(name -> !name.equals(each.getKey()))
                        .forEach(copies::add);
            }
        }
        return copies;
    }

    private static boolean isNeeded(String library, Path extracted, Pattern architecture) {
        return architecture.matcher(library).matches()
                && !OTHER_SYSTEM.matcher(library).matches()
                && !Files.exists(extracted.resolve(Path.of(library).getFileName()));
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
