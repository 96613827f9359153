package io.gossamer.diagnosis.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A running nginx whose title shows which file it has loaded.
 *
 * @param loadedUnixMillis when its present workers began, as they do at each reload
 */
record NginxMaster(Path config, long loadedUnixMillis) {
    private static final String DEFAULT_CONFIG = "/etc/nginx/nginx.conf";
    private static final Pattern CONFIG = Pattern.compile(" -c ?([^\\s\\x00]+)");
    private static final int TICK_MILLIS = 10;

    static List<NginxMaster> find(Path proc, long nowUnixMillis) {
        Map<String, Path> configs = new HashMap<>();
        Map<String, Long> ticksByParent = new HashMap<>();
        List<NginxMaster> found = new ArrayList<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
            processes.forEach(process -> read(process, configs, ticksByParent));
            double uptimeSeconds = Double.parseDouble(text(proc, "uptime").split(" ", -1)[0]);
            long bootMillis = nowUnixMillis - Math.round(uptimeSeconds * 1_000);
            ticksByParent.forEach((pid, ticks) -> {
                if (configs.containsKey(pid)) {
                    found.add(new NginxMaster(configs.get(pid), bootMillis + ticks * TICK_MILLIS));
                }
            });
        } catch (IOException notLinux) {
            return List.of();
        }
        return found;
    }

    private static void read(Path process, Map<String, Path> configs, Map<String, Long> ticksByParent) {
        try {
            // Another program's command line may block its reader, so the name is checked first.
            String title = text(process, "comm").equals("nginx\n") ? text(process, "cmdline") : "";
            if (title.startsWith("nginx: master process")) {
                Matcher option = CONFIG.matcher(title);
                String file = option.find() ? option.group(1) : DEFAULT_CONFIG;
                if (file.startsWith("/")) {
                    configs.put(String.valueOf(process.getFileName()), Path.of(file));
                }
            } else if (title.startsWith("nginx: worker process") && !title.contains("shutting down")) {
                String[] stat = text(process, "stat").split(" ", -1);
                ticksByParent.merge(stat[3], Long.parseLong(stat[21]), Math::min);
            }
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException ended) {
            // It is no longer that process.
        }
    }

    private static String text(Path directory, String name) throws IOException {
        return new String(Files.readAllBytes(directory.resolve(name)), UTF_8);
    }
}
