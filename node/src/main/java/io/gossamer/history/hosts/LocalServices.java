package io.gossamer.history.hosts;

import io.gossamer.core.os.Cgroups;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells which services run in a control group, from the resource attributes of the spans that this node receives. Thread-safe. */
final class LocalServices {
    private static final int PROCESSES_MAX = 1024;
    private static final int SERVICES_MAX = 8;
    /** The short form of a container id. Anything shorter could match a path by chance. */
    private static final int ID_LENGTH_MIN = 12;

    private record Instance(String service, String container, String pod, String pid, String host) {}

    private final Cgroups cgroups;
    private final Predicate<String> isThisHost;
    /** Least recently seen first. The value is the memory group, which cannot be looked up once the process has been killed. */
    private final Map<Instance, Optional<String>> instances = new LinkedHashMap<>(16, 0.75f, true);

    /** The services whose spans name no process, by {@link #folded} name. */
    private final Map<String, String> withoutProcess = new HashMap<>();

    /** @param isThisHost whether a {@code host.name} means this host */
    LocalServices(Cgroups cgroups, Predicate<String> isThisHost) {
        this.cgroups = cgroups;
        this.isThisHost = isThisHost;
    }

    @SuppressWarnings("ReferenceEquality") // the spans of a batch share their origin object
    void observe(SpanBatch spans) {
        Origin last = null;
        for (SpanBatch.Group group : spans.groups()) {
            if (group.shape().origin() != last) {
                last = group.shape().origin();
                if (last.node().isEmpty()) {
                    observe(last);
                }
            }
        }
    }

    private synchronized void observe(Origin origin) {
        List<KeyValue> resource = origin.resource().getAttributesList();
        Instance sender = new Instance(
                origin.service(),
                Attributes.text(resource, "container.id"),
                Attributes.text(resource, "k8s.pod.uid"),
                Attributes.text(resource, "process.pid"),
                Attributes.text(resource, "host.name"));
        instances.computeIfAbsent(sender, instance -> groupOf(instance, "memory"));
        if (instances.size() > PROCESSES_MAX) {
            instances.remove(instances.keySet().iterator().next());
        }
        if (sender.pid().isEmpty() && withoutProcess.size() < PROCESSES_MAX && isLocal(sender)) {
            withoutProcess.putIfAbsent(folded(sender.service()), sender.service());
        }
    }

    /** Python's SDK names no process, and its modules cannot have the hyphens of a service's name. */
    synchronized String spelling(String program) {
        return withoutProcess.isEmpty() ? program : withoutProcess.getOrDefault(folded(program), program);
    }

    private static String folded(String name) {
        return name.replace('_', '-');
    }

    /** @param controller {@code cpu} or {@code memory} */
    List<String> in(String group, String controller) {
        List<Map.Entry<Instance, Optional<String>>> known = new ArrayList<>();
        synchronized (this) {
            instances.forEach((instance, memoryGroup) -> known.add(Map.entry(instance, memoryGroup)));
        }
        return known.stream()
                .filter(entry -> isNamedBy(entry.getKey(), group)
                        || (controller.equals("memory") ? entry.getValue() : groupOf(entry.getKey(), controller))
                                .filter(own -> Cgroups.isWithin(own, group))
                                .isPresent())
                .map(entry -> entry.getKey().service())
                .filter(service -> !service.isEmpty())
                .distinct()
                .sorted()
                .limit(SERVICES_MAX)
                .toList();
    }

    synchronized Optional<String> of(long pid, String container) {
        String wanted = Long.toString(pid);
        String found = "";
        for (Instance instance : instances.keySet()) {
            boolean same = container.isEmpty()
                    ? instance.pid().equals(wanted) && isLocal(instance)
                    : instance.container().length() >= ID_LENGTH_MIN && container.startsWith(instance.container());
            found = same ? instance.service() : found;
        }
        return found.isEmpty() || found.startsWith("unknown_service") ? Optional.empty() : Optional.of(found);
    }

    private boolean isLocal(Instance instance) {
        return instance.container().isEmpty()
                && instance.pod().isEmpty()
                && (instance.host().isEmpty() || isThisHost.test(instance.host()));
    }

    private static boolean isNamedBy(Instance instance, String group) {
        if (instance.container().length() >= ID_LENGTH_MIN && group.contains(instance.container())) {
            return true;
        }
        // The systemd driver writes a pod's uid with underscores. A known container is in its pod's group, but not in a
        // sidecar's.
        String scope = instance.container().isEmpty() ? group : group.substring(group.lastIndexOf('/'));
        return (instance.pod().length() >= ID_LENGTH_MIN
                        && scope.replace('_', '-').contains(instance.pod()))
                || group.endsWith("/" + instance.service() + ".service");
    }

    /** A pid from a container or another host would name an unrelated process here. */
    private Optional<String> groupOf(Instance instance, String controller) {
        return isLocal(instance) && instance.pid().matches("\\d{1,9}")
                ? cgroups.groupOf(Long.parseLong(instance.pid()), controller)
                : Optional.empty();
    }
}
