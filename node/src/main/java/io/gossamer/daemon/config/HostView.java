package io.gossamer.daemon.config;

import io.gossamer.alerting.config.ReceiverSchema;
import io.gossamer.config.ConfigException;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.SharedConfig;
import io.gossamer.config.SharedFilesConfig;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Mapping;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.RawValue.Sequence;
import io.gossamer.config.value.ValueType.WrongValueException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The mesh-wide configuration as one host can use it.
 *
 * @param config the host's own, with the usable sections in place
 * @param problems why a section is not in force here
 */
record HostView(GossamerConfig config, List<String> sections, List<String> problems) {

    static final String RECEIVERS = "alerting.receivers";
    static final String OIDC = "api.oidc";
    static final String OIDC_SECTION = "oidc";

    /** For a new version: any fault refuses it. */
    static GossamerConfig validate(SharedConfig shared, GossamerConfig local)
            throws ConfigException, WrongValueException {
        if (!(shared.get(RECEIVERS).orElse(null) instanceof Sequence receivers)) {
            return shared.over(local);
        }
        List<RawValue> items = new ArrayList<>();
        for (RawValue receiver : receivers.items()) {
            items.add(receiver instanceof Mapping mapping ? withFiles(mapping, local) : receiver);
        }
        return shared.put(RECEIVERS, new Sequence(items, receivers.place())).over(local);
    }

    /** For the version in force: a receiver or section that does not work on this host does not take the others with it. */
    static HostView of(SharedConfig shared, GossamerConfig local) {
        SharedConfig wanted = withUsableReceivers(shared, local);
        List<String> problems = new ArrayList<>();
        try {
            wanted = withOidcFiles(wanted, local);
        } catch (WrongValueException wrong) {
            wanted = wanted.without(List.of(OIDC_SECTION));
            problems.add(notInForce(OIDC_SECTION, wrong.part() + ": " + wrong.getMessage()));
        }
        try {
            return new HostView(wanted.over(local), wanted.sections(), problems);
        } catch (ConfigException whole) {
            return bySection(wanted, local, problems);
        }
    }

    /** With the files of single sign-on looked up in this host's {@code config.files_dir}. */
    static SharedConfig withOidcFiles(SharedConfig shared, GossamerConfig local) throws WrongValueException {
        return shared.get(OIDC).orElse(null) instanceof Mapping oidc
                ? shared.put(OIDC, withFiles(oidc, local))
                : shared;
    }

    private static String notInForce(String section, String cause) {
        return "The mesh-wide section '" + section + "' is not in force on this node, which uses its own file instead: "
                + cause;
    }

    /** With a stand-in for each receiver that this host cannot set up. */
    static SharedConfig withUsableReceivers(SharedConfig shared, GossamerConfig local) {
        if (!(shared.get(RECEIVERS).orElse(null) instanceof Sequence receivers)) {
            return shared;
        }
        List<RawValue> items =
                receivers.items().stream().map(item -> usable(item, local)).toList();
        return shared.put(RECEIVERS, new Sequence(items, receivers.place()));
    }

    private static HostView bySection(SharedConfig wanted, GossamerConfig local, List<String> problems) {
        SharedConfig accepted = SharedConfig.EMPTY;
        GossamerConfig config = local;
        for (String section : wanted.sections()) {
            try {
                config = accepted.with(wanted.only(section)).over(local);
                accepted = accepted.with(wanted.only(section));
            } catch (ConfigException wrong) {
                problems.add(notInForce(section, wrong.problems().get(0)));
            }
        }
        return new HostView(config, accepted.sections(), problems);
    }

    private static RawValue usable(RawValue receiver, GossamerConfig local) {
        if (!(receiver instanceof Mapping mapping)) {
            return receiver;
        }
        try {
            Mapping resolved = withFiles(mapping, local);
            new ReceiverSchema().read(resolved);
            return resolved;
        } catch (WrongValueException wrong) {
            return ReceiverSchema.unavailable(
                    mapping,
                    "it cannot be set up on " + local.node().name() + ": " + wrong.part() + ": " + wrong.getMessage());
        }
    }

    private static Mapping withFiles(Mapping receiver, GossamerConfig local) throws WrongValueException {
        Map<String, RawValue> fields = new LinkedHashMap<>(receiver.fields());
        for (Map.Entry<String, RawValue> field : fields.entrySet()) {
            if (field.getKey().endsWith("_file")
                    && field.getValue() instanceof Scalar name
                    && !name.text().isBlank()) {
                try {
                    field.setValue(new Scalar(
                            local.section(SharedFilesConfig.SECTION)
                                    .resolve(name.text().trim())
                                    .toString(),
                            name.place()));
                } catch (IOException | InvalidPathException unusable) {
                    throw new WrongValueException(name.place(), field.getKey(), String.valueOf(unusable.getMessage()));
                }
            }
        }
        return new Mapping(fields, receiver.place());
    }
}
