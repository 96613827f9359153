package io.gossamer.cluster.page;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.page.KnownTelemetry.Request;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** Opens each view of telemetry for one range and environment, and compares its figures with the truth. */
@NullMarked
record FigureCheck(Browser browser, KnownTelemetry known, long from, long to, String environment) {
    /** Keeps the values that each chart is drawn from on its element. The library defines its global when it loads. */
    static final String RECORD_CHARTS = """
            let library;
            Object.defineProperty(window, "uPlot", {
              set: (loaded) => (library = loaded),
              get: () => function (options, data, place) {
                place.values = data;
                return new library(options, data, place);
              },
            });
            """;

    /** The period before the range has requests too. */
    static FigureCheck random(Browser browser, KnownTelemetry known, long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        int length = 40 + random.nextInt(360);
        long from = known.start + length + random.nextInt(KnownTelemetry.SECONDS - 2 * length);
        return new FigureCheck(
                browser, known, from, from + length, List.of("", "prod", "test").get(random.nextInt(3)));
    }

    void run() {
        List<Request> now = known.between(from, to, environment);
        List<Request> before = known.between(2 * from - to, from, environment);
        String errors = errors(now) + " was " + errors(before);

        open("service/shop?");
        expect(texts(".figures .card:nth-child(1)"), "Requests " + now.size() + " was " + before.size());
        expect(texts(".figures .card:nth-child(3)"), "Errors " + errors);
        expect("document.querySelector('.chart [role=img]').values[0].length >= 8", "true");

        open("services?caller=shop&callee=payments&");
        expect(texts("#stats td:nth-child(3)") + ".replaceAll('▲ ', '')", errors + "|" + errors);
        expect(texts("#edge dd:nth-of-type(1)") + ".replace(/ at [^ ]+/g, '')", now.size() + " was " + before.size());
        expect(texts("#edge dd:nth-of-type(2)") + ".replace(/▲ /g, '')", errors);

        open("explore?sort=duration&");
        expect(
                "[...document.querySelectorAll('#traces input')].map((box) => box.ariaLabel.split(' ').at(-1).padStart(32, '0')).join()",
                String.join(
                        ",",
                        now.stream()
                                .sorted(Comparator.comparingInt(Request::millis).reversed())
                                .limit(50)
                                .map(Request::traceId)
                                .toList()));
        if (environment.isEmpty()) {
            expect(
                    "[...document.querySelectorAll('#heat-map .cell')].reduce((sum, cell) => sum + Number(/: (\\d+) of/.exec(cell.textContent)[1]), 0)",
                    now.size());
        }

        open("logs?");
        expect(texts("#log-volume figcaption") + ".split('; ')[1]", now.size() + " in all, was " + before.size());
        expect(texts("#log-fields li span"), now.size());

        checkMetrics();
    }

    /** Metrics are kept by the minute, so a chart has a point for each minute that the range touches. */
    private void checkMetrics() {
        List<String> environments = environment.isEmpty() ? KnownTelemetry.ENVIRONMENTS : List.of(environment);
        open("metrics?name=Queue.depth&");
        expect(
                "document.querySelector('#plot [role=img]').values.slice(1, %d).map((line) => line.filter(Number.isFinite).join()).sort().join('|')"
                        .formatted(1 + environments.size()),
                String.join(
                        "|",
                        environments.stream()
                                .map(each -> String.join(
                                        ",",
                                        LongStream.range(from / 60, Math.ceilDiv(to, 60))
                                                .mapToObj(minute -> Long.toString(known.depth(each, 60 * minute)))
                                                .toList()))
                                .toList()));

        String first = environments.getFirst();
        open("promql?q=" + "Queue_depth{instance%3D\"" + first + "\"}&");
        long lastStep = from + (to - from) / 5 * 5;
        expect(texts("#series td:nth-child(2)"), known.depth(first, lastStep - 30));
    }

    private void open(String view) {
        browser.go("#/%sstart=%d&end=%d&compare=previous&environment=%s".formatted(view, from, to, environment));
    }

    private static String errors(List<Request> requests) {
        double percent = 100.0 * requests.stream().filter(Request::failed).count() / requests.size();
        return String.format(Locale.ROOT, percent == 0 || percent >= 10 ? "%.0f%%" : "%.1f%%", percent);
    }

    /** A script for the texts of the matching elements, with single spaces within each and a bar between them. */
    static String texts(String selector) {
        return "[...document.querySelectorAll(`" + selector
                + "`)].map((one) => one.innerText.trim().replace(/\\s+/g, ' ')).join('|')";
    }

    private void expect(String expression, Object expected) {
        expect(browser, expression, expected);
    }

    /** Waits until a script's expression has this value, as text. A failure shows the last value. */
    static void expect(Browser browser, String expression, Object expected) {
        Await.untilEmpty(expression + " to be " + expected, 60, () -> {
            Object shown = browser.script(
                    "try { return String(" + expression + "); } catch (failure) { return String(failure); }");
            return shown.equals(expected.toString())
                    ? List.of()
                    : List.of(shown + " at " + browser.script("return location.hash"));
        });
    }
}
