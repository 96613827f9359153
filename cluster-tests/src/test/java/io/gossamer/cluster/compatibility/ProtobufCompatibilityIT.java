package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.gossamer.cluster.PreviousRelease;
import java.net.URLClassLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every released message, field, enum value and RPC keeps its name, number, type and place, so binary, JSON and CSV clients keep working. */
@Tag("extended")
class ProtobufCompatibilityIT {
    /** Between members or in their files, where the previous release does without them. */
    private static final Pattern REMOVED = Pattern.compile(
            "(?s).*(PeerTransport|PeerTlsStage|(CallCounts|LocalSecurityState) column|LocalSecurityState  name: \"mesh_id\").*");

    private static Set<String> current;

    @BeforeAll
    static void readCurrentDefinitions() throws Exception {
        current = definitions(Jars.current());
    }

    @ParameterizedTest
    @EnumSource
    void releasedDefinitionsAreUnchanged(PreviousRelease release) throws Exception {
        Set<String> released = definitions(Jars.released(release));
        assertThat(released).hasSizeGreaterThan(1_000);

        released.removeAll(current);
        released.removeIf(REMOVED.asMatchPredicate());

        assertThat(released).as("removed or changed since the release").isEmpty();
    }

    private static Set<String> definitions(Jars jars) throws Exception {
        Set<String> definitions = new TreeSet<>();
        try (URLClassLoader loader = jars.newLoader()) {
            Class<?> generatedFile = loader.loadClass("com.google.protobuf.GeneratedFile");
            for (String name : jars.classNames("protocol")) {
                Class<?> type = loader.loadClass(name);
                if (generatedFile.isAssignableFrom(type)) {
                    Object descriptor = type.getMethod("getDescriptor").invoke(null);
                    Object proto = descriptor.getClass().getMethod("toProto").invoke(descriptor);
                    byte[] bytes =
                            (byte[]) proto.getClass().getMethod("toByteArray").invoke(proto);
                    addFile(FileDescriptorProto.parseFrom(bytes), definitions);
                }
            }
        }
        return definitions;
    }

    private static void addFile(FileDescriptorProto file, Set<String> definitions) {
        String scope = file.getName() + " " + file.getPackage();
        file.getMessageTypeList().forEach(message -> addMessage(scope, message, definitions));
        file.getEnumTypeList().forEach(type -> addEnum(scope, type, definitions));
        file.getServiceList()
                .forEach(service -> service.getMethodList()
                        .forEach(rpc -> definitions.add(scope + "." + service.getName() + " "
                                + rpc.toBuilder().clearOptions())));
    }

    private static void addMessage(String parent, DescriptorProto message, Set<String> definitions) {
        String scope = parent + "." + message.getName();
        definitions.add(scope);
        for (FieldDescriptorProto field : message.getFieldList()) {
            // A oneof's index shifts when another is added, so its name is compared.
            String oneof = field.hasOneofIndex()
                    ? message.getOneofDecl(field.getOneofIndex()).getName()
                    : "";
            // CSV has a column for each field, in the order of their declaration.
            definitions.add(scope + " column " + message.getFieldList().indexOf(field) + " " + field.getName());
            definitions.add(scope + " " + oneof + " "
                    + field.toBuilder().clearOneofIndex().clearOptions());
        }
        message.getNestedTypeList().forEach(nested -> addMessage(scope, nested, definitions));
        message.getEnumTypeList().forEach(type -> addEnum(scope, type, definitions));
    }

    private static void addEnum(String parent, EnumDescriptorProto type, Set<String> definitions) {
        type.getValueList()
                .forEach(value -> definitions.add(
                        parent + "." + type.getName() + " " + value.getName() + "=" + value.getNumber()));
    }
}
