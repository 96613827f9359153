package io.gossamer.host.programs;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Names what a runtime runs. Arguments may hold secrets, so the name comes only from the path of its code. */
final class ApplicationName {
    private static final Pattern CODE = Pattern.compile("[\\w./@+-]+\\.(jar|war|py|[cm]?js|ts|rb|php|pl|dll)");
    private static final Pattern VERSION_OR_TYPE = Pattern.compile("([-_]v?\\d.*|\\.\\w+)$");

    /** Names that say nothing, so that the directory above is a better one. */
    private static final Pattern GENERIC = Pattern.compile(
            "app|application|main|index|server|run|start|manage|bootstrap|quarkus-(run|app)|[wa]sgi|lib|libs|bin|src|dist|build|target|current|releases|[\\d.*]*");

    private static final Set<String> SYSTEM =
            Set.of("usr", "local", "share", "opt", "srv", "var", "www", "home", "root", "tmp", "java");
    private static final Set<String> CLASS_PATH = Set.of("-cp", "-classpath", "--class-path");
    private static final Set<String> WITH_VALUE =
            Set.of("-r", "--require", "--import", "--add-opens", "--add-exports", "--add-modules", "-d");

    private ApplicationName() {}

    /** Returns an empty name if the arguments, which NUL separates, do not tell. */
    static String of(String commandLine) {
        String[] arguments = commandLine.split("\0", -1);
        if (arguments[0].endsWith("beam.smp")) {
            return ofErlang(List.of(arguments));
        }
        for (int i = 1; i < arguments.length; i++) {
            String argument = arguments[i];
            if (CLASS_PATH.contains(arguments[i - 1])) {
                // The first entry is often a library, so only its directory counts.
                String first = argument.split(":", 2)[0];
                return ofPath(first.substring(0, first.lastIndexOf('/') + 1));
            }
            if (!argument.startsWith("-") && !WITH_VALUE.contains(arguments[i - 1])) {
                return CODE.matcher(argument).matches() ? ofPath(argument) : "";
            }
        }
        return "";
    }

    /** A system package starts a module with -s. A release has a boot script in its own directory. */
    private static String ofErlang(List<String> arguments) {
        String module = valueOf("-s", arguments);
        String boot = valueOf("-boot", arguments);
        if (boot.contains("/releases/")) {
            return ofPath(boot.substring(0, boot.lastIndexOf("/releases/")));
        }
        return module.equals("rabbit") ? "RabbitMQ" : ofPath(module);
    }

    private static String valueOf(String option, List<String> arguments) {
        int index = arguments.indexOf(option);
        return index < 0 || index + 1 == arguments.size() ? "" : arguments.get(index + 1);
    }

    private static String ofPath(String path) {
        String[] parts = path.replaceFirst("^/home/[^/]+", "").split("/", -1);
        for (int i = parts.length - 1; i >= 0 && !SYSTEM.contains(parts[i]); i--) {
            String name = VERSION_OR_TYPE.matcher(parts[i]).replaceFirst("");
            if (!GENERIC.matcher(name).matches()) {
                return name.matches("[\\w.-]{1,40}") ? name : "";
            }
        }
        return "";
    }
}
