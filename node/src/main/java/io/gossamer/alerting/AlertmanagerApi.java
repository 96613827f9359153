package io.gossamer.alerting;

import static io.gossamer.notify.template.JsonValues.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.alerting.match.LabelMatcher;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.alerting.mute.SilenceRecords;
import io.gossamer.alerting.route.Grouping;
import io.gossamer.alerting.route.Route;
import io.gossamer.config.value.Scalars;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.RaftView;
import io.gossamer.notify.AlertLabels;
import io.gossamer.notify.LogNotifier;
import io.gossamer.notify.receiver.ReceiverContext;
import io.gossamer.notify.template.JsonValues;
import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.ExpireSilenceRequest;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.SilenceRecord;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves Alertmanager's API v2 from this node's copy of the replicated state. Alerts cannot be posted. */
final class AlertmanagerApi {
    /** Clients choose their decoder by this version, so it is that of the API, not of Gossamer. */
    private static final String COMPATIBLE_VERSION = "0.25.0";

    private final ReceiverContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final AlertService service;
    private final Supplier<AlertParts> parts;

    private record GroupKey(String route, String receiver, Map<String, String> labels) {}

    AlertmanagerApi(
            ReceiverContext context,
            MembershipModule membership,
            ReplicationModule replication,
            AlertService service,
            Supplier<AlertParts> parts) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.service = service;
        this.parts = parts;
    }

    void register(HttpRoutes http) {
        read(http, "status", call -> status());
        read(
                http,
                "receivers",
                call -> parts.get().receivers().alertReceivers().stream()
                        .map(name -> object("name", name))
                        .toList());
        read(http, "alerts", this::alerts);
        read(http, "alerts/groups", this::groups);
        read(http, "silences", this::silences);
        read(
                http,
                "silence/{id}",
                call -> AlertmanagerJson.silence(service.silence(call.variable("id")), replication.stateNanosNow()));
        http.add(HttpMethod.POST, "/api/v2/silences", Permission.OPERATE, call -> reply(call, this::postSilence));
        http.add(
                HttpMethod.DELETE,
                "/api/v2/silence/{id}",
                Permission.OPERATE,
                call -> reply(call, same -> expire(call.variable("id")).thenApply(done -> object())));
    }

    private static void read(HttpRoutes http, String path, Function<HttpCall, Object> handler) {
        http.add(
                HttpMethod.GET,
                "/api/v2/" + path,
                Permission.READ,
                call -> reply(call, handler.andThen(CompletableFuture::completedFuture)));
    }

    /** The API's errors are JSON strings. */
    private static <T> CompletableFuture<HttpReply> reply(
            HttpCall call, Function<HttpCall, CompletableFuture<T>> handler) {
        return CompletableFuture.completedFuture(call)
                .thenCompose(handler)
                .thenApply(value -> HttpReply.json(JsonValues.of(value).toString()))
                .exceptionally(thrown -> {
                    CallFailure failure = thrown.getCause() instanceof IllegalArgumentException wrong
                            ? CallFailure.invalid(String.valueOf(wrong.getMessage()), "")
                            : CallFailure.of(thrown);
                    HttpReply standard = call.failed(failure);
                    return new HttpReply(
                            standard.status(),
                            standard.contentType(),
                            HttpReply.quoted(failure.sentence()).getBytes(UTF_8),
                            standard.headers());
                });
    }

    private JsonObject status() {
        NodeProfile self = membership.profile();
        RaftView raft = replication.consensus().view();
        List<JsonObject> peers = raft.voters().stream()
                .map(voter ->
                        object("name", membership.directory().ref(voter.node()).getName(), "address", voter.address()))
                .toList();
        // Clients parse this as an Alertmanager configuration. It holds names only, so it cannot leak a secret.
        String config = parts.get().receivers().alertReceivers().stream()
                .map(name -> "- name: " + Scalars.quote(name) + "\n")
                .collect(Collectors.joining("", "route:\n  receiver: log\nreceivers:\n", ""));
        return object(
                "cluster",
                object("name", self.name(), "status", raft.leader().isPresent() ? "ready" : "settling", "peers", peers),
                "config",
                object("original", config),
                "uptime",
                AlertmanagerJson.time(self.startedUnixMillis()),
                "versionInfo",
                object(
                        "version",
                        COMPATIBLE_VERSION,
                        "revision",
                        "gossamer-" + self.version(),
                        "branch",
                        "",
                        "buildUser",
                        "",
                        "buildDate",
                        "",
                        "goVersion",
                        ""));
    }

    private List<JsonObject> alerts(HttpCall call) {
        LabelMatcher receiver = receiverFilter(call);
        return firing(call)
                .filter(alert -> receivers(alert).stream().anyMatch(receiver::matches))
                .map(this::json)
                .toList();
    }

    private List<JsonObject> groups(HttpCall call) {
        LabelMatcher receiver = receiverFilter(call);
        Map<GroupKey, JsonArray> groups = new LinkedHashMap<>();
        firing(call).forEach(alert -> {
            JsonObject json = json(alert);
            for (Route route : routes(alert)) {
                if (receiver.matches(route.receiver())) {
                    groups.computeIfAbsent(
                                    new GroupKey(
                                            route.id(),
                                            route.receiver(),
                                            route.grouping().labels(AlertmanagerJson.labels(alert))),
                                    key -> new JsonArray())
                            .add(json);
                }
            }
        });
        return groups.entrySet().stream()
                .map(group -> object(
                        "labels",
                        group.getKey().labels(),
                        "receiver",
                        object("name", group.getKey().receiver()),
                        "alerts",
                        group.getValue()))
                .toList();
    }

    private JsonObject json(AlertRecord alert) {
        return AlertmanagerJson.alert(
                alert,
                receivers(alert),
                context.webUrl().get(),
                context.unixMillis().getAsLong());
    }

    /** Every alert is in some group: the log's, if no receiver is configured. */
    private List<Route> routes(AlertRecord alert) {
        List<Route> routes = parts.get().receivers().routing().match(AlertLabels.of(alert));
        return routes.isEmpty() ? List.of(Route.catchAll(LogNotifier.NAME, Grouping.defaults(Duration.ZERO))) : routes;
    }

    private List<String> receivers(AlertRecord alert) {
        return Stream.concat(
                        routes(alert).stream().map(Route::receiver),
                        alert.getNotificationsList().stream().map(NotificationRecord::getReceiver))
                .distinct()
                .toList();
    }

    private Stream<AlertRecord> firing(HttpCall call) {
        Matchers filter = filter(call);
        boolean active = flag(call, "active");
        boolean silenced = flag(call, "silenced");
        boolean inhibited = flag(call, "inhibited");
        return service.open().stream()
                .filter(alert -> alert.getPhase() == AlertPhase.PHASE_FIRING
                        && (active || !AlertmanagerJson.isActive(alert))
                        && (silenced || alert.getSilencedBy().isEmpty())
                        && (inhibited || alert.getInhibitedBy().isEmpty())
                        && filter.matches(AlertLabels.of(alert)));
    }

    private static boolean flag(HttpCall call, String name) {
        return switch (call.parameter(name).orElse("").toLowerCase(Locale.ROOT)) {
            case "", "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw new IllegalArgumentException(name + " must be true or false");
        };
    }

    private static Matchers filter(HttpCall call) {
        return Matchers.parse(call.parameters().getOrDefault("filter", List.of()));
    }

    private static LabelMatcher receiverFilter(HttpCall call) {
        return new LabelMatcher(
                "receiver",
                LabelMatcher.Operator.MATCHES,
                call.parameter("receiver").filter(regex -> !regex.isEmpty()).orElse(".*"));
    }

    /** As in Alertmanager, a filter selects the silences that contain the same matchers. */
    private List<JsonObject> silences(HttpCall call) {
        List<LabelMatcher> filter =
                filter(call).all().stream().map(LabelMatcher::withoutPrefix).toList();
        long now = replication.stateNanosNow();
        return replication.control().view().silences().values().stream()
                .filter(silence -> AlertmanagerJson.matchers(silence).containsAll(filter))
                .sorted(Comparator.comparing((SilenceRecord silence) -> SilenceRecords.isExpired(silence, now))
                        .thenComparingLong(silence -> silence.getEndsAt().getStateNanos()))
                .map(silence -> AlertmanagerJson.silence(silence, now))
                .toList();
    }

    /** An update adds the new silence before it expires the old one, so that no alert slips through. */
    private CompletableFuture<JsonObject> postSilence(HttpCall call) {
        if (!call.isJson()
                || !JsonValues.isValid(call.body())
                || !(JsonParser.parseString(call.body()) instanceof JsonObject body)) {
            throw new IllegalArgumentException("the body must be a JSON object, sent as application/json");
        }
        Optional<SilenceRecord> replaced = Optional.of(AlertmanagerJson.text(body, "id"))
                .filter(id -> !id.isEmpty())
                .map(service::silence);
        AddSilenceRequest.Builder request =
                AlertmanagerJson.request(body, context.unixMillis().getAsLong()).toBuilder();
        call.caller().person().or(call.caller()::principal).ifPresent(request::setBy);
        // This API cannot express alternatives, so an update keeps them.
        replaced.ifPresent(old -> request.addAllAlternatives(old.getAlternativesList()));
        return service.addSilence(request.build()).thenCompose(added -> {
            JsonObject reply = object("silenceID", added.getSilence().getId());
            return replaced.isPresent()
                    ? expire(replaced.get().getId()).thenApply(done -> reply)
                    : CompletableFuture.completedFuture(reply);
        });
    }

    private CompletableFuture<ChangeReply> expire(String id) {
        return service.expireSilence(ExpireSilenceRequest.newBuilder().setId(id).build());
    }
}
