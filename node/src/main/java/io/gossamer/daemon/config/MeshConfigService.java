package io.gossamer.daemon.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.config.InhibitRuleCheck;
import io.gossamer.alerting.config.ReceiverSchema;
import io.gossamer.config.ConfigException;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.RuleFiles;
import io.gossamer.config.SharedConfig;
import io.gossamer.config.SharedSections;
import io.gossamer.config.value.Nearest;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.ControlView;
import io.gossamer.control.MeshConfigTable;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.history.reports.StatusPageConfig;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.notify.receiver.ReceiverType;
import io.gossamer.proto.ApplyConfigReply;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.Command;
import io.gossamer.proto.ConfigHistoryReply;
import io.gossamer.proto.MeshConfigRecord;
import io.gossamer.proto.MeshConfigReply;
import io.gossamer.proto.MeshConfigRequest;
import io.gossamer.proto.MeshConfigState;
import io.gossamer.proto.MeshConfigurationGrpc;
import io.gossamer.proto.ReceiverTypeInfo;
import io.gossamer.proto.RollbackConfigRequest;
import io.gossamer.text.Escape;
import io.gossamer.text.TextFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The RPCs that show and change the mesh-wide configuration. */
final class MeshConfigService {

    private static final int CONTEXT_LINES = 3;
    private static final String RECEIVERS_SECTION = "receivers";
    private static final String ROUTE = "alerting.route";

    private final NodeContext context;
    private final ReplicationModule replication;
    private final MeshConfigReplica replica;
    private final KeptSections kept;
    private final Supplier<GossamerConfig> local;
    private final Runnable catchUp;

    /** {@code catchUp} puts the newest version in force on this node. */
    MeshConfigService(
            NodeContext context,
            ReplicationModule replication,
            MeshConfigReplica replica,
            KeptSections kept,
            Supplier<GossamerConfig> local,
            Runnable catchUp) {
        this.context = context;
        this.replication = replication;
        this.replica = replica;
        this.kept = kept;
        this.local = local;
        this.catchUp = catchUp;
    }

    void register(RpcRegistry rpcs) {
        rpcs.unary(MeshConfigurationGrpc.getMeshConfigMethod(), Permission.READ, (request, caller) -> show(request));
        rpcs.unary(MeshConfigurationGrpc.getConfigHistoryMethod(), Permission.READ, (request, caller) -> history());
        rpcs.async(
                MeshConfigurationGrpc.getApplyConfigMethod(),
                Permission.ADMIN,
                (request, caller) -> onFilesThread(() -> apply(request, caller)));
        rpcs.async(
                MeshConfigurationGrpc.getRollbackConfigMethod(),
                Permission.ADMIN,
                (request, caller) -> onFilesThread(() -> rollBack(request, caller)));
    }

    /** Validation reads the files that the document names. */
    private <T> CompletableFuture<T> onFilesThread(Supplier<CompletableFuture<T>> work) {
        return CompletableFuture.supplyAsync(work, context.scheduler().files()).thenCompose(reply -> reply);
    }

    private MeshConfigRecord current() {
        MeshConfigRecord applied = kept.current(replication.control().meshConfig());
        return KeptSections.supersedes(applied, replica.current()) ? applied : replica.current();
    }

    private MeshConfigReply show(MeshConfigRequest request) {
        MeshConfigRecord record = request.getVersion() == 0 ? current() : version(request.getVersion());
        SharedConfig config = read(record);
        SharedConfig shown = Credentials.masked(
                request.getWithLocal() ? SharedConfig.of(local.get()).with(config) : config);
        MeshConfigReply.Builder reply = MeshConfigReply.newBuilder()
                .setVersion(record.getVersion())
                .addAllSections(config.sections())
                .setYaml(shown.yaml())
                .setJson(shown.json())
                .addAllWarnings(exposure(config).stream().toList());
        for (ReceiverType type : ReceiverSchema.TYPES) {
            ReceiverTypeInfo.Builder info = reply.addReceiverTypesBuilder().setName(type.name());
            Stream.concat(type.fields().stream(), ReceiverSettings.COMMON.stream())
                    .forEach(field -> info.addFieldsBuilder()
                            .setName(field.path())
                            .setDescription(field.type().describe())
                            .setDefaultValue(field.defaultText())
                            .setSecret(field.secret())
                            .setCollection(field.type().isCollection()));
        }
        return reply.build();
    }

    private ConfigHistoryReply history() {
        ConfigHistoryReply.Builder reply = ConfigHistoryReply.newBuilder();
        for (MeshConfigRecord record : replication.control().meshConfig().getVersionsList()) {
            reply.addVersionsBuilder(0)
                    .setVersion(record.getVersion())
                    .setAppliedAt(Timestamps.fromMillis(record.getUnixMillis()))
                    .setBy(record.getBy())
                    .setComment(record.getComment())
                    .addAllChanged(record.getChangedList());
        }
        return reply.build();
    }

    private CompletableFuture<ApplyConfigReply> apply(ApplyConfigRequest request, Caller caller) {
        MeshConfigRecord base = current();
        if (request.hasExpectedVersion() && request.getExpectedVersion() != base.getVersion()) {
            throw changedMeanwhile();
        }
        for (String section : request.getUnsetList()) {
            if (!SharedSections.names().contains(section)) {
                throw CallFailure.invalid(
                        "there is no section '" + section + "'" + Nearest.hint(section, SharedSections.names()),
                        "the sections are " + String.join(", ", SharedSections.names()));
            }
        }
        if (request.getDocument().length() > TextFiles.BYTES_MAX) {
            throw CallFailure.invalid("the document is larger than 1MiB", "");
        }
        List<String> warnings = new ArrayList<>();
        SharedConfig before = read(base);
        SharedConfig after = checked(() -> {
            String source =
                    request.getSource().isBlank() ? "document" : Escape.truncate(Escape.line(request.getSource()), 200);
            SharedConfig given = SharedConfig.parse(request.getDocument(), source, request.getVariablesMap(), warnings);
            if (given.sections().isEmpty() && request.getUnsetCount() == 0) {
                throw CallFailure.invalid(
                        source + " has nothing that can be applied mesh-wide",
                        "expected keys such as alerting.receivers; see docs/configuration.md");
            }
            SharedConfig inForce = SharedConfig.of(local.get()).with(before);
            checkOmissions(given, inForce.without(request.getUnsetList()), source, warnings);
            List<MeshConfigRecord> missed = request.getForce()
                    ? List.of()
                    : StaleEdits.missedVersions(
                            request.getDocument(),
                            base,
                            replication.control().meshConfig().getVersionsList());
            SharedConfig unmasked;
            try {
                unmasked = Credentials.unmasked(given, inForce);
            } catch (WrongValueException wrong) {
                StaleEdits.check(missed, given, before, source); // the better explanation of a mask without a value
                throw wrong;
            }
            StaleEdits.check(missed, unmasked, before, source);
            return before.without(request.getUnsetList())
                    .with(RuleFiles.merged(
                            request.getDocument(), unmasked, inForce.without(request.getUnsetList()), warnings));
        });
        return change(
                base,
                after,
                author(request.getBy(), caller).setComment(request.getComment()),
                request.getDryRun(),
                !after.only(RECEIVERS_SECTION)
                        .yaml()
                        .equals(before.only(RECEIVERS_SECTION).yaml()),
                warnings);
    }

    /** A section is replaced whole, so a document that leaves out one of its keys removes that key. */
    private static void checkOmissions(SharedConfig given, SharedConfig inForce, String source, List<String> warnings) {
        if (!given.sections().contains(RECEIVERS_SECTION)) {
            return;
        }
        if (given.get(HostView.RECEIVERS).isEmpty() && hasReceivers(inForce)) {
            throw CallFailure.invalid(
                    source
                            + " would remove every receiver, because receivers, route and time_intervals are replaced together",
                    "edit the output of `gossamer config show --with-local`, or write `receivers: []` to remove them");
        }
        if (hasReceivers(inForce) && !hasReceivers(given)) {
            warnings.add(source + " removes every receiver, so alerts will reach nobody");
        }
        if (given.get(ROUTE).isEmpty()
                && inForce.get(ROUTE).orElse(null) instanceof RawValue.Mapping route
                && !route.fields().isEmpty()) {
            warnings.add(source + " has no " + ROUTE
                    + ", so the current route is removed and every receiver gets every alert");
        }
    }

    private static boolean hasReceivers(SharedConfig config) {
        return config.get(HostView.RECEIVERS).orElse(null) instanceof RawValue.Sequence receivers
                && !receivers.items().isEmpty();
    }

    private CompletableFuture<ApplyConfigReply> rollBack(RollbackConfigRequest request, Caller caller) {
        MeshConfigRecord base = current();
        if (base.getVersion() == 0) {
            throw new CallFailure(CallFailure.Kind.CONFLICT, "no mesh-wide configuration was ever applied", "");
        }
        long wanted = request.getVersion() == 0 ? base.getVersion() - 1 : request.getVersion();
        List<String> warnings = new ArrayList<>();
        SharedConfig after = wanted == 0 ? SharedConfig.EMPTY : withCurrentCredentials(wanted, read(base), warnings);
        return change(
                base,
                after,
                author(request.getBy(), caller).setComment("rollback to version " + wanted),
                request.getDryRun(),
                false,
                warnings);
    }

    /** A replaced credential never returns, even if {@link HistoryRedactor} has not removed it yet. */
    private SharedConfig withCurrentCredentials(long version, SharedConfig current, List<String> warnings) {
        SharedConfig earlier = Credentials.withoutReplaced(read(version(version)), current);
        try {
            SharedConfig restored = Credentials.unmasked(earlier, current);
            if (!restored.yaml().equals(earlier.yaml())) {
                warnings.add("Replaced credentials are not kept, so the current ones stay in use");
            }
            return restored;
        } catch (WrongValueException gone) {
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    Escape.line(
                            "version " + version + " needs " + gone.part() + ", which was erased when it was replaced"),
                    "add it to the output of `gossamer config show " + version + "`, and apply that with --force",
                    gone);
        }
    }

    private MeshConfigRecord.Builder author(String by, Caller caller) {
        return MeshConfigRecord.newBuilder()
                .setUnixMillis(context.clock().wallMillis())
                .setBy(ControlLimits.shortened(caller.principal()
                        .filter(name -> by.isEmpty() || !caller.isLocal())
                        .orElse(by)));
    }

    /** Only {@code newReceivers} must work on this host: earlier ones were checked by a host that has their files. */
    private CompletableFuture<ApplyConfigReply> change(
            MeshConfigRecord base,
            SharedConfig after,
            MeshConfigRecord.Builder record,
            boolean dryRun,
            boolean newReceivers,
            List<String> warnings) {
        SharedConfig before = read(base);
        String document = RuleFiles.pack(after);
        if (document.getBytes(UTF_8).length > MeshConfigTable.DOCUMENT_BYTES_MAX) {
            throw CallFailure.invalid(
                    "the mesh-wide configuration would exceed " + (MeshConfigTable.DOCUMENT_BYTES_MAX >> 10) + " KiB",
                    "");
        }
        if (after.yaml().getBytes(UTF_8).length > TextFiles.BYTES_MAX) {
            throw CallFailure.invalid("the mesh-wide configuration would exceed 1 MiB with its rule groups", "");
        }
        if (record.getComment().length() > ControlLimits.SILENCE_COMMENT_MAX) {
            throw CallFailure.invalid(
                    "the comment is longer than " + ControlLimits.SILENCE_COMMENT_MAX + " characters", "");
        }
        GossamerConfig own = local.get();
        List<String> changed = SharedSections.names().stream()
                .filter(section ->
                        !before.only(section).yaml().equals(after.only(section).yaml()))
                .toList();
        SharedConfig here = checked(() -> changed.contains(HostView.OIDC_SECTION)
                ? HostView.withOidcFiles(after, own)
                : after.without(List.of(HostView.OIDC_SECTION)));
        GossamerConfig merged = checked(() -> newReceivers
                ? HostView.validate(here, own)
                : HostView.withUsableReceivers(here, own).over(own));
        merged.warnings().stream()
                .filter(warning -> !own.warnings().contains(warning))
                .forEach(warnings::add);
        exposure(after).ifPresent(warnings::add);
        if (changed.contains("status_page")) {
            warnings.addAll(merged.section(StatusPageConfig.SECTION)
                    .missingTargets(replication.control().view().targets().keySet()));
        }
        if (changed.contains("inhibit_rules")) {
            warnings.addAll(InhibitRuleCheck.warnings(merged, replication.labelNames()));
        }
        SharedConfig.of(own).sections().stream()
                .filter(section ->
                        changed.contains(section) && !before.sections().contains(section))
                .forEach(section -> warnings.add("The section '" + section + "' in the file of "
                        + own.node().name() + ", and of any other host, is no longer used"));
        ApplyConfigReply.Builder reply = ApplyConfigReply.newBuilder()
                .setVersion(base.getVersion())
                .setChanged(!changed.isEmpty())
                .setDryRun(dryRun)
                .addAllDiff(diff(before, after))
                .addAllWarnings(warnings)
                .addAllSections(after.sections());
        if (dryRun || changed.isEmpty()) {
            return CompletableFuture.completedFuture(reply.build());
        }
        MeshConfigRecord next = record.setVersion(base.getVersion() + 1)
                .setDocument(document)
                .setFormat(KeptSections.FORMAT)
                .addAllChanged(changed)
                .build();
        return commit(next)
                .thenApplyAsync(
                        view -> {
                            if (!replication
                                    .control()
                                    .meshConfig()
                                    .getVersionsList()
                                    .contains(next)) {
                                throw changedMeanwhile();
                            }
                            catchUp.run();
                            context.events()
                                    .add(
                                            "config.applied",
                                            "version " + next.getVersion(),
                                            "Mesh-wide configuration version " + next.getVersion() + " changed "
                                                    + String.join(", ", changed));
                            return reply.setVersion(next.getVersion()).build();
                        },
                        context.scheduler().files());
    }

    private CompletableFuture<ControlView> commit(MeshConfigRecord next) {
        return replication
                .decisions()
                .decide(stamp -> Command.newBuilder()
                        .setVersion(ControlState.VERSION)
                        .setStamp(stamp)
                        .setMeshConfig(next)
                        .build());
    }

    private static List<String> diff(SharedConfig before, SharedConfig after) {
        List<String> old = Credentials.masked(before).yaml().lines().toList();
        List<String> next = Credentials.masked(after, before).yaml().lines().toList();
        return UnifiedDiffUtils.generateUnifiedDiff("", "", old, DiffUtils.diff(old, next), CONTEXT_LINES).stream()
                .skip(3)
                .map(line -> line.startsWith("@@") ? " ..." : line)
                .toList();
    }

    private Optional<String> exposure(SharedConfig config) {
        return Credentials.anyIn(config) && context.config().network().secret().isEmpty()
                ? Optional.of(
                        "Every member holds the credentials in this configuration, and this mesh has no TLS: anyone who can reach its ports can read them. Set network.secret on every host, or use *_file settings")
                : Optional.empty();
    }

    private MeshConfigRecord version(long version) {
        MeshConfigState history = replication.control().meshConfig();
        return history.getVersionsList().stream()
                .filter(record -> record.getVersion() == version)
                .findFirst()
                .map(record -> KeptSections.complete(record, history))
                .orElseThrow(() -> new CallFailure(
                        CallFailure.Kind.NOT_FOUND,
                        "version " + version + " is not in the history",
                        "`gossamer config history` lists the versions"));
    }

    private static CallFailure changedMeanwhile() {
        return new CallFailure(
                CallFailure.Kind.CONFLICT,
                "the mesh-wide configuration was changed meanwhile",
                "read it again and repeat the change");
    }

    private static SharedConfig read(MeshConfigRecord record) {
        return checked(() -> SharedConfig.stored(record.getDocument()));
    }

    private interface Reading<T> {
        T get() throws ConfigException, WrongValueException;
    }

    private static <T> T checked(Reading<T> reading) {
        try {
            return reading.get();
        } catch (ConfigException wrong) {
            throw new CallFailure(CallFailure.Kind.INVALID, String.join("\n", wrong.problems()), "", wrong);
        } catch (WrongValueException wrong) {
            throw new CallFailure(
                    CallFailure.Kind.INVALID,
                    Escape.line(wrong.place().where() + ": " + wrong.part() + ": " + wrong.getMessage()),
                    "",
                    wrong);
        }
    }
}
