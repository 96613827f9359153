package io.gossamer.logs.follow;

import io.gossamer.core.os.ProcFiles;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Says how to let a user read logs that are closed to it. Commands use access control lists, because a directory passes its default list on to
 * the files that rotation creates. Only a directory that is meant for one program's logs is opened as a whole.
 *
 * @param user a name or a numeric id
 */
@NullMarked
record LogAccess(String user) {
    static final LogAccess OF_DAEMON = new LogAccess(ownUser());

    static final String NO_COMMAND = "Grant the daemon's user read access.";
    private static final Pattern LOG_DIRECTORY = Pattern.compile("(?!.*/var/log$).*/logs?(?:/.*)?");
    /** A default list here would also apply to files that containers get, such as resolv.conf, and break them. */
    private static final Pattern CONTAINER_FILES = Pattern.compile("/(?:docker|containers|pods)(?:/|$)");

    private static String ownUser() {
        String name = System.getProperty("user.name", "?");
        return name.equals("?")
                ? String.valueOf(ProcFiles.numberAfter(new ProcFiles(Path.of("/proc")).text("self/status"), "Uid:")
                        .orElse(-1))
                : name;
    }

    /**
     * The step to take. A command comes last and has no full stop, so that it can be copied.
     *
     * @param denied the file or directory at which the search for {@code pattern} was refused
     */
    String remedy(Path denied, String pattern) {
        try {
            Path real = denied.toRealPath();
            PosixFileAttributes found = Files.readAttributes(real, PosixFileAttributes.class);
            String group = found.group().getName();
            if (found.permissions().contains(PosixFilePermission.GROUP_READ) && !group.equals("root")) {
                return "Add the daemon's user to the group " + group + ", and restart the daemon.";
            }
            if (CONTAINER_FILES.matcher(pattern + "/" + real).find()) {
                return NO_COMMAND;
            }
            // PostgreSQL checks the mode of its data directory when it starts, and a list changes the mode.
            if (found.isDirectory() && found.owner().getName().equals("postgres") && !holdsOnlyLogs(real)) {
                return "Set its log_directory to /var/log/postgresql, and its log_file_mode to 0640.";
            }
            String step = found.isDirectory()
                    ? "Run: " + openDirectories(real, partsBelow(denied, pattern))
                    : openFile(real, found);
            return Escape.line(step).equals(step) ? step : NO_COMMAND;
        } catch (IOException hidden) {
            return NO_COMMAND;
        }
    }

    private static List<String> partsBelow(Path directory, String pattern) {
        return Pattern.compile("/+")
                .splitAsStream(pattern)
                .skip(1L + directory.getNameCount())
                .toList();
    }

    /** The directories above the logs may only be passed, unless a wildcard needs their names. */
    private String openDirectories(Path denied, List<String> parts) {
        List<String> commands = new ArrayList<>();
        Path directory = denied;
        for (String part : parts) {
            if (holdsOnlyLogs(directory)) {
                commands.add(openTree(directory, ""));
                break;
            }
            boolean wildcard = part.contains("*") || part.contains("?");
            commands.add(setfacl("-Pm", entry(wildcard ? "rx" : "x"), directory));
            if (wildcard) {
                break;
            }
            directory = FileNames.path(FileNames.text(directory) + "/" + part).normalize();
        }
        return String.join(" && ", commands);
    }

    private String openFile(Path file, PosixFileAttributes found) {
        Path directory = Objects.requireNonNull(file.getParent());
        if (!holdsOnlyLogs(directory)) {
            return "Rotate it with logrotate's copytruncate, or create without a mode. Run: "
                    + setfacl("-Pm", entry("r"), file);
        }
        // The group's bits of a new file's mode limit its list. A default list replaces the umask, so it must keep
        // other users out itself.
        return (found.permissions().contains(PosixFilePermission.GROUP_READ)
                        ? ""
                        : "If its rotation sets a mode, make that 0640. ")
                + "Run: " + openTree(directory, ",d:o::-");
    }

    private String openTree(Path directory, String moreEntries) {
        return setfacl("-RPm", entry("rX") + ",d:" + entry("rX") + moreEntries, directory);
    }

    private String entry(String rights) {
        return "u:" + user + ":" + rights;
    }

    private static String setfacl(String options, String entries, Path path) {
        return "sudo setfacl " + options + " " + Escape.shell(entries) + " " + Escape.shell(FileNames.text(path));
    }

    private static boolean holdsOnlyLogs(Path directory) {
        return LOG_DIRECTORY.matcher(directory.toString()).matches();
    }
}
