package io.gossamer.lab;

import io.gossamer.lab.shop.Instance;
import io.gossamer.lab.shop.Shop;
import io.gossamer.lab.shop.Shoppers;
import io.gossamer.text.Durations;
import io.gossamer.text.Url;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lab shop URL…}: a realistic incident for daemons that are already running. */
@NullMarked
@Command(
        name = "shop",
        description =
                "Run the shop's services on loopback and break them, for daemons that you started. Needs no root.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
final class ShopCommand implements Callable<Integer> {
    private static final long STATUS_MILLIS = 10_000;

    @Parameters(
            paramLabel = "URL",
            arity = "1..3",
            showDefaultValue = Visibility.NEVER,
            description =
                    "The HTTP address of the daemons that stand for n1, n2 and n3, such as http://127.0.0.1:7405.")
    private List<String> daemons = List.of();

    @Option(names = "--fault", description = "slow-database, bad-version, slow-replica or none.")
    private String fault = "slow-database";

    @Option(names = "--baseline", paramLabel = "TIME", description = "Healthy traffic before the fault.")
    private String baseline = "2m";

    @Option(names = "--for", paramLabel = "TIME", description = "Length of the fault.")
    private String length = "3m";

    @Option(names = "--recovery", paramLabel = "TIME", description = "Healthy traffic after the fault.")
    private String recovery = "0s";

    @Override
    public Integer call() throws Exception {
        Shop.Fault wanted = Shop.Fault.parse(fault);
        List<Duration> phases = List.of(Durations.parse(baseline), Durations.parse(length), Durations.parse(recovery));
        daemons.forEach(Url::http);
        for (String daemon : daemons) {
            requireIngest(daemon);
        }
        List<Shop.Host> hosts = IntStream.range(0, Instance.HOSTS)
                .map(host -> host % daemons.size())
                .mapToObj(host -> new Shop.Host(
                        "n" + (host + 1), "127.0.0.1", daemons.get(host).replaceFirst("/$", "")))
                .toList();
        Narrator narrator = new Narrator(System.out, "");
        try (Shop shop = new Shop(hosts);
                Shoppers shoppers = new Shoppers(shop.address(Instance.FRONTEND), 1)) {
            watch(phases.get(0), shoppers, narrator);
            narrator.injected(fault);
            shop.set(wanted);
            watch(phases.get(1), shoppers, narrator);
            narrator.injected("heal");
            shop.set(Shop.Fault.NONE);
            watch(phases.get(2), shoppers, narrator);
        }
        return LabMain.RIGHT;
    }

    /** Otherwise the shop would run for minutes, and no daemon would hear of it. */
    private static void requireIngest(String daemon) throws InterruptedException {
        HttpRequest empty = HttpRequest.newBuilder(URI.create(daemon.replaceFirst("/$", "") + "/v1/traces"))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Duration.ofSeconds(20))
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        int status;
        try {
            status = HttpClient.newHttpClient()
                    .send(empty, HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException unreachable) {
            throw new IllegalArgumentException("no daemon answers at " + daemon + ": " + unreachable, unreachable);
        }
        if (status != 200) {
            throw new IllegalArgumentException(daemon + " refuses spans with HTTP " + status
                    + ". The shop sends no token: after `gossamer init`, set api.anonymous_ingest to local");
        }
    }

    private static void watch(Duration time, Shoppers shoppers, Narrator narrator) throws InterruptedException {
        for (long left = time.toMillis(); left > 0; left -= STATUS_MILLIS) {
            Thread.sleep(Math.min(left, STATUS_MILLIS));
            narrator.said(shoppers.takeSummary());
        }
    }
}
