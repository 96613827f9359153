package io.gossamer.logs.helper;

import io.gossamer.topology.Product;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which files in /var/log are the logs of programs. It trusts nothing that the daemon says, and no name that a process gives itself.
 * Paths are relative to /var/log. Pure.
 */
public final class LogPolicy {
    /** The names of the system's own logs, as alternatives of a regular expression. */
    public static final String SYSTEM_NAMES =
            "auth|audit|secure|sudo|sssd|kern|user|mail|daemon|cron|boot|bootstrap|syslog|messages|journal|private|installer|anaconda|cloud-init|cloud-init-output|apt|dpkg|dnf|yum|pods|containers|gossamer";

    /** Those, and the logs of services that deal in logins, packages, firewalls or other hosts' logs. */
    private static final Pattern SYSTEM = Pattern.compile("(?i)(?:" + SYSTEM_NAMES + ")(?:[./].*|[_-](?:\\d|log).*)?"
            + "|(?:auditd|sshd?|krb5\\w*|kadmind?|(?:free)?radius|ipa(?:server|client|upgrade)?|rsyslog|remote|systemd"
            + "|unattended|ufw|firewalld?|ulog\\w*)(?:[./_-].*)?"
            + "|.*/(?:auth|audit|secure|sudo)[._-]log[^/]*");

    /** The group is the name before rotation. */
    private static final Pattern LOG = Pattern.compile(
            "(.+(?:[._-]log|\\.err|\\.out))(?:[._-]\\d[\\d._-]{0,40}+(?:txt)?|\\.old)?(?:\\.?(?:gz|xz|zst))?");

    private static final int SYSTEM_UID_MAX = 999;

    private static final List<String> PRODUCT_LOGS = Stream.of(Product.values())
            .flatMap(product -> product.logsByCommand().values().stream())
            .flatMap(List::stream)
            .filter(glob -> !glob.startsWith("/"))
            .toList();
    private static final Pattern PRODUCT_LOG = Pattern.compile(PRODUCT_LOGS.stream()
            .map(glob -> Pattern.quote(glob).replace("*", "\\E[^/]*\\Q"))
            .collect(Collectors.joining("|")));

    private final Set<String> services;

    /** @param units the names of the installed services. The first word of one counts too, as in celery-worker. */
    LogPolicy(Set<String> units) {
        services = units.stream()
                .map(unit -> unit.toLowerCase(Locale.ROOT))
                .flatMap(unit -> Stream.of(unit.split("@", 2)[0], unit.split("[@-]", 2)[0]))
                .filter(name -> name.length() > 2 && !isOfSystem(name))
                .collect(Collectors.toSet());
    }

    public static boolean isNamedLikeLog(String path) {
        return LOG.matcher(path).matches();
    }

    static boolean isOfSystem(String path) {
        return SYSTEM.matcher(path).matches();
    }

    /** @param owner the name of the file's user */
    boolean allows(String path, int uid, String owner) {
        Matcher log = LOG.matcher(path);
        if (!log.matches() || isOfSystem(path)) {
            return false;
        }
        if (PRODUCT_LOG.matcher(log.group(1)).matches()) {
            return true;
        }
        String[] parts = path.toLowerCase(Locale.ROOT).split("/", -1);
        // The other files of a known server may hold its data, as MySQL's query logs do.
        if (PRODUCT_LOGS.stream().anyMatch(glob -> glob.startsWith(parts[0] + "/"))) {
            return false;
        }
        return (uid > 0 && uid <= SYSTEM_UID_MAX && !owner.equals("syslog"))
                || services.contains(parts[0])
                || (parts.length <= 2 && isNamedAfterService(parts[parts.length - 1]));
    }

    private boolean isNamedAfterService(String file) {
        for (int end = 0; end < file.length(); end++) {
            if ("._-".indexOf(file.charAt(end)) >= 0 && services.contains(file.substring(0, end))) {
                return true;
            }
        }
        return false;
    }
}
