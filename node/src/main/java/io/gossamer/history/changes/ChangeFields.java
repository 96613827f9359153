package io.gossamer.history.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.Change;
import io.gossamer.text.CredentialMasker;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** The limits of a change's fields, and their defaults. */
final class ChangeFields {
    static final List<String> KINDS =
            List.of("deploy", "restart", "scale", "flag", "config", "reboot", "package", "other");

    private static final int NAME_MAX = 200;
    private static final int TEXT_MAX = 500;
    private static final int LABELS_MAX = 16;
    /** A pipeline's clock may be a little ahead. */
    private static final Duration AHEAD_MAX = Duration.ofMinutes(5);

    private ChangeFields() {}

    /** Checks a change that a client sent, and fills in its defaults. Throws {@link CallFailure} for the first wrong field. */
    static Change fromClient(Change sent, long nowMillis) {
        String kind = sent.getKind().isEmpty() ? "deploy" : sent.getKind();
        if (!KINDS.contains(kind)) {
            throw CallFailure.invalid(
                    "unknown kind '" + Escape.truncate(kind, 40) + "'", "use one of " + String.join(", ", KINDS));
        }
        requireLength("id", sent.getId(), NAME_MAX);
        requireLength("service", sent.getService(), NAME_MAX);
        requireLength("environment", sent.getEnvironment(), NAME_MAX);
        requireLength("host", sent.getHost(), NAME_MAX);
        requireLength("program", sent.getProgram(), NAME_MAX);
        requireLength("from", sent.getFrom(), NAME_MAX);
        requireLength("to", sent.getTo(), NAME_MAX);
        requireLength("summary", sent.getSummary(), TEXT_MAX);
        if (sent.getLabelsCount() > LABELS_MAX) {
            throw CallFailure.invalid("a change has at most " + LABELS_MAX + " labels", "send fewer");
        }
        sent.getLabelsMap().forEach((name, value) -> {
            requireLength("a label's name", name, NAME_MAX);
            requireLength("the label " + name, value, TEXT_MAX);
        });
        if (sent.hasAt()
                && (!Timestamps.isValid(sent.getAt())
                        || sent.getAt().getSeconds() <= 0
                        || Timestamps.toMillis(sent.getAt()) > nowMillis + AHEAD_MAX.toMillis())) {
            throw CallFailure.invalid(
                    "the time of a change must be after 1970 and not in the future",
                    "leave it out to use the current time");
        }
        Change.Builder change = sent.toBuilder().setKind(kind).setSource("api");
        if (!sent.getId().isEmpty()) {
            // One job may deploy several services, or roll its own deploy back, under its one id.
            String subject = String.join(
                    "\n",
                    kind,
                    sent.getService(),
                    sent.getEnvironment(),
                    sent.getHost(),
                    sent.getProgram(),
                    sent.getTo());
            change.setId(sent.getId() + "/"
                    + UUID.nameUUIDFromBytes(subject.getBytes(UTF_8)).toString().substring(0, 8));
        }
        if (sent.getSummary().isBlank()) {
            if (!kind.equals("deploy")
                    || sent.getService().isEmpty()
                    || sent.getTo().isEmpty()) {
                throw CallFailure.invalid(
                        "the change has no summary", "give one, or a deploy's service and new version");
            }
            change.setSummary(sent.getService() + " " + sent.getTo() + " was deployed");
        }
        return bounded(change.build(), nowMillis);
    }

    private static void requireLength(String field, String value, int max) {
        if (value.length() > max) {
            throw CallFailure.invalid(field + " is longer than " + max + " characters", "shorten it");
        }
    }

    private static String masked(String value) {
        return CredentialMasker.maskValue("", value, CredentialMasker.MASK);
    }

    /** A copy within all limits and without credentials, with an id and a time. */
    static Change bounded(Change change, long nowMillis) {
        String id = change.getId().isEmpty() ? UUID.randomUUID().toString() : change.getId();
        if (id.length() > NAME_MAX || !CredentialMasker.mask(id).equals(id)) {
            id = UUID.nameUUIDFromBytes(id.getBytes(UTF_8)).toString();
        }
        Change.Builder copy = Change.newBuilder()
                .setId(id)
                .setAt(Timestamps.fromMillis(change.hasAt() ? Timestamps.toMillis(change.getAt()) : nowMillis))
                .setKind(Escape.truncate(change.getKind(), NAME_MAX))
                .setService(Escape.truncate(change.getService(), NAME_MAX))
                .setEnvironment(Escape.truncate(change.getEnvironment(), NAME_MAX))
                .setHost(Escape.truncate(change.getHost(), NAME_MAX))
                .setProgram(Escape.truncate(change.getProgram(), NAME_MAX))
                .setSummary(Escape.truncate(masked(change.getSummary()), TEXT_MAX))
                .setFrom(Escape.truncate(masked(change.getFrom()), NAME_MAX))
                .setTo(Escape.truncate(masked(change.getTo()), NAME_MAX))
                .setSource(Escape.truncate(change.getSource(), NAME_MAX));
        change.getLabelsMap().entrySet().stream()
                .limit(LABELS_MAX)
                .forEach(label -> copy.putLabels(
                        Escape.truncate(label.getKey(), NAME_MAX),
                        Escape.truncate(
                                CredentialMasker.isSecretName(label.getKey())
                                        ? CredentialMasker.MASK
                                        : masked(label.getValue()),
                                TEXT_MAX)));
        return copy.build();
    }
}
