package io.gossamer.diagnosis.opinion;

import com.google.protobuf.ByteString;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.outbound.HttpCall;
import io.gossamer.core.outbound.HttpSender;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Request;
import io.gossamer.core.outbound.Response;
import io.gossamer.notify.HttpDelivery;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.text.Url;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends one request for each incident, within a budget, and never waits for it. Called on the alert thread. */
public final class Opinions {
    private static final Logger LOG = LoggerFactory.getLogger(Opinions.class);
    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    /** As many as there can be open alerts. */
    private static final int REMEMBERED_MAX = 1_500;

    private final Supplier<OpinionConfig> config;
    private final Map<String, String> environment;
    private final Clock clock;
    private final Executor worker;
    private final Map<String, CompletableFuture<Optional<CauseSuspect.Opinion>>> asked = new LinkedHashMap<>();
    private final Deque<Long> requestNanos = new ArrayDeque<>();

    public Opinions(Supplier<OpinionConfig> config, Map<String, String> environment, Clock clock, Executor worker) {
        this.config = config;
        this.environment = environment;
        this.clock = clock;
        this.worker = worker;
    }

    /** Empty until the reply has come, and for good if it is not valid. */
    public Optional<CauseSuspect.Opinion> of(String incident, CauseSuspect cause) {
        OpinionConfig settings = config.get();
        if (settings.url().isPresent() && !asked.containsKey(incident)) {
            Question question = new Question(cause);
            if (question.exists()) {
                asked.put(incident, start(question, settings));
                asked.keySet().removeIf(oldest -> asked.size() > REMEMBERED_MAX);
            }
        }
        return Optional.ofNullable(asked.get(incident))
                .filter(reply -> reply.state() == Future.State.SUCCESS)
                .flatMap(CompletableFuture::resultNow);
    }

    private CompletableFuture<Optional<CauseSuspect.Opinion>> start(Question question, OpinionConfig settings) {
        long now = clock.monotonicNanos();
        requestNanos.removeIf(nanos -> now - nanos >= HOUR_NANOS);
        if (requestNanos.size() >= settings.requestsPerHour()) {
            return CompletableFuture.completedFuture(failed("alerting.opinion.requests_per_hour is used up"));
        }
        requestNanos.add(now);
        try {
            return CompletableFuture.supplyAsync(() -> ask(question, settings), worker);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.completedFuture(failed("too many requests are waiting"));
        }
    }

    private Optional<CauseSuspect.Opinion> ask(Question question, OpinionConfig settings) {
        Url url = HttpReceiver.endingIn(settings.url().orElseThrow(), "/chat/completions");
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", HttpReceiver.JSON));
        settings.token().ifPresent(token -> headers.put("Authorization", "Bearer " + token));
        Request request =
                new Request("POST", url, headers, ByteString.copyFromUtf8(question.request(settings.model())));
        try (HttpSender sender = new HttpSender("opinion")) {
            Response response = sender.send(
                            request,
                            settings.timeout(),
                            HttpDelivery.proxy(environment, url),
                            ClientTls.SYSTEM,
                            Set.of(HttpCall.Option.KEEP_BODY))
                    .join();
            return response.status() / 100 != 2
                    ? failed("HTTP " + response.status() + "; check the URL, the model and the token")
                    : question.read(response.body().toStringUtf8(), settings.model())
                            .or(() -> failed("the reply does not name a listed component and its lines"));
        } catch (CompletionException unanswered) {
            return failed(NetworkException.describe(unanswered));
        }
    }

    private static Optional<CauseSuspect.Opinion> failed(String reason) {
        LOG.warn("An incident gets no second opinion: {}", reason);
        return Optional.empty();
    }
}
