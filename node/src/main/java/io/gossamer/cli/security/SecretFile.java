package io.gossamer.cli.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.cli.command.Terminal;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.control.security.PrivateFiles;
import io.gossamer.control.security.Secrets;
import io.gossamer.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that holds a mesh secret on one line. */
public final class SecretFile {
    private SecretFile() {}

    /** Reads the file, or standard input for {@code -}. */
    public static String read(Path file) {
        try {
            return Secrets.validated((isStandardInput(file)
                            ? TextFiles.decode(System.in.readNBytes(TextFiles.BYTES_MAX))
                            : TextFiles.read(file))
                    .strip());
        } catch (IOException | IllegalArgumentException unusable) {
            throw new CommandException(ExitCode.USAGE, file + ": " + unusable.getMessage(), unusable);
        }
    }

    /** A generated secret is on disk before it is used anywhere. */
    static String readOrGenerate(Path file, Terminal terminal) {
        if (!isStandardInput(file) && !Files.exists(file)) {
            write(file, Secrets.generate() + "\n");
            terminal.err().println("Generated a new secret in " + file);
        }
        return read(file);
    }

    /** Writes a file that only its owner can read. */
    public static void write(Path file, String text) {
        try {
            PrivateFiles.write(file, text.getBytes(UTF_8));
        } catch (IOException unwritable) {
            throw new CommandException(ExitCode.FAILED, unwritable.getMessage(), unwritable);
        }
    }

    private static boolean isStandardInput(Path file) {
        return file.toString().equals("-");
    }
}
