package io.gossamer.services;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.proto.RetireServiceReply;
import io.gossamer.proto.RetireServiceRequest;
import io.gossamer.proto.ServiceAlertsGrpc;
import io.gossamer.proto.ServiceHealthGrpc;
import io.gossamer.text.Escape;
import io.gossamer.topology.ServiceId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves {@code RetireService}: finds the one service that a request names, and has every node forget it. Thread-safe. */
final class Retirement {
    private final MembershipModule membership;
    private final RequestCounter counter;
    private final ServiceMonitor monitor;
    private final RelayedQuery<RetireServiceRequest, RetireServiceReply> peers;

    Retirement(MembershipModule membership, RequestCounter counter, ServiceMonitor monitor) {
        this.membership = membership;
        this.counter = counter;
        this.monitor = monitor;
        peers = membership.relays().declare(ServiceHealthGrpc.getForgetServiceMethod());
    }

    void register(RpcRegistry rpcs) {
        rpcs.unary(ServiceHealthGrpc.getForgetServiceMethod(), Permission.PEER, (request, caller) -> forget(request));
        rpcs.async(
                ServiceAlertsGrpc.getRetireServiceMethod(), Permission.OPERATE, (request, caller) -> retire(request));
    }

    private CompletableFuture<RetireServiceReply> retire(RetireServiceRequest request) {
        if (request.getService().isBlank()) {
            throw CallFailure.invalid("the service's name is missing", "");
        }
        return askAll(request.toBuilder().setDryRun(true).build()).thenCompose(found -> {
            RetireServiceReply.Service service = only(request, found);
            return request.getDryRun()
                    ? CompletableFuture.completedFuture(found.toBuilder()
                            .clearServices()
                            .addServices(service)
                            .build())
                    : askAll(request.toBuilder()
                            .setEnvironment(service.getEnvironment())
                            .setNamespace(service.getNamespace())
                            .build());
        });
    }

    private static RetireServiceReply.Service only(RetireServiceRequest request, RetireServiceReply found) {
        List<RetireServiceReply.Service> services = found.getServicesList();
        String name = Escape.line(Escape.truncate(request.getService(), 256));
        if (services.isEmpty()) {
            throw new CallFailure(
                    CallFailure.Kind.NOT_FOUND,
                    "no node that answered watches such a service: " + name,
                    "`gossamer services --since 7d` lists the services");
        }
        return services.stream()
                .filter(each -> services.size() == 1
                        || (each.getEnvironment().equals(request.getEnvironment())
                                && each.getNamespace().equals(request.getNamespace())))
                .findFirst()
                .orElseThrow(() -> CallFailure.invalid(
                        services.size() + " services are named " + name + ": "
                                + Escape.line(services.stream()
                                        .map(each -> "environment '" + each.getEnvironment() + "', namespace '"
                                                + each.getNamespace() + "'")
                                        .sorted()
                                        .limit(10)
                                        .collect(Collectors.joining("; "))),
                        "give the environment or namespace of one"));
    }

    private CompletableFuture<RetireServiceReply> askAll(RetireServiceRequest request) {
        Set<RetireServiceReply.Service> services = ConcurrentHashMap.newKeySet();
        services.addAll(forget(request).getServicesList());
        return peers.gather(
                        membership.directory().others(),
                        request,
                        (from, reply) -> services.addAll(reply.getServicesList()))
                .thenApply(unreached -> RetireServiceReply.newBuilder()
                        .addAllServices(services)
                        .addAllUnreached(unreached)
                        .build());
    }

    /** A dry run lists this node's matches. Otherwise the request names one service exactly. */
    private RetireServiceReply forget(RetireServiceRequest request) {
        ServiceId named = new ServiceId(request.getService(), request.getEnvironment(), request.getNamespace());
        Stream<ServiceId> matches = Stream.of(named);
        if (request.getDryRun()) {
            matches = Stream.concat(
                            counter.known().stream(),
                            monitor.symptoms().stream().map(Symptom::service))
                    .filter(id -> id.name().equals(named.name())
                            && (named.environment().isEmpty()
                                    || named.environment().equals(id.environment()))
                            && (named.namespace().isEmpty() || named.namespace().equals(id.namespace())));
        } else {
            counter.retire(named);
            monitor.retire(named);
        }
        RetireServiceReply.Builder reply = RetireServiceReply.newBuilder();
        matches.forEach(id -> reply.addServicesBuilder()
                .setName(id.name())
                .setEnvironment(id.environment())
                .setNamespace(id.namespace()));
        return reply.build();
    }
}
