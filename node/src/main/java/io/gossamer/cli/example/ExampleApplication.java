package io.gossamer.cli.example;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Traces one simulated checkout a second with the OpenTelemetry SDK, and exports it to {@code OTEL_EXPORTER_OTLP_ENDPOINT}. */
public final class ExampleApplication {
    private ExampleApplication() {}

    public static void main(String[] args) throws InterruptedException {
        Map<String, String> environment = System.getenv();
        String endpoint = environment.getOrDefault("OTEL_EXPORTER_OTLP_ENDPOINT", "http://localhost:4318");
        String service = environment.getOrDefault("OTEL_SERVICE_NAME", "shop");
        SdkTracerProvider provider = SdkTracerProvider.builder()
                .addResource(Resource.create(Attributes.of(AttributeKey.stringKey("service.name"), service)))
                .addSpanProcessor(BatchSpanProcessor.builder(OtlpHttpSpanExporter.builder()
                                .setEndpoint(endpoint + "/v1/traces")
                                .build())
                        .setScheduleDelay(Duration.ofSeconds(1))
                        .build())
                .build();
        Runtime.getRuntime().addShutdownHook(new Thread(provider::close));
        Tracer tracer = provider.get("example");
        while (true) {
            checkout(tracer);
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private static void checkout(Tracer tracer) throws InterruptedException {
        Span request = tracer.spanBuilder("POST /checkout")
                .setSpanKind(SpanKind.SERVER)
                .startSpan();
        Span query = tracer.spanBuilder("INSERT orders")
                .setParent(Context.root().with(request))
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute("db.system.name", "postgresql")
                .setAttribute("db.namespace", "orders")
                .startSpan();
        TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(5, 15));
        query.end();
        request.end();
    }
}
