package io.gossamer.cli.output;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import io.gossamer.text.Escape;
import io.gossamer.text.YamlOutput;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;

/** A message as YAML: the tree that {@link Json} prints, in block style. */
public final class Yaml {
    private Yaml() {}

    public static String print(Message message) {
        return Escape.jsonDocument(YamlOutput.write(node(tree(message)), 0));
    }

    private static Node node(Struct struct) {
        return YamlOutput.mapping(struct.getFieldsMap().entrySet().stream()
                .map(field -> new NodeTuple(key(field.getKey()), node(field.getValue())))
                .toList());
    }

    /** Text is always quoted, because YAML has many plain words that mean something else, such as no, 1e3 and 12:30. */
    private static Node node(Value value) {
        return switch (value.getKindCase()) {
            case STRUCT_VALUE -> node(value.getStructValue());
            case LIST_VALUE ->
                YamlOutput.sequence(value.getListValue().getValuesList().stream()
                        .map(Yaml::node)
                        .toList());
            case STRING_VALUE -> YamlOutput.quoted(value.getStringValue());
            case BOOL_VALUE -> YamlOutput.plain(Boolean.toString(value.getBoolValue()));
            case NUMBER_VALUE -> YamlOutput.plain(number(value.getNumberValue()));
            default -> YamlOutput.plain("null");
        };
    }

    private static Node key(String key) {
        return key.matches("(?!(?i:true|false|null|yes|no|on|off)$)[A-Za-z_][A-Za-z0-9_.-]*")
                ? YamlOutput.plain(key)
                : YamlOutput.quoted(key);
    }

    static Struct tree(Message message) {
        Struct.Builder tree = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(Json.print(message), tree);
        } catch (InvalidProtocolBufferException impossible) {
            throw new IllegalStateException("the printer's own output did not parse", impossible);
        }
        return tree.build();
    }

    static String number(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }
}
