package io.gossamer.logs.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.os.ProcFiles;
import io.gossamer.logs.helper.LogPolicy;
import io.gossamer.proto.Program;
import io.gossamer.topology.Product;
import io.gossamer.topology.WorkloadName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds where programs write their logs. Arguments are searched for names and log files, and are not kept. For one thread. */
final class StandardLogs {
    private static final int ARGUMENT_BYTES_MAX = 32 << 10;
    private static final int PATTERNS_MAX = 32;
    /** By command without its version. A relative pattern is in /var/log. */
    private static final Map<String, List<String>> KNOWN = new HashMap<>();

    private static final Pattern PLAIN_PATH = Pattern.compile("/[^*?\\p{Cntrl}]{1,500}");
    private static final Pattern VERSION = Pattern.compile("[\\d.]+$");
    private static final Pattern UNIT_SUFFIX = Pattern.compile("(@.*)?\\.service$");
    private static final Pattern SERVER_SUFFIX = Pattern.compile("-server$");
    private static final Pattern NAME = Pattern.compile("\\p{L}[\\p{L}\\d_.-]{2,63}");
    /** These say nothing about an application. */
    private static final Pattern RUNTIME =
            Pattern.compile("(?:java|node|nodejs|python|ruby|perl|php|dotnet|bundle)[\\d.]*");
    /** Any user can give a process such a name, so these logs are followed only when they are listed. */
    private static final Pattern SYSTEM_LOG = Pattern.compile("/log/(?:" + LogPolicy.SYSTEM_NAMES + ")[./]");

    private static final Pattern LOG_NAME =
            Pattern.compile(".*(?:[._-]log(?:[._-][\\d._-]*(?:txt)?)?|\\.out|\\.err|/log/.*|/logs/.*)");
    /** As in {@code puma 5.6 (tcp://0.0.0.0:3000) [redmine]} and {@code gunicorn: master [shop.wsgi]}. */
    private static final Pattern TITLE = Pattern.compile(" \\[([\\w-]++)[\\w.:]*+]");

    private static final Pattern HOME =
            Pattern.compile("-D(?:catalina\\.base|kc\\.home\\.dir|jboss\\.server\\.base\\.dir)=(/.*)");
    private static final Pattern LOG_OPTION =
            Pattern.compile("(?i)-.{0,60}log(?:ging)?[._-]?(?:file|error|path|to)(?:[._-]?(?:path|name))?");

    static {
        for (Product product : Product.values()) {
            product.logsByCommand().forEach((command, patterns) -> KNOWN.put(withoutVersion(command), patterns));
        }
    }

    private final ProcFiles proc;
    private final String root;

    /** @param root stands for /var/log */
    StandardLogs(Path procfs, Path root) {
        proc = new ProcFiles(procfs);
        this.root = root + "/";
    }

    private static String withoutVersion(String command) {
        return VERSION.matcher(command).replaceFirst("");
    }

    /** Whether a file that nobody listed may be read. A link must lead to something that is named like a log. */
    static boolean mayFollow(Path file) {
        String real = RotatedFiles.realPath(file).toString();
        return !SYSTEM_LOG.matcher(real).find()
                && (!Files.isSymbolicLink(file) || LOG_NAME.matcher(real).matches());
    }

    /** Whether a file or directory holds logs of the system rather than of a program. */
    static boolean isSystemLog(Path path) {
        return SYSTEM_LOG.matcher(RotatedFiles.realPath(path) + "/").find();
    }

    /** A server's files need not exist yet. Those of other programs must, or every process would add to each search. */
    List<String> patternsOf(Program program, FileSearch search) {
        boolean isServer = !program.getState().equals("running");
        Set<String> patterns = new LinkedHashSet<>();
        List<String> arguments = arguments(program.getPid());
        addFromArguments(program.getPid(), arguments, isServer, patterns);
        List<String> known = KNOWN.get(withoutVersion(program.getCommand()));
        if (known != null) {
            known.forEach(pattern -> patterns.add(pattern.startsWith("/") ? pattern : root + pattern));
        } else {
            for (String name : names(program, arguments)) {
                if (isServer
                        || !search.expand(root + name + "*", (directory, unreadable) -> {})
                                .isEmpty()) {
                    Stream.of(isServer ? "*.log" : ".log", "/*.log", "/*/*.log", "/*/*/*.log")
                            .forEach(rest -> patterns.add(root + name + rest));
                }
                addFromOtherDirectories(name, search, patterns);
            }
        }
        Stream<String> own = WorkloadName.instanceOf(program.getName()).stream()
                .flatMap(instance -> patterns.stream()
                        .flatMap(pattern -> search.expand(pattern, (directory, unreadable) -> {}).stream())
                        .filter(file -> isOfInstance(file, instance))
                        .map(FileNames::text)
                        .filter(PLAIN_PATH.asMatchPredicate())
                        .limit(PATTERNS_MAX));
        return Stream.concat(patterns.stream().limit(PATTERNS_MAX), own)
                .distinct()
                .toList();
    }

    /** A package or a supervisor names the directory, and the file after the program. A web server names its files after its sites. */
    private void addFromOtherDirectories(String name, FileSearch search, Set<String> patterns) {
        for (Path file : search.expand(root + "*/" + name + "*log", (directory, unreadable) -> {})) {
            Path directory = Objects.requireNonNull(file.getParent());
            if (PLAIN_PATH.matcher(FileNames.text(directory)).matches()
                    && !isSystemLog(directory)
                    && !isOfProduct(FileNames.name(directory))) {
                Stream.of(".*log", "-*.log", "_*.log")
                        .filter(rest -> FileSearch.matches(name + rest, FileNames.name(file)))
                        .forEach(rest -> patterns.add(FileNames.text(directory) + "/" + name + rest));
            }
        }
    }

    private static boolean isOfProduct(String directory) {
        return KNOWN.values().stream().flatMap(List::stream).anyMatch(pattern -> pattern.startsWith(directory + "/"))
                || Product.ofProgram(directory)
                        .filter(product ->
                                product.role() == Product.Role.PROXY || product.role() == Product.Role.WEB_SERVER)
                        .isPresent();
    }

    /** Instances of a program share its patterns. A file belongs to the one whose name ends its own, or that is named after its owner. */
    private static boolean isOfInstance(Path file, String instance) {
        try {
            String owner = Files.getOwner(file).getName();
            return List.of(owner, "user " + owner, "uid " + owner).contains(instance)
                    || FileNames.text(file).matches(".*[/_.@-]" + Pattern.quote(instance) + "\\.log");
        } catch (IOException absent) {
            return false;
        }
    }

    private static List<String> names(Program program, List<String> arguments) {
        Matcher title = TITLE.matcher(arguments.isEmpty() ? "" : arguments.get(0));
        String plain = WorkloadName.labelOf(program.getName());
        String unit = UNIT_SUFFIX.matcher(program.getUnit()).replaceFirst("");
        return Stream.of(
                        plain,
                        plain.toLowerCase(Locale.ROOT),
                        program.getCommand(),
                        unit,
                        SERVER_SUFFIX.matcher(unit).replaceFirst(""),
                        title.find() ? title.group(1) : "")
                .filter(name ->
                        NAME.matcher(name).matches() && !RUNTIME.matcher(name).matches())
                .distinct()
                .toList();
    }

    /** Without an option that says so, a log is taken to be written only by a server. An editor or grep reads it. */
    private void addFromArguments(int pid, List<String> arguments, boolean isServer, Set<String> patterns) {
        for (int i = 1; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            int equals = argument.indexOf('=');
            String value = argument.substring(equals + 1);
            if (!PLAIN_PATH.matcher(value).matches()) {
                continue;
            }
            Path path = FileNames.path(value).normalize();
            if (HOME.matcher(argument).matches()) {
                for (String name : List.of("logs", "log", "data/log")) {
                    Path directory = RotatedFiles.realPath(path.resolve(name));
                    if (belongsTo(directory, pid)) {
                        patterns.add(FileNames.text(directory) + "/*.log");
                        patterns.add(FileNames.text(directory) + "/*access_log*.txt");
                    }
                }
            } else if (((isServer && value.endsWith(".log"))
                            || LOG_OPTION
                                    .matcher(equals < 0 ? arguments.get(i - 1) : argument.substring(0, equals))
                                    .matches())
                    && !path.startsWith("/dev")
                    && !path.startsWith("/proc")
                    && belongsTo(path, pid)) {
                patterns.add(FileNames.text(path));
            }
        }
    }

    /** Any user can put any path on a command line, so it must be that user's. */
    private boolean belongsTo(Path path, int pid) {
        long uid = status(pid, "Uid:");
        try {
            return Files.getAttribute(path, "unix:uid").equals((int) uid) || uid == 0;
        } catch (IOException absent) {
            return false;
        }
    }

    boolean isChildOfInit(int pid) {
        return status(pid, "PPid:") == 1;
    }

    private long status(int pid, String label) {
        return ProcFiles.numberAfter(proc.text(pid + "/status"), label).orElse(-1);
    }

    private List<String> arguments(int pid) {
        try (InputStream in = Files.newInputStream(proc.path(pid + "/cmdline"))) {
            return List.of(new String(in.readNBytes(ARGUMENT_BYTES_MAX), UTF_8).split("\0"));
        } catch (IOException ended) {
            return List.of();
        }
    }
}
