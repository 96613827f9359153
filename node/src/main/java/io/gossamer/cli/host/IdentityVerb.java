package io.gossamer.cli.host;

import io.gossamer.cli.command.TopLevel;
import io.gossamer.cli.command.Verb;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.cli.output.Document;
import io.gossamer.cli.output.OutputFormat;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.identity.IdentityReset;
import io.gossamer.core.identity.NodeKeys;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code identity}: who this host is in the mesh, and the way out after a disk was copied. */
@TopLevel(TopLevel.Group.ADMIN)
@Command(
        name = "identity",
        description = {"Show or reset this node's identity.", "Example: gossamer identity show"},
        subcommands = {IdentityVerb.Show.class, IdentityVerb.Reset.class})
public final class IdentityVerb extends Verb {
    @Override
    protected ExitCode run() {
        throw new CommandException(
                ExitCode.USAGE, "identity requires `show` or `reset`; see `gossamer identity --help`");
    }

    /** {@code identity show}: id and public key; works beside a running daemon. */
    @Command(
            name = "show",
            description = {
                "Show the node id and the public key in the data directory.",
                "Example: gossamer identity show --data-dir /var/lib/gossamer"
            })
    public static final class Show extends Verb {
        private static final Pattern PUBLIC_KEY =
                Pattern.compile("-----BEGIN PUBLIC KEY-----([A-Za-z0-9+/=\\s]+)-----END PUBLIC KEY-----");
        private static final int RAW_KEY_BYTES = 32;

        @Mixin
        SettingOptions settings;

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FORMAT",
                defaultValue = "table",
                description = "${COMPLETION-CANDIDATES} (default: table).")
        OutputFormat format;

        @Override
        protected ExitCode run() {
            Path directory = settings.load(terminal()).config().node().dataDir();
            Path file = directory.resolve("identity").resolve("node.key");
            byte[] key = publicKey(file);
            String id = NodeKeys.idOf(Arrays.copyOfRange(key, key.length - RAW_KEY_BYTES, key.length))
                    .toString();
            print(
                    id,
                    Base64.getEncoder().encodeToString(key),
                    file.toAbsolutePath().toString());
            return ExitCode.OK;
        }

        private void print(String id, String publicKey, String file) {
            PrintStream out = terminal().out();
            Document document =
                    new Document().put("id", id).put("publicKey", publicKey).put("file", file);
            if (!document.print(format, out)) {
                out.println("node id     " + id);
                out.println("public key  " + publicKey);
                out.println("stored in   " + file);
            }
        }

        private static byte[] publicKey(Path file) {
            if (!Files.exists(file)) {
                throw new CommandException(
                        ExitCode.NO,
                        "no identity at " + file
                                + ": it is created at the first start; use --data-dir or --name to look elsewhere");
            }
            try {
                Matcher pem = PUBLIC_KEY.matcher(Files.readString(file));
                if (pem.find()) {
                    byte[] key = Base64.getMimeDecoder().decode(pem.group(1));
                    if (key.length > RAW_KEY_BYTES) {
                        return key;
                    }
                }
            } catch (IOException unreadable) {
                throw new CommandException(
                        ExitCode.REFUSED, file + " cannot be read; run this command as its owner", unreadable);
            }
            throw new CommandException(
                    ExitCode.FAILED, file + " is damaged: restore it from a backup, or run `gossamer identity reset`");
        }
    }

    /** {@code identity reset}: the old key is moved aside, the next start makes a new one. */
    @Command(
            name = "reset",
            description = {
                "Give this node a new identity at its next start, for example after cloning a disk.",
                "The old identity is archived and history is kept. Stop the daemon first.",
                "Example: gossamer identity reset --yes"
            })
    public static final class Reset extends Verb {
        @Mixin
        SettingOptions settings;

        @Option(names = "--yes", description = "Confirm the reset.")
        boolean confirmed;

        @Override
        protected ExitCode run() {
            Path directory = settings.load(terminal()).config().node().dataDir();
            if (!confirmed) {
                throw new CommandException(
                        ExitCode.USAGE,
                        "this replaces the identity in " + directory
                                + "; the old node stays listed until `gossamer forget`. Confirm with --yes");
            }
            try {
                Path aside = IdentityReset.reset(directory, terminal().now().get());
                terminal().out().println("the next start will create a new identity; the old one is in " + aside);
                return ExitCode.OK;
            } catch (DataDirectoryException refused) {
                throw new CommandException(ExitCode.REFUSED, refused.getMessage(), refused);
            }
        }
    }
}
