package io.gossamer.metrics.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.SharedFilesConfig;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.inventory.targets.ScrapeRegistry;
import io.gossamer.workloads.kubernetes.scrape.DefaultJobs;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BuiltInJobTest {
    @Test
    void theKubeletIsScrapedWithItsPin() throws IOException {
        ClientTls pinned = ClientTls.pinning("");
        ScrapeRegistry.Job job = DefaultJobs.containers("node-1", Optional::empty, pinned);

        ScrapeJob scrape = new BuiltInJob(job.name(), job.settings(), job.targets(), job.tls()).job();

        assertThat(scrape.access().tls(new SharedFilesConfig(Optional.empty()))).isSameAs(pinned);
    }
}
