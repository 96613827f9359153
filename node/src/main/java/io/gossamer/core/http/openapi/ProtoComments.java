package io.gossamer.core.http.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The comments of the .proto files in the protocol's jar. Compiled descriptors do not keep them. */
final class ProtoComments {
    private static final Pattern BLOCK = Pattern.compile("(?:message|enum|service) (\\w+)");
    private static final Pattern MEMBER = Pattern.compile("^rpc (\\w+)|(\\w+) = \\d+");

    private final Map<FileDescriptor, Map<String, String>> files = new HashMap<>();

    /** The comment above a declaration and the one behind it, or an empty string. */
    String of(GenericDescriptor declaration) {
        return files.computeIfAbsent(declaration.getFile(), file -> parse(file.getPackage(), source(file)))
                .getOrDefault(declaration.getFullName(), "");
    }

    private static String source(FileDescriptor file) {
        try (InputStream in = ProtoComments.class.getResourceAsStream("/" + file.getName())) {
            return in == null ? "" : new String(in.readAllBytes(), UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Maps full names to comments. Expects one declaration per line. */
    static Map<String, String> parse(String protoPackage, String source) {
        Map<String, String> comments = new HashMap<>();
        List<String> scopes = new ArrayList<>(List.of(protoPackage));
        StringBuilder above = new StringBuilder();
        for (String line : source.lines().toList()) {
            String[] parts = line.split("//", 2);
            String code = parts[0].strip();
            String behind = parts.length > 1 ? parts[1].strip() : "";
            if (code.isEmpty() && parts.length > 1) {
                above.append(behind).append(' ');
                continue;
            }
            // A block without a name of its own, such as a oneof, repeats the enclosing scope.
            String scope = scopes.get(scopes.size() - 1);
            Matcher block = BLOCK.matcher(code);
            Matcher member = MEMBER.matcher(code);
            if (block.lookingAt()) {
                scope += "." + block.group(1);
                comments.put(scope, (above + behind).strip());
            } else if (member.find()) {
                comments.put(scope + "." + member.group(member.group(1) == null ? 2 : 1), (above + behind).strip());
            }
            above.setLength(0);
            for (char c : code.toCharArray()) {
                if (c == '{') {
                    scopes.add(scope);
                } else if (c == '}' && scopes.size() > 1) {
                    scopes.remove(scopes.size() - 1);
                }
            }
        }
        return comments;
    }
}
