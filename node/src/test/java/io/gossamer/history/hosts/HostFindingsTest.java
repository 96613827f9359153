package io.gossamer.history.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.HostSample;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostFindingsTest {
    /** Consecutive samples from time 0, in protobuf's text format. */
    private static List<HostSample> samples(String... texts) throws Exception {
        List<HostSample> samples = new ArrayList<>();
        for (String text : texts) {
            samples.add(TextFormat.parse(text, HostSample.class).toBuilder()
                    .setStart(Timestamps.fromSeconds(10L * samples.size()))
                    .setSeconds(10)
                    .build());
        }
        return samples;
    }

    @Test
    void aSevereShortageThatTheBaselineHadTooIsLastingButNotNew() throws Exception {
        List<HostSample> severe = samples("cpu_pressure: 0.81", "cpu_pressure: 0.81", "cpu_pressure: 0.81");
        List<HostSample> mild = samples("cpu_pressure: 0.3", "cpu_pressure: 0.3", "cpu_pressure: 0.3");

        assertThat(HostFindings.of("n1", severe, severe, true))
                .extracting(HostFinding::getKind)
                .containsExactly("cpu");
        assertThat(HostFindings.of("n1", severe, severe)).isEmpty();
        assertThat(HostFindings.of("n1", mild, mild, true)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cpu_pressure: 0.85 | cpu | Tasks on n1 waited for a CPU 85% of the time (normally 0%).
            cpu_steal: 0.3 | steal | The hypervisor withheld 30% of the CPU time of n1 (normally 0%).
            memory_pressure: 0.2 | memory | Tasks on n1 waited for memory 20% of the time (normally 0%).
            oom_kills: 1 | oom | The kernel killed 3 processes on n1 for lack of memory.
            listen_overflows: 9 | listen_queue | A full listen queue on n1 dropped 27 connection attempts.
            cpu_busy: 1 | cpu | The CPUs of n1 were 100% busy (normally 0%).
            conntrack_used: 1 | conntrack | The connection tracking table on n1 was full.
            conntrack_drops: 9 conntrack_used: 1 | conntrack | The full connection tracking table on n1 dropped 27 packets or entries.
            conntrack_drops: 9 | conntrack | The full connection tracking table on n1 dropped 27 packets or entries.
            disks {device: 'sda' latency_seconds: 0.3 busy: 1} | disk | Disk sda on n1 took 300 ms per operation (normally 0 ms).
            peers {node: 'n2' segments: 200 retransmits: 6} | retransmits | TCP retransmitted 3.0% of the segments from n1 to n2 (normally 0%).
            cpu_pressure: 0.9 cpu_busy: 0.2 cgroups {path: '/a' throttled: 0.7 limit_cores: 0.1 services: 'cart'} | throttling | The CPU limit throttled cart on n1 70% of the time (limit 0.1 cores, normally 0%).
            """)
    void eachShortageIsNamedWithItsOnset(String sample, String kind, String summary) throws Exception {
        assertThat(HostFindings.of("n1", samples("", sample, sample, sample, ""), samples("", "")))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.getKind()).isEqualTo(kind);
                    assertThat(finding.getSummary()).isEqualTo(summary);
                    assertThat(finding.getOnset().getSeconds()).isEqualTo(10);
                    assertThat(finding.getEnd().getSeconds()).isEqualTo(40);
                    assertThat(finding.getSeverity()).isBetween(0.5, 1.0);
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "conntrack_drops: 35 conntrack_used: 0.004",
                "cpu_pressure: 0.8 cpu_busy: 0.1 cgroups_hidden: true",
                "cpu_pressure: 0.01 cpu_busy: 1"
            })
    void aValueThatHasAnotherExplanationIsNoFinding(String sample) throws Exception {
        assertThat(HostFindings.of("n1", samples(sample, sample, sample), samples("", "")))
                .isEmpty();
    }

    @Test
    void whatIsNormalForAHostIsNoFinding() throws Exception {
        String busy = "cpu_pressure: 0.6 cpu_busy: 1 listen_overflows: 30 cgroups {path: '/batch' throttled: 1}";
        assertThat(HostFindings.of("n1", samples(busy, busy), samples(busy, "", busy)))
                .isEmpty();
        assertThat(HostFindings.of("n1", samples(busy, busy), List.of()))
                .extracting(HostFinding::getKind)
                .containsExactlyInAnyOrder("cpu", "throttling", "listen_queue");
    }

    @Test
    void aSpikeIsNotSevereAndAnIdleDiskOrOneRetransmissionIsNothing() throws Exception {
        String noise =
                "disks {device: 'sda' latency_seconds: 0.3 busy: 0.03} peers {node: 'n2' segments: 5 retransmits: 1}";
        assertThat(HostFindings.of("n1", samples(noise, "cpu_pressure: 1", noise, noise), List.of()))
                .singleElement()
                .satisfies(finding -> assertThat(finding.getSeverity()).isLessThan(0.5));
    }

    @Test
    void mergingAddsCountsAndWeightsShares() throws Exception {
        List<HostSample> two = samples(
                "cpu_pressure: 1 oom_kills: 1 cgroups {path: '/a' throttled: 1} disks {device: 'a' operations: 1 latency_seconds: 4 busy: 1}",
                "cpu_pressure: 0.5 cpu_steal: 0.25 oom_kills: 2 disks {device: 'a' operations: 3 latency_seconds: 0 busy: 0}");
        assertThat(HostSamples.merge(two.get(0), two.get(1)))
                .isEqualTo(TextFormat.parse(
                        "start {} seconds: 20 cpu_pressure: 0.75 cpu_steal: 0.25 oom_kills: 3 cgroups {path: '/a' throttled: 0.5}"
                                + " disks {device: 'a' operations: 4 latency_seconds: 1 busy: 0.5}",
                        HostSample.class));
    }
}
