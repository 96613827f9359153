package io.gossamer.history.hosts;

import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Cgroups;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.HistoryStore;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.model.Tally;
import io.gossamer.network.bandwidth.InstrumentModule;
import io.gossamer.network.links.LinksModule;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.MountSample;
import io.gossamer.proto.ProgramSample;
import io.gossamer.storage.archive.HistoryArchive;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.internal.SpanBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Samples this host every 10 s, stores the samples in history and exports the counters to Prometheus. */
public final class HostsModule implements NodeModule {
    private final NodeContext context;
    private final LinksModule links;
    private final Topic<SpanBatch> spans;
    private final HostsConfig config;
    private final Tally tally = new Tally("host");
    private final LocalServices services;
    private final HostSampler sampler;
    private final HostLog log;
    private final HostService service;
    private final ProgramUsageService usage;
    private final AtomicReference<List<ProgramSample>> programs = new AtomicReference<>(List.of());
    private final Topic<HostSample> samples = new Topic<>("host samples");
    private volatile Supplier<List<MountSample>> mounts = List::of;
    private volatile List<String> problems = List.of();

    public HostsModule(
            NodeContext context,
            HistoryStore store,
            MembershipModule membership,
            LinksModule links,
            InstrumentModule instruments,
            Topic<SpanBatch> spans,
            MirrorModule mirror) {
        this.context = context;
        this.links = links;
        this.spans = spans;
        config = context.config().section(HostsConfig.SECTION);
        String kernelName = kernelHostName(config);
        services = new LocalServices(
                new Cgroups(config.procfs(), config.sysfs()),
                name -> name.equalsIgnoreCase(context.config().node().name()) || name.equalsIgnoreCase(kernelName));
        sampler = new HostSampler(
                context.clock(),
                config,
                services,
                instruments::takePeerTraffic,
                ProcessHandle.current().pid());
        log = new HostLog(store.archive().map(HistoryArchive::hostSamples), store::onDisk, tally);
        service = new HostService(
                context.clock(),
                membership.directory(),
                membership.fanout(),
                context.scheduler().readers(),
                log,
                mirror.reads());
        usage = new ProgramUsageService(
                context.clock(), context.config().node().name(), membership, service, log, mirror.reads());
        mirror.add(new HostSampleFeed(
                log, context.clock(), context.config().history().retention()));
    }

    private static String kernelHostName(HostsConfig config) {
        try {
            return Files.readString(config.procfs().resolve("sys/kernel/hostname"))
                    .strip();
        } catch (IOException notLinux) {
            return "";
        }
    }

    @Override
    public void register(Registry registry) {
        service.register(registry.rpcs());
        usage.register(registry.rpcs());
        if (config.enabled()) {
            registry.metrics().add(tally);
            registry.addProblems(() -> problems);
            new HostMetrics(registry.metrics().meters().getPrometheusRegistry(), sampler::counters).register();
            spans.subscribe(services::observe);
            links.meter().setStarvation(sampler::starvation);
        }
    }

    @Override
    public void start() {
        if (config.enabled()) {
            context.scheduler().soon("host sampling", this::sample);
            context.scheduler().every(Duration.ofMillis(HostLog.PERIOD_MILLIS), "host sampling", this::sample);
        }
    }

    private void sample() {
        sampler.sample()
                .map(sample -> sample.toBuilder().addAllMounts(mounts.get()).build())
                .ifPresent(sample -> {
                    log.add(sample.toBuilder()
                            .addAllPrograms(programs.getAndSet(List.of()))
                            .build());
                    samples.publish(sample);
                });
        if (sampler.counters().values().isEmpty()
                && System.getProperty("os.name", "").equals("Linux")) {
            problems = List.of("No host evidence: nothing is readable in " + config.procfs() + ". Check host.procfs.");
        } else if (!config.cgroup().isEmpty()
                && !new Cgroups(config.procfs(), config.sysfs()).exists(config.cgroup())) {
            problems = List.of("Host evidence is incomplete: there is no control group " + config.cgroup()
                    + ". Check host.cgroup and host.sysfs.");
        } else {
            problems = List.of();
        }
    }

    public HostEvidence evidence() {
        return service;
    }

    /** This host's samples that overlap the range, merged into steps if those are longer than 10 s. May wait for the disk. */
    public List<HostSample> read(TimeRange range, long stepMillis) throws StorageException {
        return log.read(range, stepMillis);
    }

    /** The same, with what programs have used. */
    public List<HostSample> readWithPrograms(TimeRange range, long stepMillis) throws StorageException {
        return log.read(range, stepMillis, true);
    }

    /** Stores what programs have used with the next sample. Any thread. */
    public void addPrograms(List<ProgramSample> used) {
        programs.accumulateAndGet(used, ProgramSamples::merge);
    }

    /** Each new sample, on the background thread. */
    public Topic<HostSample> samples() {
        return samples;
    }

    /** Sets what supplies the file systems of each sample. It must not block. */
    public void setMounts(Supplier<List<MountSample>> source) {
        mounts = source;
    }

    /** The service whose spans name this process, or else this container. */
    public Optional<String> serviceOf(long pid, String container) {
        return services.of(pid, container);
    }

    /** A program's name as a service without a known process spells it, or else unchanged. */
    public String spelling(String program) {
        return services.spelling(program);
    }
}
