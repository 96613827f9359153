package io.gossamer.history.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossamer.core.os.Cgroups;
import io.gossamer.proto.CgroupSample;
import io.gossamer.proto.DiskSample;
import io.gossamer.proto.HostSample;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.time.ManualClock;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostSamplerTest {
    private static final long DAEMON_PID = 77;

    private final ManualClock clock = new ManualClock();
    private KernelTree kernel;
    private LocalServices services;
    private HostSampler sampler;

    @BeforeEach
    void create(@TempDir Path directory) {
        kernel = new KernelTree(directory).cpu(0, 0, 0);
        services = new LocalServices(new Cgroups(directory.resolve("proc"), directory.resolve("sys")), "n1"::equals);
    }

    private void start(String cgroup) {
        sampler = new HostSampler(clock, kernel.config(cgroup), services, List::of, DAEMON_PID);
        assertThat(sampler.sample()).isEmpty();
    }

    private HostSample tenSecondsLater() {
        clock.advance(Duration.ofSeconds(10).toNanos());
        return sampler.sample().orElseThrow();
    }

    private void exports(String service, String... attributes) {
        Resource.Builder resource = Resource.newBuilder().addAttributes(Attributes.of("service.name", service));
        for (int i = 0; i < attributes.length; i += 2) {
            resource.addAttributes(Attributes.of(attributes[i], attributes[i + 1]));
        }
        Origin origin = new Origin(resource.build(), "", InstrumentationScope.getDefaultInstance(), "");
        services.observe(new SpanBatch(List.of(new SpanRecord(origin, Span.getDefaultInstance()))));
    }

    @Test
    void aModuleIsSpelledLikeItsServiceOnlyIfThatNamesNoOtherProcess() {
        exports("rider-api");
        exports("fare-api", "process.pid", "77");
        exports("trip-api", "host.name", "n2");

        assertThat(Stream.of("rider_api", "fare_api", "trip_api", "rider_cli").map(services::spelling))
                .containsExactly("rider-api", "fare_api", "trip_api", "rider_cli");
    }

    private void counters(int n) {
        kernel.cpu(1000L * n, 600L * n, 400L * n)
                .pressure("proc/pressure/cpu", 7_500_000L * n)
                .pressure("proc/pressure/io", 2_500_000L * n)
                .write("proc/meminfo", "MemTotal:  4000 kB\nMemFree: 1 kB\nMemAvailable:   1000 kB")
                .write("proc/vmstat", "pgfault 5\noom_kill " + n)
                .write("proc/net/netstat", "TcpExt: SyncookiesSent ListenOverflows\nTcpExt: 1 " + 12 * n)
                .write("proc/net/snmp", "Tcp: MaxConn OutSegs RetransSegs\nTcp: -1 " + 500 * n + " " + 5 * n)
                .write(
                        "proc/net/stat/nf_conntrack",
                        "entries drop early_drop\n00000009 000000" + n + "0 00000000\n00000009 00000000 0000000" + n)
                .write("sys/block/vda/dev", "254:0")
                .write(
                        "proc/diskstats",
                        " 254 0 vda %d 0 0 %d %d 0 0 %d 0 %d 0\n 254 1 vda1 %d 0 0 9 9 0 0 9 0 9 0"
                                .formatted(10 * n, 1000 * n, 30 * n, 9000 * n, 5000 * n, 10 * n));
    }

    @Test
    void aSampleSaysWhenOnlyTheContainersOwnGroupIsVisible() {
        counters(1);
        kernel.group("", 0, 0);
        start("");
        assertThat(tenSecondsLater().getCgroupsHidden()).isFalse();
        kernel.write("sys/fs/cgroup/cgroup.type", "domain");
        assertThat(tenSecondsLater().getCgroupsHidden()).isTrue();
    }

    @Test
    void aSampleIsTheDifferenceOfTwoReadings() {
        counters(1);
        start("");
        counters(2);
        HostSample sample = tenSecondsLater();
        assertThat(List.of(
                        sample.getCpuBusy(),
                        sample.getCpuSteal(),
                        sample.getCpuPressure(),
                        sample.getIoPressure(),
                        sample.getMemoryUsed()))
                .containsExactly(0.5f, 0.2f, 0.75f, 0.25f, 0.75f);
        assertThat(List.of(
                        sample.getOomKills(),
                        sample.getListenOverflows(),
                        sample.getConntrackDrops(),
                        sample.getTcpRetransmits()))
                .containsExactly(1L, 12L, 17L, 5L);
        assertThat(sample.getDisksList())
                .extracting(DiskSample::getDevice, DiskSample::getLatencySeconds, DiskSample::getBusy)
                .containsExactly(tuple("vda", 0.25f, 0.5f));
        assertThat(sample.hasMemoryPressure()).isFalse();
    }

    @Test
    void resetAndMalformedCountersAreAbsent() {
        counters(2);
        start("");
        counters(1);
        kernel.write("proc/pressure/io", "some total=x").write("proc/net/snmp", "\nTcp: OutSegs");
        HostSample sample = tenSecondsLater();
        assertThat(sample.getAllFields().keySet())
                .extracting(field -> field.getName())
                .containsExactly("start", "seconds", "memory_used", "memory_bytes");
    }

    @Test
    void aHungDiskIsSlowAlthoughItCompletesNothing() {
        counters(1);
        start("");
        kernel.write("proc/diskstats", "254 0 vda 10 0 0 1000 30 0 0 9000 4 15000 0");
        assertThat(tenSecondsLater().getDisks(0).getLatencySeconds()).isEqualTo(10);
    }

    @Test
    void aThrottledGroupNamesItsServicesByPidContainerPodOrUnit() {
        String container = "0123456789abcdef";
        String pod = "/kubepods.slice/pod11111111_2222_3333.slice";
        kernel.group("/idle", 40, 0).write("proc/42/cgroup", "0::/jobs/a");
        start("");
        exports("by-pid", "process.pid", "42", "host.name", "n1");
        exports("other-host", "process.pid", "42", "host.name", "n9");
        exports("by-container", "process.pid", "42", "container.id", container, "k8s.pod.uid", "11111111-2222-3333");
        exports("sidecar", "container.id", "ffffffffffffffff", "k8s.pod.uid", "11111111-2222-3333");
        exports("by-unit");
        kernel.group("/jobs", 90, 0)
                .group(pod + "/cri-" + container + ".scope", 80, 0)
                .group(pod, 70, 0)
                .group("/system.slice/by-unit.service", 50, 0);
        assertThat(tenSecondsLater().getCgroupsList())
                .extracting(
                        CgroupSample::getThrottled,
                        CgroupSample::getLimitCores,
                        group -> String.join(",", group.getServicesList()))
                .containsExactly(
                        tuple(0.9f, 0.25f, "by-pid"),
                        tuple(0.8f, 0.25f, "by-container"),
                        tuple(0.7f, 0.25f, "by-container,sidecar"),
                        tuple(0.5f, 0.25f, "by-unit"));
        assertThat(sampler.starvation()).isEmpty();
    }

    @Test
    void anOomKillIsPlacedInTheDeepestGroupAfterTheProcessIsGone() {
        kernel.write("proc/vmstat", "oom_kill 3").group("/old", 0, 3).write("proc/42/cgroup", "0::/apps/cart");
        start("");
        exports("cart", "process.pid", "42");
        kernel.write("proc/vmstat", "oom_kill 4")
                .group("/apps", 0, 1)
                .group("/apps/cart", 0, 1)
                .write("proc/42/cgroup", "");
        assertThat(HostFindings.of("n1", List.of(tenSecondsLater()), List.of()))
                .extracting(finding -> finding.getSummary())
                .containsExactly("The kernel killed 1 process of cart on n1 for lack of memory.");
    }

    @Test
    void theDaemonIsStarvedWhenItsOwnVersion1GroupIsThrottled() {
        kernel.write("proc/77/cgroup", "4:memory:/x\n1:cpu,cpuacct:/limited/daemon\n0::/")
                .write("sys/fs/cgroup/cpu/limited/cpu.cfs_period_us", "50000")
                .write("sys/fs/cgroup/cpu/limited/cpu.cfs_quota_us", "20000");
        start("");
        kernel.write("sys/fs/cgroup/cpu/limited/cpu.stat", "nr_periods 200\nnr_throttled 180");
        assertThat(tenSecondsLater().getCgroups(0).getLimitCores()).isEqualTo(0.4f);
        assertThat(sampler.starvation()).contains("the CPU limit of /limited throttled it 90% of the time");
        tenSecondsLater();
        assertThat(sampler.starvation()).isEmpty();
    }

    @Test
    void aHostThatIsAControlGroupSeesOnlyItself() {
        kernel.group("/a", 0, 0).pressure("sys/fs/cgroup/a/cpu.pressure", 0).pressure("proc/pressure/cpu", 0);
        start("/a");
        kernel.group("/b", 100, 0)
                .group("/a", 0, 0)
                .write("sys/fs/cgroup/a/cpu.stat", "usage_usec 2500000\nnr_throttled 80")
                .pressure("sys/fs/cgroup/a/cpu.pressure", 1_000_000)
                .pressure("proc/pressure/cpu", 10_000_000);
        HostSample sample = tenSecondsLater();
        assertThat(sample.getCgroupsList()).isEmpty();
        assertThat(sample.getCpuPressure()).isEqualTo(0.8f);
        assertThat(sample.getCpuBusy()).isEqualTo(1);
    }

    @Test
    void starvationEndsWhenSamplingStalls() {
        kernel.write("proc/77/cgroup", "0::/limited").group("/limited", 0, 0);
        start("");
        kernel.group("/limited", 90, 0);
        tenSecondsLater();

        clock.advance(Duration.ofSeconds(30).toNanos());
        assertThat(sampler.starvation()).isPresent();
        clock.advance(Duration.ofSeconds(1).toNanos());
        assertThat(sampler.starvation()).isEmpty();
    }
}
