package io.gossamer.core.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Translates the logger names of earlier releases, whose packages have moved, to today's names. */
public final class MovedLoggers {
    private static final String ROOT = "io.gossamer.";

    /** Released name and current name. An entry also covers the names below it, unless a longer entry does. */
    private static final String TABLE = """
            alert alerting.state
            alert.match alerting.match
            alert.match.AlertLabels notify.AlertLabels
            alert.mute alerting.mute
            alert.route alerting.route
            alert.route.Digest notify.Digest
            alert.rule alerting.rule
            alert.threshold alerting.threshold
            analysis alerting.analysis
            api core.rpc
            bandwidth network.bandwidth.active
            blackbox network.targets
            consensus control.raft
            environment core.environment
            events core.events
            gossip core.membership.transport
            host core.os
            host.changes.ChangeLog history.changes.ChangeLog
            host.logs logs.follow
            http core.http
            identity core.identity
            instrument network.bandwidth
            kubernetes workloads.kubernetes
            links network.links
            logging core.logging
            measure network.measure
            measure.loss.WilsonInterval aggregate.link.WilsonInterval
            membership core.membership
            metrics core.metrics
            module core.module
            monitoring daemon.exporters
            net core.outbound
            notify.Backoff alerting.dispatch.Backoff
            notify.DeliveryHealth alerting.dispatch.DeliveryHealth
            notify.Duty alerting.dispatch.Duty
            notify.Notifications alerting.dispatch.Notifications
            notify.NotifyDriver alerting.dispatch.Dispatcher
            notify.dispatch alerting.dispatch
            notify.dispatch.RateLimit notify.RateLimit
            passive network.bandwidth.passive
            paths network.paths
            probe network.probe
            probe.loop.DatagramChannels core.os.DatagramChannels
            probe.peers network.paths.checks
            probe.targets network.targets.probe
            relay network.links.relay
            replication control.service
            reports history.reports
            scheduler core.scheduler
            security control.security
            server daemon.ApiServers
            status daemon.status
            targets network.targets.spec
            tls core.tls
            tracing.TracingModule telemetry.TelemetryModule
            tracing.alerts services
            tracing.api.QueryRoutes telemetry.query.QueryRoutes
            tracing.clean telemetry.clean
            tracing.ingest telemetry.ingest
            tracing.keep telemetry.keep
            """;

    private static final NavigableMap<String, String> MOVED = new TreeMap<>();

    static {
        TABLE.lines().map(line -> line.split(" ")).forEach(names -> MOVED.put(ROOT + names[0], ROOT + names[1]));
    }

    private MovedLoggers() {}

    /** The name itself, then the current names of all loggers that it covered in a release. */
    public static Set<String> covered(String name) {
        Set<String> names = new LinkedHashSet<>();
        names.add(name);
        for (Map.Entry<String, String> move :
                MOVED.headMap(name, true).descendingMap().entrySet()) {
            if (isWithin(name, move.getKey())) {
                names.add(move.getValue() + name.substring(move.getKey().length()));
                break;
            }
        }
        MOVED.forEach((released, current) -> {
            if (isWithin(released, name) && names.stream().noneMatch(parent -> isWithin(current, parent))) {
                names.add(current);
            }
        });
        return names;
    }

    /** Copies the levels and appenders that a Logback file gave to released names. A setting under the current name wins. */
    static void adoptSettings(LoggerContext context) {
        // Longer names come later in the list and are more specific, so they go first.
        var loggers = context.getLoggerList();
        for (int i = loggers.size() - 1; i >= 0; i--) {
            Logger released = loggers.get(i);
            if (released.getLevel() != null || released.iteratorForAppenders().hasNext()) {
                covered(released.getName()).stream().skip(1).forEach(name -> copy(released, context.getLogger(name)));
            }
        }
    }

    private static void copy(Logger from, Logger to) {
        if (to.getLevel() == null) {
            to.setLevel(from.getLevel());
        }
        from.iteratorForAppenders().forEachRemaining(to::addAppender);
        to.setAdditive(to.isAdditive() && from.isAdditive());
    }

    private static boolean isWithin(String name, String parent) {
        return name.equals(parent) || name.startsWith(parent + ".");
    }
}
