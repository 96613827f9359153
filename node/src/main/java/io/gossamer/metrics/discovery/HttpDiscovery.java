package io.gossamer.metrics.discovery;

import com.google.protobuf.ByteString;
import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Quantity;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.inventory.targets.Discovery;
import io.gossamer.inventory.targets.DiscoveryType;
import io.gossamer.inventory.targets.Polling;
import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.metrics.client.AuthenticatedClient;
import io.gossamer.metrics.client.ScrapeAccess;
import io.gossamer.text.TextFiles;
import io.gossamer.text.Url;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.net.URL;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** {@code http_sd_configs}: a URL that returns target groups as JSON. */
public final class HttpDiscovery implements DiscoveryType {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** About 20,000 targets. Parsing takes many times this on the heap. */
    private static final int BYTES_MAX = 4 << 20;

    private static final ConfigKey<Url> URL = ConfigKey.field("url", Scalars.url());
    private static final ConfigKey<Duration> REFRESH =
            ConfigKey.field("refresh_interval", Quantity.duration("1s", "1d"), "1m");
    private static final ConfigKey<Boolean> FOLLOW_REDIRECTS =
            ConfigKey.field("follow_redirects", Scalars.toggle(), "true");

    public static final ConfigKey<List<ConfigValues>> KEY = ConfigKey.field(
            "http_sd_configs", Plurals.list(ScrapeAccess.mappingWith(URL, REFRESH, FOLLOW_REDIRECTS)), "[]");

    @Override
    public ConfigKey<List<ConfigValues>> key() {
        return KEY;
    }

    @Override
    public void check(ConfigValues entry) throws ValueType.WrongValueException {
        entry.get(URL);
        ScrapeAccess.read(entry);
    }

    public static Discovery open(ConfigValues entry, AuthenticatedClient client, Executor parsing, Clock clock)
            throws ValueType.WrongValueException {
        Url url = entry.get(URL);
        ScrapeAccess access = ScrapeAccess.read(entry);
        Request request = new Request(
                "GET",
                url,
                Map.of(
                        "Accept",
                        "application/json",
                        "Accept-Encoding",
                        "identity",
                        "X-Prometheus-Refresh-Interval-Seconds",
                        Long.toString(entry.get(REFRESH).toSeconds())),
                ByteString.EMPTY);
        Set<HttpCall.Option> options = EnumSet.of(HttpCall.Option.KEEP_BODY, HttpCall.Option.LARGE_BODY);
        if (entry.get(FOLLOW_REDIRECTS)) {
            options.add(HttpCall.Option.FOLLOW_REDIRECTS);
        }
        return new Polling(
                url.origin(),
                url.toString(),
                entry.get(REFRESH),
                clock,
                () -> client.send(access, request, TIMEOUT, options)
                        .thenApplyAsync(response -> parse(response, url), parsing));
    }

    private static List<TargetGroup> parse(Response response, Url url) {
        try {
            if (response.status() != 200) {
                throw new IOException("the server answered with HTTP status " + response.status());
            }
            if (response.body().size() > BYTES_MAX) {
                throw new IOException("the response has more than " + (BYTES_MAX >> 20) + " MiB");
            }
            String text = TextFiles.decode(response.body().toByteArray());
            if (text.isBlank()) {
                throw new IOException("the response is empty; a list without targets is written []");
            }
            return TargetDocument.parse(text, true, Map.of("__meta_url", url.toString()));
        } catch (IOException unusable) {
            throw new CompletionException(unusable);
        }
    }
}
