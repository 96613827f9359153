package io.gossamer.core.module;

import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.metrics.MetricsRegistry;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.proto.StatusReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What the modules of one daemon offer to its clients. Filled on the starting thread. */
public final class Registry {
    private final RpcRegistry rpcs = new RpcRegistry();
    private final HttpRoutes http = new HttpRoutes();
    private final MetricsRegistry metrics = new MetricsRegistry();
    private final List<Supplier<List<String>>> problems = new CopyOnWriteArrayList<>();
    private final List<Consumer<StatusReply.Builder>> statusFields = new CopyOnWriteArrayList<>();
    private final Limits limits = new Limits();
    private final List<ExtraPort> ports = new ArrayList<>();

    /** The protocol of an {@link ExtraPort}. */
    public enum Protocol {
        GRPC,
        HTTP
    }

    /**
     * An additional listener that serves only the RPCs or routes with one permission.
     *
     * @param configKey named in the error if the port is taken
     */
    public record ExtraPort(Protocol protocol, Optional<String> bind, int port, Permission serves, String configKey) {}

    public RpcRegistry rpcs() {
        return rpcs;
    }

    public HttpRoutes http() {
        return http;
    }

    public MetricsRegistry metrics() {
        return metrics;
    }

    /** Adds a source of problems for {@code gossamer status}. Each is one sentence with a next step. The source must not block. */
    public void addProblems(Supplier<List<String>> source) {
        problems.add(source);
    }

    /** Where a module declares each limit at which it drops or skips data. */
    public Limits limits() {
        return limits;
    }

    /** The current problems of all modules. */
    public List<String> problems() {
        return problems.stream().flatMap(source -> source.get().stream()).toList();
    }

    /** Lets a module fill in its own fields of the status reply. It must not block. */
    public void addStatusFields(Consumer<StatusReply.Builder> fields) {
        statusFields.add(fields);
    }

    public void fillStatus(StatusReply.Builder status) {
        statusFields.forEach(fields -> fields.accept(status));
    }

    public void addPort(ExtraPort port) {
        ports.add(port);
    }

    public List<ExtraPort> ports() {
        return List.copyOf(ports);
    }
}
