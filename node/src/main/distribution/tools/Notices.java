import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes a distribution's THIRD-PARTY-NOTICES.txt from its SBOM, the notices inside its jars, and the web UI's vendored licences.
 * Fails if a library declares no licence. Arguments: the distribution's directory, then the UI's licence file.
 */
public final class Notices {
    private static final Pattern NOTICE_FILE =
            Pattern.compile("(?i)(META-INF/(licen[cs]es?/)?)?[\\w.-]*(LICEN[CS]E|NOTICE|COPYING)[\\w.-]*(?<!\\.class)");

    /** Each distinct text, with what it applies to. */
    private final Map<String, Set<String>> texts = new LinkedHashMap<>();

    private final Set<String> libraries = new TreeSet<>();

    public static void main(String[] args) throws IOException {
        Path home = Path.of(args[0]);
        Notices notices = new Notices();
        notices.addText(Files.readString(Path.of(args[1])), "Web UI libraries");
        JsonElement sbom = JsonParser.parseString(Files.readString(home.resolve("sbom.cdx.json")));
        for (JsonElement component : sbom.getAsJsonObject().getAsJsonArray("components")) {
            notices.addComponent(component.getAsJsonObject());
        }
        try (Stream<Path> files = Files.list(home.resolve("lib"))) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList()) {
                notices.addJar(jar);
            }
        }
        notices.write(home.resolve("THIRD-PARTY-NOTICES.txt"));
    }

    private void addComponent(JsonObject component) {
        String name = string(component, "group") + ":" + string(component, "name") + ":" + string(component, "version");
        if (name.startsWith("io.gossamer:")) {
            return;
        }
        if (!component.has("licenses") || component.getAsJsonArray("licenses").isEmpty()) {
            throw new IllegalStateException(name + " declares no licence");
        }
        List<String> lines = new ArrayList<>(List.of(name));
        for (JsonElement choice : component.getAsJsonArray("licenses")) {
            lines.add("Licence: " + describeLicence(choice.getAsJsonObject()));
        }
        if (component.has("externalReferences")) {
            for (JsonElement reference : component.getAsJsonArray("externalReferences")) {
                if (string(reference.getAsJsonObject(), "type").equals("vcs")) {
                    lines.add("Source: " + string(reference.getAsJsonObject(), "url"));
                }
            }
        }
        libraries.add(String.join("\n    ", lines));
    }

    private String describeLicence(JsonObject choice) {
        if (!choice.has("license")) {
            return string(choice, "expression");
        }
        JsonObject licence = choice.getAsJsonObject("license");
        String name = string(licence, licence.has("id") ? "id" : "name");
        if (licence.has("text")) {
            addText(
                    new String(Base64.getDecoder().decode(string(licence.getAsJsonObject("text"), "content")), UTF_8),
                    name);
        }
        return (name + " " + string(licence, "url")).strip();
    }

    private void addJar(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (NOTICE_FILE.matcher(entry.getName()).matches()) {
                    addText(
                            new String(zip.getInputStream(entry).readAllBytes(), UTF_8),
                            jar.getFileName() + ": " + entry);
                }
            }
        }
    }

    private void addText(String text, String origin) {
        texts.computeIfAbsent(text.replace("\r", "").strip(), key -> new TreeSet<>())
                .add(origin);
    }

    private void write(Path file) throws IOException {
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            out.print("Gossamer includes these libraries, unmodified. Their licences and notices follow the list.\n");
            out.print("A package for one platform leaves out other platforms' native code and ICU's locale data,\n");
            out.print("and has picocli's classes in a newer file format.\n");
            out.print(
                    "Where a library offers a choice of licences, Gossamer uses the one that is not the GPL or LGPL.\n\n");
            libraries.forEach(library -> out.print(library + "\n"));
            texts.forEach((text, origins) ->
                    out.print("\n" + "=".repeat(78) + "\n" + String.join("\n", origins) + "\n\n" + text + "\n"));
        }
    }

    private static String string(JsonObject object, String field) {
        return object.has(field) ? object.get(field).getAsString() : "";
    }
}
