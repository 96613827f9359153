package io.gossamer.cluster.platform;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.calls.observer.ReportFiles;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.CallReport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A private host whose packets the observer of calls reads, as {@code nobody} with only {@code CAP_NET_RAW}. The network namespace
 * {@code box} is a container on its bridge. The namespace {@code out} is another machine, to which the host publishes all of the
 * container's ports. Needs root. Everything in it ends when it is closed.
 */
@NullMarked
public final class ObservedHost implements AutoCloseable {
    public static final String PUBLISHED_IPV4 = "10.30.0.1";
    public static final String PUBLISHED_IPV6 = "fd31::1";
    public static final String CONTAINER_IPV4 = "172.30.0.2";
    public static final String CONTAINER_IPV6 = "fd30::2";
    public static final String AS_NOBODY = "setpriv --reuid 65534 --regid 65534 --clear-groups";

    private static final String SETUP = """
            mkdir gossamer java reports
            chmod 777 . reports
            mount --bind "$DISTRIBUTION" gossamer
            mount --bind "$JDK" java
            mount -t tmpfs tmpfs /run
            mkdir /run/host
            mount --rbind . /run/host
            """;

    private static final String NETWORK = """
            echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad
            echo 1 >/proc/sys/net/ipv4/ip_forward
            echo 1 >/proc/sys/net/ipv6/conf/all/forwarding
            ip link set lo up
            join() {
                ip netns add $1
                ip netns exec $1 sh -c 'echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad'
                ip link add to-$1 up type veth peer name eth0 netns $1
                ip address add $3.1/24 dev $2
                ip address add $4::1/64 dev $2
                ip -n $1 -batch - <<END
            link set lo up
            link set eth0 up
            address add $3.2/24 dev eth0
            address add $4::2/64 dev eth0
            route add default via $3.1
            route add ::/0 via $4::1
            END
            }
            ip link add br0 up type bridge mcast_snooping 0
            join box br0 172.30.0 fd30
            join out to-out 10.30.0 fd31
            ip link set to-box master br0
            nft -f - <<END
            table inet published {
                chain prerouting {
                    type nat hook prerouting priority -100;
                    ip daddr 10.30.0.1 dnat ip to 172.30.0.2
                    ip6 daddr fd31::1 meta l4proto { tcp, udp } dnat ip6 to fd30::2
                }
            }
            END
            """;

    private final Path directory = Files.createTempDirectory("gossamer-calls");
    private final ReportFiles files = new ReportFiles(directory.resolve("reports"));
    private final List<CallReport> reports = new ArrayList<>();
    private final Process shell;
    private final Writer commands;
    private final BufferedReader statuses;
    private String home = ".";

    public ObservedHost(Path distribution) throws IOException {
        this(distribution, "unshare --net", NETWORK);
    }

    /** Uses the network namespaces of three processes, such as those of a {@link TestCluster}'s node and two of its pods. */
    public static ObservedHost inNetworksOf(Path distribution, long host, long box, long out) throws IOException {
        return new ObservedHost(
                distribution,
                "nsenter --net --target " + host + " unshare",
                "ip netns attach box " + box + "\nip netns attach out " + out + "\n");
    }

    private ObservedHost(Path distribution, String unshare, String network) throws IOException {
        ProcessBuilder builder = new ProcessBuilder((unshare + " --mount --pid --fork --kill-child sh").split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        builder.environment().put("DISTRIBUTION", distribution.toAbsolutePath().toString());
        builder.environment().put("JDK", System.getProperty("java.home"));
        shell = Children.ofOurs(builder.start());
        commands = shell.outputWriter(UTF_8);
        statuses = shell.inputReader(UTF_8);
        try {
            sh(SETUP + network + "mount -t proc proc /proc");
        } catch (IOException failed) {
            close();
            throw failed;
        }
        home = "/run/host";
    }

    /** Runs a script in {@code /run/host}, and returns its output. What it starts in the background must redirect its own. */
    public String sh(String script) throws IOException {
        write("script", script);
        commands.write("cd " + home + "; timeout --foreground 90 sh -e script </dev/null >output 2>&1; echo $?\n");
        commands.flush();
        String status = statuses.readLine();
        String output =
                Files.exists(directory.resolve("output")) ? read("output").strip() : "";
        if (!"0".equals(status)) {
            throw new IOException("status " + status + " of\n" + script + "\n" + output);
        }
        collect();
        return output;
    }

    public void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    public String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    /** Returns its process id, once it has written a report. It prints to {@code observer.log}. */
    public String startObserver(String options) throws IOException {
        String pid = sh("JAVA_HOME=$PWD/java " + AS_NOBODY
                + " --inh-caps +net_raw --ambient-caps +net_raw --bounding-set -all,+net_raw"
                + " gossamer/bin/gossamer calls-helper --directory reports " + options
                + " >observer.log 2>&1 & echo $!");
        awaitReports(1);
        return pid;
    }

    /** Waits for so many more, and returns all so far. The observer keeps them for 16 s, so no script may take longer. */
    public List<CallReport> awaitReports(int more) throws IOException {
        collect();
        int wanted = reports.size() + more;
        try {
            Await.until("the observer reports", 30, () -> {
                collect();
                return reports.size() >= wanted;
            });
        } catch (IllegalStateException silent) {
            throw new IOException("the observer printed: " + read("observer.log"), silent);
        }
        return List.copyOf(reports);
    }

    /** Goes on from the latest report, after a script that has taken too long. */
    public void restartReports() {
        reports.clear();
    }

    private void collect() throws IOException {
        if (reports.isEmpty()) {
            files.latest().ifPresent(reports::add);
        } else {
            reports.addAll(files.after(reports.get(reports.size() - 1)));
        }
    }

    /** The number that the first group finds in a program's output. */
    public static double number(String output, String regex) {
        Matcher found = Pattern.compile(regex).matcher(output);
        if (!found.find()) {
            throw new IllegalArgumentException("no " + regex + " in " + output);
        }
        return Double.parseDouble(found.group(1));
    }

    @Override
    public void close() throws IOException {
        commands.close();
        shell.onExit().join();
        DaemonProcess.deleteTree(directory);
    }
}
