package io.gossamer.network.targets;

import com.google.protobuf.TextFormat;
import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetEvidence;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlView;
import io.gossamer.control.service.Decisions;
import io.gossamer.core.events.EventLog;
import io.gossamer.core.membership.MemberMapper;
import io.gossamer.core.membership.MemberNames;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Replies;
import io.gossamer.core.tls.Sha256;
import io.gossamer.detect.target.TargetJudgement;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.network.targets.spec.InvalidTargetException;
import io.gossamer.network.targets.spec.TargetDefinitions;
import io.gossamer.network.targets.spec.TargetRedaction;
import io.gossamer.network.targets.spec.TargetUrl;
import io.gossamer.network.targets.spec.VantageRule;
import io.gossamer.proto.AddTargetReply;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.ApplyTargetsReply;
import io.gossamer.proto.ApplyTargetsRequest;
import io.gossamer.proto.ChangeReply;
import io.gossamer.proto.Precondition;
import io.gossamer.proto.ProbeOptions;
import io.gossamer.proto.Redaction;
import io.gossamer.proto.RemoveTargetRequest;
import io.gossamer.proto.TargetChanges;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetStatus;
import io.gossamer.proto.TargetSummaryRecord;
import io.gossamer.proto.TargetVantage;
import io.gossamer.proto.TargetVerdict;
import io.gossamer.proto.TargetsReply;
import io.gossamer.proto.TargetsRequest;
import io.gossamer.text.Escape;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Targets outside the mesh as people see and change them. */
final class TargetCatalog {
    private final Supplier<MeshPicture> picture;
    private final Supplier<ControlView> control;
    private final Decisions decisions;
    private final Predicate<String> onStatusPage;

    /** @param picture safe to take on any thread */
    TargetCatalog(
            Supplier<MeshPicture> picture,
            Supplier<ControlView> control,
            Decisions decisions,
            Predicate<String> onStatusPage) {
        this.picture = picture;
        this.control = control;
        this.decisions = decisions;
        this.onStatusPage = onStatusPage;
    }

    TargetsReply targets(TargetsRequest request) {
        MeshPicture now = picture.get();
        List<TargetStatus> all = new ArrayList<>();
        for (TargetRecord target : now.control().targets().values()) {
            if (request.getName().isEmpty() || request.getName().equals(target.getName())) {
                all.add(status(now, target));
            }
        }
        return TargetPage.of(all, request);
    }

    private static TargetStatus status(MeshPicture picture, TargetRecord target) {
        TargetJudgement judgement = TargetJudgement.of(picture, target);
        TargetStatus.Builder status = described(target)
                .setVerdict(
                        judgement.heard() == 0
                                ? TargetVerdict.TARGET_UNKNOWN
                                : judgement.isDown()
                                        ? TargetVerdict.TARGET_DOWN
                                        : judgement.isPartly()
                                                ? TargetVerdict.TARGET_PARTLY
                                                : TargetVerdict.TARGET_ANSWERS)
                .setText(judgement.words(picture, target));
        SortedSet<NodeId> silent = new TreeSet<>(
                VantageRule.parse(target.getFrom()).choose(picture.membership().members(), target.getName()));
        SortedSet<NodeId> chosen = new TreeSet<>(silent);
        if (chosen.isEmpty()) {
            status.setText("not probed, because no running node matches " + target.getFrom());
        }
        for (TargetEvidence each : picture.targets().getOrDefault(target.getName(), List.of())) {
            boolean current =
                    each.summary().getTargetStateNanos() == target.getAt().getStateNanos();
            if (current && chosen.contains(each.reporter())) {
                silent.remove(each.reporter());
                status.addVantages(vantage(picture, each));
            }
        }
        silent.forEach(node -> status.addVantages(at(picture, node).setReach("unknown")));
        return status.build();
    }

    private static TargetVantage.Builder at(MeshPicture picture, NodeId node) {
        TargetVantage.Builder vantage =
                TargetVantage.newBuilder().setNode(MemberMapper.ref(picture.membership(), node));
        picture.membership()
                .member(node)
                .map(Member::profile)
                .ifPresent(profile -> vantage.setZone(profile.zone().path()));
        return vantage;
    }

    private static TargetVantage vantage(MeshPicture picture, TargetEvidence evidence) {
        TargetSummaryRecord summary = evidence.summary();
        TargetVantage.Builder vantage = at(picture, evidence.reporter())
                .setReach(
                        switch (summary.getReach()) {
                            case REACH_ANSWERS -> "answers";
                            case REACH_FAILS -> "fails";
                            default -> "unknown";
                        })
                .setSent(summary.getSent())
                .setLost(summary.getLost())
                .setError(summary.getLastError())
                .setNote(summary.getNote())
                .setSelfImpaired(summary.getSelfImpaired())
                .setCertificateSubject(summary.getCertificateSubject())
                .setAgeSeconds(evidence.ageNanos() / 1e9);
        if (summary.getReachSinceUnixMillis() > 0) {
            vantage.setSince(EventLog.timestamp(summary.getReachSinceUnixMillis()));
        }
        if (summary.hasRttNanosP50()) {
            vantage.setRttSecondsMin(summary.getRttNanosMin() / 1e9)
                    .setRttSecondsP50(summary.getRttNanosP50() / 1e9)
                    .setRttSecondsMax(summary.getRttNanosMax() / 1e9);
        }
        summary.getPhaseNanosMap().forEach((phase, nanos) -> vantage.putPhaseSeconds(phase, nanos / 1e9));
        if (summary.hasCertificateEndsUnixMillis()) {
            vantage.setCertificateEnds(EventLog.timestamp(summary.getCertificateEndsUnixMillis()));
        }
        if (summary.hasCertificateStartsUnixMillis()) {
            vantage.setCertificateStarts(EventLog.timestamp(summary.getCertificateStartsUnixMillis()));
        }
        return vantage.build();
    }

    private static TargetStatus.Builder described(TargetRecord target) {
        TargetStatus.Builder status = TargetStatus.newBuilder()
                .setName(target.getName())
                .setUrl(maskedUrl(target))
                .putAllOptions(TargetRedaction.options(target.getOptions()))
                .putAllLabels(target.getLabelsMap())
                .setFrom(target.getFrom())
                .setEverySeconds(target.getEveryNanos() / 1e9)
                .setTimeoutSeconds(target.getTimeoutNanos() / 1e9)
                .setExpectStatus(target.getExpectStatus())
                .setAnyCertificate(target.getAnyCertificate())
                .setCreatedBy(target.getBy());
        if (target.getRttNanosMax() > 0) {
            status.setRttSecondsMax(target.getRttNanosMax() / 1e9);
        }
        // Only masked values go into the version, so that it cannot confirm a guessed password.
        String shown = target.getAt().getStateNanos() + TextFormat.printer().printToString(status);
        return status.setVersion(HexFormat.of().formatHex(Sha256.of(shown), 0, 8))
                .setDefaultTimeout(TargetDefinitions.hasDefaultTimeout(target));
    }

    /** Returns what must still hold when the change is applied. */
    private static Precondition requireVersion(TargetRecord target, String expected) {
        if (expected.isEmpty()) {
            return Precondition.getDefaultInstance();
        }
        if (!expected.equals(described(target).getVersion())) {
            throw changedMeanwhile(target);
        }
        return Precondition.newBuilder().setTarget(target).build();
    }

    private static CallFailure changedMeanwhile(TargetRecord target) {
        return new CallFailure(
                CallFailure.Kind.CONFLICT,
                "target " + target.getName() + " was changed meanwhile",
                "read it again, and repeat your change");
    }

    CompletableFuture<AddTargetReply> add(AddTargetRequest request) {
        ControlView view = control.get();
        TargetRecord defined = define(request);
        TargetRecord target =
                request.getName().isEmpty() ? TargetDefinitions.withUniqueName(defined, view.targets()) : defined;
        if (view.targets().containsKey(target.getName())) {
            throw refused(view, target.getName());
        }
        TargetPlan plan = TargetPlan.of(view.targets(), List.of(target), false);
        TargetChanges creation =
                plan.batches().get(0).toBuilder().setCreateOnly(true).build();
        MeshPicture now = picture.get();
        return change(creation, plan.many(), Precondition.getDefaultInstance()).thenApply(after -> {
            if (!TargetPlan.isIn(after.targets(), target)) {
                throw refused(after, target.getName()); // a concurrent request came first
            }
            TargetStatus.Builder status = described(after.targets().getOrDefault(target.getName(), target))
                    .setVerdict(TargetVerdict.TARGET_UNKNOWN);
            VantageRule.parse(target.getFrom())
                    .choose(now.membership().members(), target.getName())
                    .forEach(node -> status.addVantages(at(now, node).setReach("unknown")));
            return AddTargetReply.newBuilder().setTarget(status).build();
        });
    }

    CompletableFuture<ApplyTargetsReply> edit(AddTargetRequest request) {
        return decisions.decide(Commands::tick).thenCompose(view -> {
            TargetRecord stored = known(request.getName());
            Precondition unchanged = requireVersion(stored, request.getExpectedVersion());
            TargetRecord edited = define(withCredentials(request, stored));
            return execute(TargetPlan.of(view.targets(), List.of(edited), false), view, unchanged);
        });
    }

    /** A client never sees a target's credentials, so it cannot send them back: the stored ones stay. */
    private static AddTargetRequest withCredentials(AddTargetRequest request, TargetRecord stored) {
        AddTargetRequest.Builder edited = request.toBuilder().setName(stored.getName());
        boolean sameUrl = request.getUrl().equals(maskedUrl(stored));
        if (sameUrl) {
            edited.setUrl(TargetDefinitions.fullUrl(stored));
        } else if (request.getUrl().contains("***")) {
            throw CallFailure.invalid("the new URL contains a masked value", "enter the whole URL");
        }
        if (!request.hasOptions() && stored.hasOptions()) {
            ProbeOptions options = stored.getOptions();
            boolean hasCredentials = options.getAllFields().keySet().stream()
                    .anyMatch(field -> field.getOptions().getExtension(Redaction.redacted));
            if (!sameUrl && hasCredentials) {
                throw CallFailure.invalid(
                        "this target's stored headers or credentials are not sent to a new URL",
                        "change it with `gossamer target apply`, or add a new target");
            }
            edited.setOptions(options);
        }
        return edited.build();
    }

    CompletableFuture<ApplyTargetsReply> apply(ApplyTargetsRequest request) {
        List<TargetRecord> wanted = new ArrayList<>();
        for (AddTargetRequest target : request.getTargetsList()) {
            try {
                wanted.add(define(target.toBuilder().setBy(request.getBy()).build()));
            } catch (InvalidTargetException wrong) {
                throw CallFailure.invalid(
                        "target " + (wanted.size() + 1) + ": " + wrong.getMessage(), "nothing was changed");
            }
        }
        if (request.getDryRun()) {
            TargetPlan plan = TargetPlan.of(control.get().targets(), wanted, request.getPrune());
            return CompletableFuture.completedFuture(
                    plan.summary().toBuilder().setDryRun(true).build());
        }
        // The tick brings this node up to date, so that a stale list cannot make a change look unnecessary.
        return decisions
                .decide(Commands::tick)
                .thenCompose(view -> execute(
                        TargetPlan.of(view.targets(), wanted, request.getPrune()),
                        view,
                        Precondition.getDefaultInstance()));
    }

    private CompletableFuture<ApplyTargetsReply> execute(TargetPlan plan, ControlView before, Precondition seen) {
        CompletableFuture<ControlView> state = CompletableFuture.completedFuture(before);
        for (TargetChanges batch : plan.batches()) {
            state = state.thenCompose(previous -> change(batch, plan.many(), seen));
        }
        return state.thenApply(after -> {
            if (!plan.put().stream().allMatch(target -> TargetPlan.isIn(after.targets(), target))) {
                throw seen.hasTarget()
                        ? changedMeanwhile(seen.getTarget())
                        : new CallFailure(
                                CallFailure.Kind.CONFLICT,
                                "the target list was changed concurrently",
                                "apply it again");
            }
            return plan.summary();
        });
    }

    private CompletableFuture<ControlView> change(TargetChanges changes, boolean many, Precondition seen) {
        return decisions.decideIf(
                seen,
                stamp -> Commands.changeTargets(stamp, changes).toBuilder()
                        .setManyTargets(many)
                        .build());
    }

    /** Spells {@code node=} names as the members do, since each node compares them exactly. Unknown ones may join later. */
    private TargetRecord define(AddTargetRequest request) {
        TargetRecord target = TargetDefinitions.toRecord(request);
        VantageRule from = VantageRule.parse(target.getFrom());
        if (from.kind() != VantageRule.Kind.NODE) {
            return target;
        }
        MembershipView members = picture.get().membership();
        String names = Stream.of(from.operand().split(","))
                .map(String::strip)
                .map(name -> MemberNames.spelling(members, name))
                .collect(Collectors.joining(","));
        return target.toBuilder().setFrom("node=" + names).build();
    }

    private static CallFailure refused(ControlView view, String name) {
        return view.targets().containsKey(name)
                ? new CallFailure(
                        CallFailure.Kind.CONFLICT,
                        "a target named '" + name + "' already exists",
                        "choose another name, or run: gossamer target rm " + Escape.shell(name))
                : new CallFailure(
                        CallFailure.Kind.BUSY, "the target list is full", "remove one with `gossamer target rm`");
    }

    /** Under which a target's windows lie in the history of each node that probes it. */
    NodeId historyId(String name) {
        TargetRecord target = known(name);
        return TargetScheduler.historyId(target.getName(), target.getAt().getStateNanos());
    }

    /** Finds a target by its name, or else by its URL or its name in another letter case if that is unique. */
    TargetRecord known(String name) {
        Map<String, TargetRecord> targets = control.get().targets();
        TargetRecord exact = targets.get(name);
        if (exact != null) {
            return exact;
        }
        // Masked URLs are compared, so that a lookup cannot confirm a guessed password.
        String typed = TargetRedaction.withoutNamedSecrets(Escape.truncate(name, TargetUrl.TEXT_MAX));
        String masked = TargetRedaction.url(typed);
        List<TargetRecord> similar = targets.values().stream()
                .filter(target -> target.getName().equalsIgnoreCase(name)
                        || maskedUrl(target).equals(typed)
                        || TargetRedaction.withoutNamedSecrets(TargetDefinitions.fullUrl(target))
                                .equals(typed))
                .toList();
        if (similar.size() != 1) {
            throw new CallFailure(
                    CallFailure.Kind.NOT_FOUND,
                    "no target is named '" + masked + "'",
                    "`gossamer target ls` lists them");
        }
        return similar.get(0);
    }

    private static String maskedUrl(TargetRecord target) {
        return TargetRedaction.url(TargetDefinitions.fullUrl(target));
    }

    CompletableFuture<ChangeReply> remove(RemoveTargetRequest request) {
        String given = request.getName();
        Map<String, TargetRecord> targets = control.get().targets();
        List<TargetRecord> sameUrl = targets.values().stream()
                .filter(each -> TargetDefinitions.fullUrl(each).equals(given))
                .toList();
        TargetRecord target = sameUrl.size() == 1 && !targets.containsKey(given) ? sameUrl.get(0) : known(given);
        String name = target.getName();
        if (!name.equalsIgnoreCase(given)
                && !maskedUrl(target).equals(given)
                && !TargetDefinitions.fullUrl(target).equals(given)) {
            throw new CallFailure(
                    CallFailure.Kind.NOT_FOUND,
                    "no target has exactly that URL",
                    "to remove the similar one, run: gossamer target rm " + Escape.shell(name));
        }
        Precondition unchanged = requireVersion(target, request.getExpectedVersion());
        return decisions
                .decideIf(unchanged, stamp -> Commands.removeTarget(stamp, name, request.getBy()))
                .thenApply(after -> {
                    if (unchanged.hasTarget() && after.targets().containsKey(name)) {
                        throw changedMeanwhile(target);
                    }
                    return Replies.changed("Removed target " + name
                            + (onStatusPage.test(name)
                                    ? "; the status page shows it as Unknown until you remove it from status_page.sites"
                                    : ""));
                });
    }
}
