package io.gossamer.logs.follow;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.logs.format.LogParser;
import io.gossamer.model.Endpoint;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Settings of host logs.
 *
 * @param journal auto, always or never
 * @param discover whether the standard logs of this host's programs are followed
 */
public record HostLogsConfig(String journal, boolean discover, List<FileSource> files, Optional<Endpoint> syslog) {
    private static final ConfigKey<Boolean> DISCOVER = ConfigKey.of(
                    "host.logs.discover",
                    Scalars.toggle(),
                    "false",
                    "Follow the standard log files of this host's programs. `gossamer init` turns it on.")
            .reloadable();
    private static final ConfigKey<String> JOURNAL = ConfigKey.of(
                    "host.logs.journal",
                    Scalars.word(List.of("auto", "always", "never")),
                    "auto",
                    "Follow the systemd journal. auto: if this user may read it and host.watch is on.")
            .reloadable();
    private static final ConfigKey<String> PATH = ConfigKey.field(
            "path",
            Scalars.text(
                    "an absolute path, with * or ? in any part", "/(?!.*\\*\\*)[^\\p{Cntrl}]{0,500}[^/\\p{Cntrl}]"));
    private static final ConfigKey<String> SERVICE =
            ConfigKey.field("service", Scalars.text("a name", "[^\\p{Cntrl}]{1,200}"));
    private static final ConfigKey<String> FIRST_LINE = ConfigKey.field(
            "first_line", Scalars.of("a regular expression", HostLogsConfig::checkFirstLine, Scalars::quote));
    private static final ConfigKey<String> FORMAT =
            ConfigKey.field("format", Scalars.of("a log format", HostLogsConfig::checkFormat, Scalars::quote));
    private static final ConfigKey<ZoneId> TIMEZONE = ConfigKey.field(
            "timezone",
            Scalars.of(
                    "a time zone such as Europe/Berlin, UTC or +02:00",
                    HostLogsConfig::parseTimezone,
                    zone -> Scalars.quote(zone.getId())));
    private static final ConfigKey<Charset> ENCODING = ConfigKey.field(
            "encoding",
            Scalars.of(
                    "an encoding such as UTF-8, UTF-16LE or windows-1252",
                    HostLogsConfig::parseEncoding,
                    Charset::name));
    private static final ConfigKey<List<ConfigValues>> FILES = ConfigKey.of(
                    "host.logs.files",
                    Plurals.list(ConfigValues.mapping(PATH, SERVICE, FIRST_LINE, FORMAT, TIMEZONE, ENCODING), 64),
                    "[]",
                    "Log files to follow: [{path: /var/log/nginx/*.log, service: nginx}].")
            .reloadable();
    private static final ConfigKey<Endpoint> SYSLOG = ConfigKey.optional(
            "host.logs.syslog",
            Scalars.endpoint(5514),
            "Accept syslog over UDP and TCP here, from this host and tracing.allow_from.");

    public static final ConfigSection<HostLogsConfig> SECTION =
            ConfigSection.of(List.of(DISCOVER, JOURNAL, FILES, SYSLOG), (values, context) -> {
                List<FileSource> files = new ArrayList<>();
                for (ConfigValues entry : values.get(FILES)) {
                    files.add(new FileSource(
                            entry.get(PATH),
                            entry.find(SERVICE).orElse(""),
                            entry.find(FIRST_LINE).orElse(""),
                            entry.find(FORMAT).orElse(LogParser.AUTO),
                            entry.find(TIMEZONE),
                            entry.find(ENCODING),
                            false));
                }
                return new HostLogsConfig(
                        values.get(JOURNAL), values.get(DISCOVER), List.copyOf(files), values.find(SYSLOG));
            });

    /** Like the methods below, throws {@link IllegalArgumentException} with a message for the user. */
    public static String checkFormat(String format) {
        LogParser.forFile(format, Optional.empty(), ZoneOffset.UTC);
        return format;
    }

    public static ZoneId parseTimezone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("unknown time zone " + Scalars.quote(name), e);
        }
    }

    public static Charset parseEncoding(String name) {
        Charset charset;
        try {
            charset = Charset.forName(name.replaceFirst("(?i)^latin-", "latin"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("unknown encoding " + Scalars.quote(name), e);
        }
        if (!charset.name().startsWith("UTF-16") && !new String(new byte[] {'a', '\n'}, charset).equals("a\n")) {
            throw new IllegalArgumentException(name + " is neither UTF-16 nor compatible with ASCII");
        }
        return charset;
    }

    public static String checkFirstLine(String expression) {
        try {
            return com.google.re2j.Pattern.compile(expression).pattern();
        } catch (com.google.re2j.PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }
    }
}
