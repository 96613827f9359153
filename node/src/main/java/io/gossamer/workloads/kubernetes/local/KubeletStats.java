package io.gossamer.workloads.kubernetes.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.proto.PodReport;
import io.gossamer.text.Url;
import io.gossamer.workloads.kubernetes.api.ApiServer;
import io.gossamer.workloads.model.Fields;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** Reads the use of CPU, memory and volumes from this node's kubelet. One thread refreshes it; any reads. */
final class KubeletStats implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** As for a host's disk: full means at most 1% and 1 GiB left, and the alert lasts until three times that is free. */
    private static final int MARGIN = 3;

    private final HttpSender http = new HttpSender("gossamer-kubelet");
    private final ClientTls tls;

    private volatile Map<String, PodReport> byUid = Map.of();
    private volatile Map<String, Long> diskBytes = Map.of();
    private volatile Optional<String> problem = Optional.empty();

    KubeletStats(ClientTls tls) {
        this.tls = tls;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the handler takes every outcome
    void refresh(String kubelet) {
        Request request = new Request(
                "GET",
                Url.http("https://" + kubelet + "/stats/summary"),
                Map.of("Authorization", "Bearer " + ApiServer.token()),
                ByteString.EMPTY);
        http.send(
                        request,
                        TIMEOUT,
                        Optional.empty(),
                        tls,
                        Set.of(HttpCall.Option.KEEP_BODY, HttpCall.Option.LARGE_BODY))
                .thenAccept(this::accept)
                .whenComplete(
                        (done, failure) -> problem = Optional.ofNullable(failure)
                                .map(
                                        cause -> "Cannot read the kubelet's statistics, so full volumes go unnoticed: "
                                                + NetworkException.describe(cause)
                                                + ". Check its access, restart this pod if the kubelet has a new certificate, or turn off kubernetes.kubelet."));
    }

    /** Without a kubelet to ask, neither a full volume nor a failure may linger. */
    void clear() {
        byUid = Map.of();
        diskBytes = Map.of();
        problem = Optional.empty();
    }

    private void accept(Response response) {
        try {
            if (response.status() != 200) {
                throw new IOException("it answered " + response.status());
            }
            read(new InputStreamReader(response.body().newInput(), UTF_8));
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    void read(Reader summary) throws IOException {
        Map<String, Long> written = new HashMap<>();
        Map<String, PodReport> found = new HashMap<>();
        JsonReader json = new JsonReader(summary);
        json.beginObject();
        while (json.hasNext()) {
            if (json.nextName().equals("pods") && json.peek() == JsonToken.BEGIN_ARRAY) {
                json.beginArray();
                while (json.hasNext()) {
                    Fields pod = new Fields(JsonParser.parseReader(json));
                    found.put(pod.text("podRef", "uid"), report(pod));
                    written.put(pod.text("podRef", "uid"), pod.number("ephemeral-storage", "usedBytes"));
                }
                json.endArray();
            } else {
                json.skipValue();
            }
        }
        byUid = found;
        diskBytes = written;
    }

    private static PodReport report(Fields pod) {
        PodReport.Builder report = PodReport.newBuilder();
        if (pod.has("cpu", "usageNanoCores")) {
            report.getUsageBuilder().setCpuCores(pod.number("cpu", "usageNanoCores") / 1e9);
        }
        if (pod.has("memory", "workingSetBytes")) {
            report.getUsageBuilder().setMemoryBytes((double) pod.number("memory", "workingSetBytes"));
        }
        pod.items("volume")
                .filter(volume -> volume.has("pvcRef") && (lacksSpace(volume, MARGIN) || lacksInodes(volume, MARGIN)))
                .forEach(volume -> report.addVolumesBuilder()
                        .setClaim(volume.text("pvcRef", "name"))
                        .setInodes(!lacksSpace(volume, MARGIN))
                        .setExhausted(lacksSpace(volume, 1) || lacksInodes(volume, 1))
                        .setAvailableBytes(volume.number("availableBytes"))
                        .setSizeBytes(volume.number("availableBytes") + volume.number("usedBytes")));
        return report.build();
    }

    /** A raw block device has a capacity, but no use. */
    private static boolean lacksSpace(Fields volume, int margin) {
        return volume.number("usedBytes") > 0
                && volume.number("availableBytes") <= margin * Math.min(1L << 30, volume.number("capacityBytes") / 100);
    }

    private static boolean lacksInodes(Fields volume, int margin) {
        return volume.number("inodes") > 0
                && volume.number("inodesFree") <= margin * Math.min(1_000, volume.number("inodes") / 100);
    }

    /** While the kubelet does not answer, use is unknown and a full volume stays full. */
    PodReport.Builder of(String uid) {
        PodReport.Builder report = byUid.getOrDefault(uid, PodReport.getDefaultInstance()).toBuilder();
        return problem.isPresent() ? report.clearUsage() : report;
    }

    /** By uid, the size of each pod's logs, temporary volumes and containers. */
    Map<String, Long> diskBytes() {
        return diskBytes;
    }

    Optional<String> problem() {
        return problem;
    }

    @Override
    public void close() {
        http.close();
    }
}
