package io.gossamer.alerting;

import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.alerting.match.LabelMatcher;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.control.ControlView;
import io.gossamer.control.service.Decisions;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.membership.MemberMapper;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Replies;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.detect.Lapses;
import io.gossamer.model.MembershipView;
import io.gossamer.proto.AcknowledgeAlert;
import io.gossamer.proto.AcknowledgeRequest;
import io.gossamer.proto.AddNoteRequest;
import io.gossamer.proto.AddSilenceReply;
import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.AlertsReply;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.CloseAlertRequest;
import io.gossamer.proto.ExpireSilenceRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RuleStatus;
import io.gossamer.proto.RulesReply;
import io.gossamer.proto.SilenceRecord;
import io.gossamer.proto.SilencesReply;
import io.gossamer.proto.SilencesRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** RPCs about alerts, silences and rules. */
public final class AlertService {
    /** A copy of the alert book older than this is worth a question; the leader's stream beats every few seconds. */
    static final double ALERTS_AGE_SECONDS_MAX = 15;

    private static final int MATCHES_LISTED_MAX = 20;

    private final NodeContext context;
    private final MemberDirectory members;
    private final Fanout fanout;
    private final ReplicationModule replication;
    private final AlertLoop loop;
    private final AlertCommands commands;
    private final Notes notes;
    private volatile Supplier<List<String>> groupRuleNames = List::of;
    private volatile Supplier<CompletableFuture<List<RuleStatus>>> groupRules =
            () -> CompletableFuture.completedFuture(List.of());

    AlertService(
            NodeContext context,
            MemberDirectory members,
            Fanout fanout,
            ReplicationModule replication,
            AlertLoop loop) {
        this.context = context;
        this.members = members;
        this.fanout = fanout;
        this.replication = replication;
        this.loop = loop;
        this.commands = new AlertCommands(replication.decisions());
        this.notes = new Notes(replication.decisions(), replication.control());
    }

    void register(RpcRegistry rpcs) {
        rpcs.async(MeshGrpc.getAlertsMethod(), Permission.READ, (request, caller) -> alerts(request));
        rpcs.unary(MeshGrpc.getSilencesMethod(), Permission.READ, (request, caller) -> silences(request));
        rpcs.async(
                MeshGrpc.getRulesMethod(),
                Permission.READ,
                (request, caller) -> groupRules
                        .get()
                        .thenApply(more -> rules().toBuilder().addAllRules(more).build()));
        rpcs.async(MeshGrpc.getAcknowledgeMethod(), Permission.OPERATE, (request, caller) -> acknowledge(request));
        rpcs.async(MeshGrpc.getCloseAlertMethod(), Permission.OPERATE, (request, caller) -> close(request));
        rpcs.async(MeshGrpc.getAddNoteMethod(), Permission.OPERATE, (request, caller) -> notes.add(request));
        rpcs.async(MeshGrpc.getAddSilenceMethod(), Permission.OPERATE, (request, caller) -> addSilence(request));
        rpcs.async(
                MeshGrpc.getMaintenanceMethod(),
                Permission.OPERATE,
                (request, caller) -> maintenance().set(request));
        rpcs.async(MeshGrpc.getExpireSilenceMethod(), Permission.OPERATE, (request, caller) -> expireSilence(request));
    }

    public CompletableFuture<AlertsReply> alerts(AlertsRequest request) {
        return refreshed(localAlerts(request), request, fanout, replication::votersToAsk);
    }

    /** Replaces a stale list by a voter's, if that is newer. */
    static CompletableFuture<AlertsReply> refreshed(
            AlertsReply local, AlertsRequest request, Fanout fanout, Supplier<List<NodeRef>> voters) {
        // A node that has just started has not heard of the open alerts yet.
        boolean old = !local.hasAgeSeconds() || local.getAgeSeconds() > ALERTS_AGE_SECONDS_MAX;
        if (request.getLocalOnly() || !old) {
            return CompletableFuture.completedFuture(local);
        }
        AlertsRequest there = request.toBuilder().setLocalOnly(true).build();
        return fanout.anyOf(voters.get(), Fanout.call(MeshGrpc.getAlertsMethod(), there))
                .thenApply(asked -> fresher(local, asked));
    }

    private static AlertsReply fresher(AlertsReply local, Fanout.Asked<AlertsReply> asked) {
        AlertsReply.Builder reply = local.toBuilder();
        if (asked.answer().isPresent()) {
            AlertsReply theirs = asked.answer().get();
            if (theirs.hasAgeSeconds() && (!local.hasAgeSeconds() || theirs.getAgeSeconds() < local.getAgeSeconds())) {
                reply = theirs.toBuilder()
                        .setSource("asked " + asked.by().orElseThrow().getName() + " (" + theirs.getSource() + ")");
            }
        }
        return reply.addAllUnreached(asked.unreached()).build();
    }

    public AlertsReply localAlerts(AlertsRequest request) {
        MembershipView view = members.view();
        AlertsReply reply = AlertViews.alerts(
                replication.control().view(),
                loop.parts().fallback().alerts(),
                request,
                node -> MemberMapper.ref(view, node).getName());
        AlertsReply.Builder sourced = reply.toBuilder()
                .setSource(MemberMapper.ref(view, members.self()).getName());
        if (!request.getBrief()) {
            notes.addTo(sourced);
        }
        replication
                .consensus()
                .view()
                .leaderContactNanos()
                .ifPresent(contact ->
                        sourced.setAgeSeconds(Math.max(0, context.clock().monotonicNanos() - contact) / 1e9));
        return sourced.build();
    }

    public AlertCounts counts() {
        int firing = 0;
        int pending = 0;
        int silenced = 0;
        int recovering = 0;
        AlertsRequest open = AlertsRequest.newBuilder().setBrief(true).build();
        for (Alert alert : localAlerts(open).getAlertsList()) {
            boolean isFiring = alert.getState() == AlertState.FIRING;
            if (alert.getInhibited()) {
                continue;
            }
            if (alert.getSilenced()) {
                silenced += isFiring ? 1 : 0;
            } else {
                firing += isFiring ? 1 : 0;
                recovering += alert.getRecovering() ? 1 : 0;
                pending += alert.getState() == AlertState.PENDING ? 1 : 0;
            }
        }
        return new AlertCounts(firing, pending, silenced, recovering);
    }

    MaintenanceService maintenance() {
        return new MaintenanceService(members, replication, commands);
    }

    public SilencesReply silences(SilencesRequest request) {
        return AlertViews.silences(replication.control().view(), request, replication.stateNanosNow());
    }

    /** Adds the rules of rule groups to what silences may name, and to what the API lists. */
    public void addRules(Supplier<List<String>> names, Supplier<CompletableFuture<List<RuleStatus>>> rows) {
        groupRuleNames = names;
        groupRules = rows;
    }

    public RulesReply rules() {
        return AlertViews.rules(replication.control().view(), loop.parts().rules());
    }

    public CompletableFuture<ChangeReply> acknowledge(AcknowledgeRequest request) {
        requireReplicated(request.getAlertId(), "acknowledged");
        ControlView view = replication.control().view();
        AlertRecord alert = view.open().get(request.getAlertId());
        if (alert == null || !wouldOverwrite(request, alert)) {
            AcknowledgeAlert seen = alert == null ? AcknowledgeAlert.getDefaultInstance() : alert.getAcknowledged();
            return commands.acknowledge(request, seen)
                    .thenCompose(applied -> applied
                            ? CompletableFuture.completedFuture(Replies.changed("acknowledged"))
                            : acknowledge(request));
        }
        String first = alert.getAcknowledged().getBy();
        String already = "already acknowledged" + (first.isEmpty() ? "" : " by " + first);
        if (request.getComment().isBlank()) {
            return CompletableFuture.completedFuture(Replies.changed(already));
        }
        // The alerts of an incident are acknowledged one after another, with the same comment.
        return notes.add(AddNoteRequest.newBuilder()
                        .setAlertId(Lapses.lead(view, alert).getId())
                        .setBy(request.getBy())
                        .setText(request.getComment())
                        .setRequestId("acknowledgement")
                        .build())
                .thenApply(added -> Replies.changed(already + "; your comment was added as a note"));
    }

    private static boolean wouldOverwrite(AcknowledgeRequest request, AlertRecord alert) {
        AcknowledgeAlert first = alert.getAcknowledged();
        boolean sameComment = first.getComment().isEmpty() || first.getComment().equals(request.getComment());
        return alert.hasAcknowledged() && !(first.getBy().equals(request.getBy()) && sameComment);
    }

    private CompletableFuture<ChangeReply> close(CloseAlertRequest request) {
        requireReplicated(request.getAlertId(), "closed");
        return commands.close(replication.control().view(), request);
    }

    private void requireReplicated(String id, String action) {
        if (loop.parts().fallback().alerts().stream()
                .anyMatch(alert -> alert.getId().equals(id))) {
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    "this alert was raised without a quorum and cannot be " + action,
                    "it resolves automatically");
        }
        if (replication.control().view().alert(id).isEmpty()) {
            throw new CallFailure(
                    CallFailure.Kind.NOT_FOUND,
                    "no alert has the id '" + id + "'",
                    "`gossamer alerts ls --all` lists them");
        }
    }

    public CompletableFuture<AddSilenceReply> addSilence(AddSilenceRequest request) {
        Decisions.checkSeconds(request.getForSeconds(), false);
        Decisions.checkSeconds(request.getDelaySeconds(), true);
        List<Matchers> sets = SilenceMatchers.sets(request);
        Matchers all =
                new Matchers(sets.stream().flatMap(set -> set.all().stream()).toList());
        List<String> warnings =
                SilenceMatchers.check(all, rules(), groupRuleNames.get(), replication.members(), customLabels());

        AddSilenceReply.Builder reply = describe(sets).addAllWarnings(warnings);
        return commands.addSilence(request)
                .thenApply(added -> reply.setSilence(added.getSilence()).build());
    }

    private Set<String> customLabels() {
        Set<String> labels = new HashSet<>();
        Stream.concat(open().stream(), replication.control().view().resolved().stream())
                .forEach(alert -> labels.addAll(alert.getLabelsMap().keySet()));
        context.config()
                .section(NotificationConfig.SECTION)
                .thresholds()
                .forEach(rule -> labels.addAll(rule.labels().keySet()));
        replication
                .control()
                .view()
                .targets()
                .values()
                .forEach(target -> labels.addAll(target.getLabelsMap().keySet()));
        return labels;
    }

    private AddSilenceReply.Builder describe(List<Matchers> sets) {
        Matchers matchers = sets.getFirst();
        List<AlertRecord> matching = AlertViews.matching(open(), sets);
        AddSilenceReply.Builder reply = AddSilenceReply.newBuilder().setAlerts(matching.size());
        matching.stream()
                .limit(MATCHES_LISTED_MAX)
                .forEach(alert -> reply.addMatches(alert.getId() + " " + alert.getRule() + " " + alert.getSubject()));
        SilenceMatchers.describeNodes(matchers, replication.members(), reply);
        for (LabelMatcher matcher : matchers.all()) {
            if (matcher.name().equals("target")
                    && !matcher.isNegative()
                    && replication.control().view().targets().keySet().stream().noneMatch(matcher::matches)) {
                reply.addWarnings(matcher + " matches no known target");
            }
        }
        return reply;
    }

    /** Pending and firing alerts, including those decided without a quorum. */
    List<AlertRecord> open() {
        return Stream.concat(
                        replication.control().view().open().values().stream(),
                        loop.parts().fallback().alerts().stream())
                .filter(alert -> alert.getPhase() != AlertPhase.PHASE_RESOLVED)
                .toList();
    }

    /** Throws {@link CallFailure} if there is no such silence. */
    SilenceRecord silence(String id) {
        return Optional.ofNullable(replication.control().view().silences().get(id))
                .orElseThrow(() -> new CallFailure(
                        CallFailure.Kind.NOT_FOUND,
                        "no silence has the id '" + id + "'",
                        "`gossamer alerts silences` lists them"));
    }

    public CompletableFuture<ChangeReply> expireSilence(ExpireSilenceRequest request) {
        silence(request.getId());
        return commands.expireSilence(request);
    }
}
