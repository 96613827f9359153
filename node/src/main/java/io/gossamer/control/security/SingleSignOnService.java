package io.gossamer.control.security;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.gossamer.control.security.oidc.OidcClient;
import io.gossamer.control.security.oidc.Person;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.MeshJson;
import io.gossamer.core.rpc.Permission;
import io.gossamer.model.Tally;
import io.gossamer.proto.AuditEntry;
import io.gossamer.proto.SignInAttempt;
import io.gossamer.text.Escape;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two requests of single sign-on. {@code start} gives the web UI the provider's address and a sealed attempt, which it keeps in
 * its tab. The provider sends the browser back to the web UI, which passes its answer and the attempt to {@code finish}. No node keeps
 * anything in between, so the two may reach different nodes, and neither needs a quorum.
 */
final class SingleSignOnService implements AutoCloseable {
    /** Leaves time to find a second factor. */
    private static final Duration ATTEMPT_LIFETIME = Duration.ofMinutes(15);

    /** Anyone may begin to sign in, so the requests that this causes at the provider are bounded. */
    private static final int CONCURRENT_MAX = 16;

    private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(SingleSignOnService.class);
    private static final String ATTEMPT = "sign-in attempt";

    private final NodeContext context;
    private final Seal seal;
    private final Sessions sessions;
    private final SessionService browsers;
    private final AuditService audit;
    private final Tally tally;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0,
            CONCURRENT_MAX,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new DefaultThreadFactory("gossamer-sign-in", true));
    private long nextLogNanos;

    SingleSignOnService(
            NodeContext context,
            Seal seal,
            Sessions sessions,
            SessionService browsers,
            AuditService audit,
            Tally tally) {
        this.context = context;
        this.seal = seal;
        this.sessions = sessions;
        this.browsers = browsers;
        this.audit = audit;
        this.tally = tally;
        this.nextLogNanos = context.clock().monotonicNanos();
    }

    void register(HttpRoutes routes) {
        routes.add(HttpMethod.POST, "/auth/oidc/start", Permission.PUBLIC, call -> handle(call, this::start));
        routes.add(HttpMethod.POST, "/auth/oidc/finish", Permission.PUBLIC, call -> handle(call, this::finish));
    }

    /** Runs a step on its own thread, so that a slow provider holds up no other request. */
    private CompletableFuture<HttpReply> handle(HttpCall call, BiFunction<SingleSignOn, HttpCall, HttpReply> step) {
        SingleSignOn settings = SignInConfig.of(context.config())
                .singleSignOn()
                .orElseThrow(() -> new CallFailure(
                        CallFailure.Kind.CONFLICT, "single sign-on is off on this node", "sign in with a token"));
        if (call.caller().tls().isEmpty()) {
            throw CallFailure.invalid("single sign-on needs TLS", MeshAccessPolicy.tlsHint(call.caller()));
        }
        if (!call.isJson()) {
            throw CallFailure.invalid("the body must be sent as application/json", "");
        }
        try {
            return CompletableFuture.supplyAsync(() -> step.apply(settings, call), threads)
                    .whenComplete((reply, failure) -> {
                        if (failure != null) {
                            tally.count("denied", "single_sign_on");
                            logFailure(call.caller(), failure);
                        }
                    });
        } catch (RejectedExecutionException busy) {
            tally.count("denied", "single_sign_on_busy");
            throw new CallFailure(
                    CallFailure.Kind.BUSY, "too many sign-ins are in progress", "try again, or use a token", busy);
        }
    }

    /** Anyone can cause a failure, so they stay out of the audit log, where they would displace its entries. */
    private synchronized void logFailure(Caller caller, Throwable failure) {
        long now = context.clock().monotonicNanos();
        if (now - nextLogNanos >= 0) {
            nextLogNanos = now + LOG_INTERVAL.toNanos();
            LOG.warn(
                    "Single sign-on from {} failed: {}",
                    caller.remote(),
                    Escape.line(CallFailure.of(failure).sentence()));
        }
    }

    private HttpReply start(SingleSignOn settings, HttpCall call) {
        SignInAttempt attempt = SignInAttempt.newBuilder()
                .setState(Secrets.randomHex(16))
                .setNonce(Secrets.randomHex(16))
                .setCodeVerifier(Secrets.generate())
                .setExpiresUnixMillis(context.clock().wallMillis() + ATTEMPT_LIFETIME.toMillis())
                .build();
        String location = OidcClient.authorizationUrl(
                settings.client(), attempt, !text(body(call), "prompt").isEmpty());
        return HttpReply.json("{\"location\":" + HttpReply.quoted(location) + ",\"attempt\":"
                + HttpReply.quoted(seal.seal(settings.keyPurpose(ATTEMPT), attempt)) + "}");
    }

    private HttpReply finish(SingleSignOn settings, HttpCall call) {
        Struct.Builder body = body(call);
        SignInAttempt attempt = seal.open(settings.keyPurpose(ATTEMPT), text(body, "attempt"), SignInAttempt.parser())
                .filter(begun -> context.clock().wallMillis() < begun.getExpiresUnixMillis())
                .orElseThrow(() -> new CallFailure(
                        CallFailure.Kind.FORBIDDEN,
                        "this sign-in was not begun here within the last " + ATTEMPT_LIFETIME.toMinutes() + " minutes",
                        "try again"));
        Person person = OidcClient.redeem(settings.client(), attempt, text(body, "query"));
        Optional<String> group = settings.bestGroup(person.groups());
        record(call.caller(), person, group);
        return browsers.replaceSession(
                call.caller(),
                sessions.openForPerson(
                        settings, person.subject(), person.name(), group.orElseThrow(() -> noRole(settings, person))));
    }

    private static Struct.Builder body(HttpCall call) {
        Struct.Builder body = Struct.newBuilder();
        MeshJson.merge(call.body(), body);
        return body;
    }

    private static String text(Struct.Builder body, String field) {
        return body.getFieldsOrDefault(field, Value.getDefaultInstance()).getStringValue();
    }

    /** The subject identifies the account even if its name is changed or reused. */
    private void record(Caller caller, Person person, Optional<String> group) {
        AuditEntry.Builder entry = AuditService.by(caller.withPrincipal(Caller.PERSON_PREFIX + person.name()));
        audit.record(entry.setAction("sign-in")
                .setDetail("subject=" + HttpReply.quoted(Escape.truncate(person.subject(), 255))
                        + group.map(name -> " group=" + HttpReply.quoted(name)).orElse(""))
                .setOutcome(group.isPresent() ? "ok" : "permission_denied"));
    }

    private static CallFailure noRole(SingleSignOn settings, Person person) {
        String claim = "the claim '" + settings.client().groupsClaim() + "'";
        return new CallFailure(
                CallFailure.Kind.FORBIDDEN,
                person.name() + " is in no group that has a role in Gossamer",
                person.groups().isEmpty()
                        ? claim + " is missing, empty or not a list of names"
                                + "; ask an administrator to check your groups and api.oidc.groups_claim"
                        : claim + " lists " + Escape.truncate(Escape.line(String.join(", ", person.groups())), 300)
                                + "; ask an administrator to add one of them to api.oidc.roles");
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
