package io.gossamer.metrics.otlp;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prometheus' names for OpenTelemetry's metrics and attributes, as the OpenTelemetry specification maps them. */
final class OtlpNames {
    private static final Map<String, String> UNITS =
            table("d=days h=hours min=minutes s=seconds ms=milliseconds us=microseconds ns=nanoseconds"
                    + " By=bytes KiBy=kibibytes MiBy=mebibytes GiBy=gibibytes TiBy=tibibytes KBy=kilobytes MBy=megabytes GBy=gigabytes TBy=terabytes"
                    + " m=meters V=volts A=amperes J=joules W=watts g=grams Cel=celsius Hz=hertz %=percent");
    private static final Map<String, String> PER_UNITS = table("s=second m=minute h=hour d=day w=week mo=month y=year");

    private OtlpNames() {}

    private static Map<String, String> table(String entries) {
        return Stream.of(entries.split(" "))
                .map(entry -> entry.split("="))
                .collect(Collectors.toUnmodifiableMap(entry -> entry[0], entry -> entry[1]));
    }

    /** Such as {@code http_server_request_duration_seconds} for {@code http.server.request.duration} with the unit {@code s}. */
    static String metric(Metric metric) {
        List<String> words = new ArrayList<>(words(metric.getName()));
        String[] unit = metric.getUnit().split("/", 2);
        List<String> main = unit[0].contains("{") || unit[0].strip().equals("1")
                ? List.of()
                : words(UNITS.getOrDefault(unit[0].strip(), unit[0]));
        List<String> per = unit.length == 1 || unit[1].contains("{")
                ? List.of()
                : words(PER_UNITS.getOrDefault(unit[1].strip(), unit[1]));
        if (!words.containsAll(main)) {
            words.addAll(main);
        }
        if (!words.containsAll(per)) {
            words.add("per");
            words.addAll(per);
        }
        String suffix = metric.getSum().getIsMonotonic()
                ? "total"
                : metric.hasGauge() && metric.getUnit().equals("1") ? "ratio" : "";
        if (!suffix.isEmpty()) {
            words.removeIf(suffix::equals);
            words.add(suffix);
        }
        String name = String.join("_", words);
        return name.isEmpty() || Character.isDigit(name.charAt(0)) ? "_" + name : name;
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("[^a-zA-Z0-9:]"))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** An attribute cannot pose as {@code __name__} or another reserved label. */
    static String label(String key) {
        String name = Formats.isClassicLabelName(key) ? key : key.replaceAll("[^a-zA-Z0-9_]", "_");
        if (Labels.isMetadata(name)) {
            return "key" + name;
        }
        return name.isEmpty() || Character.isDigit(name.charAt(0)) ? "key_" + name : name;
    }

    static String type(Metric metric) {
        return switch (metric.getDataCase()) {
            case SUM -> metric.getSum().getIsMonotonic() ? "counter" : "gauge";
            case HISTOGRAM, EXPONENTIAL_HISTOGRAM -> "histogram";
            case SUMMARY -> "summary";
            default -> "gauge";
        };
    }
}
