package io.gossamer.metrics.discovery;

import io.gossamer.inventory.targets.TargetGroup;
import io.gossamer.text.YamlInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Reads a list of target groups in JSON or YAML. Errors do not quote the text, which may hold a credential. */
final class TargetDocument {
    private TargetDocument() {}

    /** Scalars keep their spelling, so the label {@code 1.10} is not read as a number. */
    static List<TargetGroup> parse(String text, boolean json, Map<String, String> sourceLabels) throws IOException {
        Node document;
        try {
            document = YamlInput.document(json ? YamlInput.ofJson(text) : text, YamlInput.Dialect.PLAIN)
                    .orElse(null);
        } catch (YamlInput.MalformedException malformed) {
            throw new IOException(
                    "it is neither JSON nor YAML: line " + malformed.line() + ": " + malformed.getMessage(), malformed);
        }
        List<TargetGroup> groups = new ArrayList<>();
        for (Node entry : items(document)) {
            Map<String, Node> fields = fields(entry);
            if (!Set.of("targets", "labels").containsAll(fields.keySet())) {
                throw new IOException("an entry may have only targets and labels");
            }
            Map<String, String> labels = new HashMap<>();
            for (Map.Entry<String, Node> label : fields(fields.get("labels")).entrySet()) {
                labels.put(label.getKey(), text(label.getValue()));
            }
            labels.putAll(sourceLabels);
            List<String> targets = new ArrayList<>();
            for (Node target : items(fields.get("targets"))) {
                targets.add(text(target));
            }
            groups.add(new TargetGroup(targets, labels));
        }
        return groups;
    }

    private static List<Node> items(@Nullable Node node) throws IOException {
        return node == null || isNull(node)
                ? List.of()
                : as(SequenceNode.class, node).getValue();
    }

    private static Map<String, Node> fields(@Nullable Node node) throws IOException {
        Map<String, Node> fields = new HashMap<>();
        if (node != null && !isNull(node)) {
            for (NodeTuple field : as(MappingNode.class, node).getValue()) {
                if (fields.put(text(field.getKeyNode()), field.getValueNode()) != null) {
                    throw new IOException("a key is repeated");
                }
            }
        }
        return fields;
    }

    private static String text(Node node) throws IOException {
        return isNull(node) ? "" : as(ScalarNode.class, node).getValue();
    }

    private static boolean isNull(Node node) {
        return node.getTag().equals(Tag.NULL);
    }

    private static <T extends Node> T as(Class<T> type, Node node) throws IOException {
        if (!type.isInstance(node)) {
            throw new IOException("expected a list of entries such as {targets: [host:9100], labels: {env: prod}}");
        }
        return type.cast(node);
    }
}
