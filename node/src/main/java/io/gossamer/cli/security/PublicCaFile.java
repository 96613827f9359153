package io.gossamer.cli.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.control.security.PrivateFiles;
import io.gossamer.core.tls.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Saves the mesh CA where applications that run as other users can read it, and only this user can change it. */
final class PublicCaFile {
    private PublicCaFile() {}

    /** Returns the file's absolute path. The default name includes a hash, so that two meshes do not share a file. */
    static Path save(String pem, @Nullable Path chosen, Map<String, String> environment, Consumer<String> notes)
            throws IOException {
        String name = "ca-" + HexFormat.of().formatHex(Sha256.of(pem), 0, 4) + ".pem";
        Path file = chosen != null
                ? chosen.toAbsolutePath()
                : directory(environment, notes).resolve(name);
        PrivateFiles.write(file, pem.getBytes(UTF_8));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        if (!isOpenToOthers(file.resolveSibling("."))) {
            notes.accept("Other users cannot reach " + file + ", because a directory above it is private.");
        }
        return file;
    }

    private static Path directory(Map<String, String> environment, Consumer<String> notes) throws IOException {
        Path system = Path.of("/etc/gossamer");
        if (Files.isWritable(system) && isOpenToOthers(system)) {
            return system;
        }
        Path own = Path.of(environment.getOrDefault("HOME", "/"), ".config/gossamer")
                .toAbsolutePath();
        if (Files.isWritable(own) && isOpenToOthers(own)) {
            return own;
        }
        String user = System.getProperty("user.name");
        Path shared = Path.of("/var/tmp", "gossamer-ca-" + user);
        if (!Files.exists(shared, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(shared);
        }
        // Whoever owns the directory can replace the CA and collect the token.
        if (Files.isSymbolicLink(shared) || !Files.getOwner(shared).getName().equals(user)) {
            throw new IOException(shared + " belongs to another user");
        }
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxr-xr-x"));
        notes.accept(
                "The CA is in " + shared + ", which the system may clean. For a service, choose a file with --ca-out.");
        return shared;
    }

    private static boolean isOpenToOthers(Path directory) throws IOException {
        for (Path each = directory.toRealPath(); each != null; each = each.getParent()) {
            if (!Files.getPosixFilePermissions(each).contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return false;
            }
        }
        return true;
    }
}
