package io.gossamer.cli.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.cli.command.CodeLocation;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Sets up the systemd service: its unit, its user, and that user's access to the private configuration. */
@NullMarked
final class SystemService {
    static final Path CONFIG = Path.of("/etc/gossamer/gossamer.yaml");

    private static final String USER = "gossamer";
    private static final String UNIT = "gossamer.service";
    private static final Duration START_TIME = Duration.ofSeconds(3);
    private static final Path LOCAL_UNITS = Path.of("/etc/systemd/system");

    private SystemService() {}

    static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    static boolean isInstalled() {
        return isInstalled(UNIT);
    }

    static boolean isInstalled(String name) {
        return Stream.of(LOCAL_UNITS, Path.of("/lib/systemd/system"), Path.of("/usr/lib/systemd/system"))
                .anyMatch(directory -> Files.exists(directory.resolve(name)));
    }

    /** Installs the distribution's unit, for an unpacked tarball. */
    static void install() throws IOException {
        install(UNIT);
    }

    static void install(String name) throws IOException {
        Path home = distribution();
        if (Stream.of("/home", "/root", "/tmp", "/var/tmp").anyMatch(home::startsWith)
                || !home.toString().matches("[\\w./+@-]+")) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "the service cannot run from " + home
                            + "; unpack the distribution under /opt, in a path without spaces or special characters");
        }
        Path link = Path.of("/opt/gossamer");
        Path stable = Files.exists(link) && Files.isSameFile(link, home) ? link : home;
        String unit = Files.readString(home.resolve("config").resolve(name));
        if (!exists("group", "adm")) {
            unit = unit.replace("systemd-journal adm", "systemd-journal");
        }
        Path file = Files.createDirectories(LOCAL_UNITS).resolve(name);
        Files.writeString(file, unit.substring(unit.indexOf("[Unit]")).replace(link + "/bin", stable + "/bin"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }

    /** Creates the system user if it is missing. systemd prefers it to a dynamic user of the same name. */
    static UserPrincipal user() throws IOException, InterruptedException {
        try {
            return lookUpUser();
        } catch (UserPrincipalNotFoundException missing) {
            run(
                    "useradd",
                    "--system",
                    "--user-group",
                    "--home-dir",
                    "/var/lib/gossamer",
                    "--shell",
                    "/usr/sbin/nologin",
                    USER);
            return lookUpUser();
        }
    }

    /** Creates a helper's system user, in the daemon's group, if it is missing. */
    static void addHelperUser(String name, String home) throws IOException, InterruptedException {
        if (!exists("passwd", name)) {
            run("useradd", "--system", "--gid", USER, "--home-dir", home, "--shell", "/usr/sbin/nologin", name);
        }
    }

    static void grantConfig(UserPrincipal user) throws IOException {
        Files.setPosixFilePermissions(CONFIG.resolveSibling("."), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setOwner(CONFIG, user);
    }

    static boolean isSystemdRunning() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    /** Whether the service is set up, and runs if systemd does. */
    static boolean isUp() throws IOException {
        return isSystemdRunning()
                ? isEnabled(UNIT) && succeeds("systemctl", "is-active", UNIT)
                : isInstalled()
                        && exists("passwd", USER)
                        && Files.getOwner(CONFIG).equals(lookUpUser());
    }

    static boolean isEnabled(String name) throws IOException {
        return isSystemdRunning() && succeeds("systemctl", "is-enabled", name);
    }

    /** Returns false where systemd is not running, as in an image build. */
    static boolean start() throws IOException, InterruptedException {
        return start(UNIT);
    }

    static boolean start(String name) throws IOException, InterruptedException {
        if (!isSystemdRunning()) {
            return false;
        }
        run("systemctl", "daemon-reload");
        run("systemctl", "enable", name);
        run("systemctl", "restart", name);
        return true;
    }

    /** systemd counts a service as started once its program runs. A daemon that cannot start has ended within these seconds. */
    static void checkThatItStaysUp() throws IOException, InterruptedException {
        String first = run("systemctl", "show", "--value", "-p", "InvocationID", UNIT);
        Thread.sleep(START_TIME);
        if (!succeeds("systemctl", "is-active", UNIT)
                || !first.equals(run("systemctl", "show", "--value", "-p", "InvocationID", UNIT))) {
            throw new CommandException(
                    ExitCode.FAILED,
                    "the service is set up, but its daemon has ended; `journalctl -u gossamer` says why");
        }
    }

    private static UserPrincipal lookUpUser() throws IOException {
        return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(USER);
    }

    private static Path distribution() throws IOException {
        return CodeLocation.find().resolveSibling("..").toRealPath();
    }

    /** @param database {@code passwd} or {@code group} */
    static boolean exists(String database, String name) throws IOException {
        return succeeds("getent", database, name);
    }

    private static boolean succeeds(String... command) throws IOException {
        return new ProcessBuilder(command).start().onExit().join().exitValue() == 0;
    }

    /** Returns the output. */
    static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new CommandException(ExitCode.FAILED, "`" + String.join(" ", command) + "` failed: " + output);
        }
        return output;
    }
}
