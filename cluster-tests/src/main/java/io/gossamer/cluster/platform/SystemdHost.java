package io.gossamer.cluster.platform;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** A Debian host in its own namespaces, with no route to anything but its peers. */
public record SystemdHost(Path checkout, Path directory) implements AutoCloseable {
    /** Where {@link #receivePages} listens on the first host. */
    public static final String WEBHOOK = "http://10.77.0.1:8099/cgi-bin/page";

    private static final int SECONDS_MAX = 900;

    /** One alert of a notification. */
    public record Page(long atMillis, JsonObject alert) {
        public String text(String field) {
            return alert.get(field).getAsString();
        }

        public String line() {
            return text("rule") + ": " + text("summary");
        }
    }

    /** The scripts need version 1 control groups beside a unified hierarchy. */
    public static boolean isSupported() {
        return Files.isDirectory(Path.of("/sys/fs/cgroup/unified"));
    }

    public static boolean hasTools() throws IOException {
        return Command.run(System.getenv(), 30, List.of("bash", "-c", "type runc debootstrap micromamba"))
                        .code()
                == 0;
    }

    public static SystemdHost create(Path checkout, Path directory) throws IOException {
        SystemdHost host = new SystemdHost(checkout, directory);
        host.control("clone", prepare(checkout).resolve("template").toString());
        return host;
    }

    static Path prepare(Path checkout) throws IOException {
        return lastPath(run(checkout + "/cluster-tests/platforms/prepare"));
    }

    public static Path lastPath(String output) {
        return Path.of(output.substring(output.lastIndexOf('\n') + 1));
    }

    /** Runs a command on this machine, and throws if it fails. */
    public static String run(String... words) throws IOException {
        Command.Outcome outcome = Command.run(System.getenv(), SECONDS_MAX, List.of(words));
        if (outcome.code() != 0) {
            throw new IOException(String.join(" ", words) + " failed: " + outcome.text());
        }
        return outcome.text().strip();
    }

    public String control(String verb, String... arguments) throws IOException {
        return run(Stream.concat(
                        Stream.of(checkout + "/cluster-tests/platforms/systemd-host", verb, directory.toString()),
                        Stream.of(arguments))
                .toArray(String[]::new));
    }

    /** Runs a script as the host's root, and throws if it fails. No command writes a class archive. */
    public String sh(String script) throws IOException {
        return control(
                "exec", "bash", "-ec", "[ -d /usr/lib/gossamer/lib/archives ] || export GOSSAMER_CDS=off; " + script);
    }

    /** Repeats a script until its output has all parts, and returns that. */
    public String await(int seconds, String script, String... parts) {
        AtomicReference<String> last = new AtomicReference<>("");
        Await.untilEmpty(script + " to print " + List.of(parts), seconds, () -> {
            String output = sh("(" + script + ") || true");
            last.set(output);
            if (Stream.of(parts).allMatch(output::contains)) {
                return List.of();
            }
            Thread.sleep(1_000);
            return List.of(output);
        });
        return Objects.requireNonNull(last.get());
    }

    /** A running host reaches no mirror, so this fills apt's cache for an {@code apt-get install} before the boot. */
    public void download(String install) throws IOException {
        String resolver = Files.readString(file("/etc/resolv.conf"));
        run("cp", "/etc/resolv.conf", "/etc/hosts", file("/etc").toString());
        run("chroot", file("/").toString(), "sh", "-ec", "apt-get update; " + install + " --download-only");
        Files.writeString(file("/etc/resolv.conf"), resolver);
    }

    public void removeJava() throws IOException {
        sh("rm -r /usr/bin/java /usr/lib/jvm; ! type java");
    }

    public Path file(String path) {
        return Path.of(directory + "/root" + path);
    }

    /** Starts a webhook receiver that outlasts reboots. */
    public void receivePages() throws IOException {
        sh("""
                mkdir -p /srv/pages/cgi-bin /srv/pages/got
                printf '#!/bin/sh\\nhead -c $CONTENT_LENGTH >../$$ && mv ../$$ ../got/$(date +%%s%%N)\\necho; echo\\n' >/srv/pages/cgi-bin/page
                chmod +x /srv/pages/cgi-bin/page
                printf '[Service]\\nExecStart=busybox httpd -f -p 8099 -h /srv/pages\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/pages.service
                systemctl enable --now pages
                """);
    }

    /** The first notification of each alert with this status, oldest first. */
    public List<Page> pages(String status) throws IOException {
        Map<String, Page> first = new LinkedHashMap<>();
        try (Stream<Path> files = Files.list(file("/srv/pages/got"))) {
            for (Path file : files.sorted().toList()) {
                for (JsonElement alert : JsonParser.parseString(Files.readString(file))
                        .getAsJsonObject()
                        .getAsJsonArray("alerts")) {
                    Page page = new Page(
                            Long.parseLong(file.getFileName().toString()) / 1_000_000, alert.getAsJsonObject());
                    if (page.text("status").equals(status)) {
                        first.putIfAbsent(page.text("alertId"), page);
                    }
                }
            }
        }
        return List.copyOf(first.values());
    }

    /** Waits for a page that matches each regular expression, and returns the lines of all other pages, repeats included. */
    public List<String> awaitPages(int seconds, List<String> expected) {
        List<String> others = new ArrayList<>();
        Await.untilEmpty("pages", seconds, () -> {
            others.clear();
            List<String> missing = new ArrayList<>(expected);
            for (Page page : pages("firing")) {
                missing.stream()
                        .filter(page.line()::matches)
                        .findFirst()
                        .ifPresentOrElse(missing::remove, () -> others.add(page.line()));
            }
            return missing.isEmpty() ? missing : List.of(missing + ", but got " + others);
        });
        return others;
    }

    @Override
    public void close() throws IOException {
        control("cut");
        run("rm", "-rf", directory.toString());
    }
}
