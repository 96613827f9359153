package io.gossamer.core.http.page;

import static java.util.Objects.requireNonNull;

import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.NodeTraversal;
import com.google.javascript.jscomp.NodeUtil;
import com.google.javascript.jscomp.Var;
import com.google.javascript.rhino.Node;
import com.google.javascript.rhino.Token;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Merges each ES module into the only file that imports it, because one file packs better than several. No view loads more than before.
 * Only modules of one directory are merged, so relative URLs keep their meaning. Imports must form no cycle.
 */
@NullMarked
final class ModuleMerger {
    private final Compiler compiler;
    private final Map<String, Node> modules;
    private final Map<String, Set<String>> importers = new HashMap<>();
    /** Modules that are imported other than by names. */
    private final Set<String> loadedWhole = new HashSet<>();

    /** A top-level name of a module. It is {@code *} for the module itself. */
    private record Binding(String module, String name) {}

    private ModuleMerger(Compiler compiler, Map<String, Node> modules) {
        this.compiler = compiler;
        this.modules = modules;
        modules.forEach((module, root) -> NodeUtil.visitPreOrder(root, node -> {
            if (node.isImport() || node.getToken() == Token.DYNAMIC_IMPORT || isExportFrom(node)) {
                String target = target(module, node);
                importers.computeIfAbsent(target, _ -> new HashSet<>()).add(module);
                if (!node.isImport() || !node.getSecondChild().isImportSpecs()) {
                    loadedWhole.add(target);
                }
            }
        }));
    }

    /** Returns the text of each file that remains. It changes the syntax trees. */
    static Map<String, String> merge(Compiler compiler, Map<String, Node> modules) {
        ModuleMerger merger = new ModuleMerger(compiler, modules);
        Map<String, Set<String>> files = new TreeMap<>();
        for (String module : modules.keySet()) {
            if (merger.fileOf(module).equals(module)) {
                files.put(module, merger.parts(module, module, new LinkedHashSet<>()));
            }
        }
        Map<String, String> texts = new TreeMap<>();
        files.forEach((file, parts) ->
                texts.put(file, parts.size() == 1 ? compiler.toSource(merger.root(file)) : merger.print(file, parts)));
        return texts;
    }

    private String fileOf(String module) {
        List<String> users = loadedWhole.contains(module) || !modules.containsKey(module)
                ? List.of()
                : importers.getOrDefault(module, Set.of()).stream()
                        .map(this::fileOf)
                        .distinct()
                        .toList();
        boolean merges = users.size() == 1
                && directory(users.getFirst()).equals(directory(module))
                && statements(users.getFirst()).stream().noneMatch(ModuleMerger::isExportList)
                && statements(module).stream().noneMatch(node -> isExportList(node) || isDefaultExport(node));
        return merges ? users.getFirst() : module;
    }

    /** The modules of a file, each after those that it imports. */
    private Set<String> parts(String file, String module, Set<String> found) {
        for (Node declaration : imports(module)) {
            String target = target(module, declaration);
            if (fileOf(target).equals(file) && !found.contains(target)) {
                parts(file, target, found);
            }
        }
        found.add(module);
        return found;
    }

    private String print(String file, Set<String> parts) {
        Set<String> taken = new HashSet<>();
        Map<Binding, List<Node>> uses = new LinkedHashMap<>();
        Map<String, String> specifiers = new LinkedHashMap<>();
        for (String part : parts) {
            imports(part).forEach(node -> specifiers.put(target(part, node), specifier(node)));
            collectUses(part, uses, taken);
        }
        Map<Binding, String> names = new LinkedHashMap<>();
        // Other files import the file's own exports by their names, so those are named first.
        for (boolean own : List.of(true, false)) {
            uses.forEach((binding, nodes) -> {
                if (binding.module().equals(file) == own) {
                    String name = binding.name().matches("\\*|default") ? nodes.getFirst().getString() : binding.name();
                    if (own && taken.contains(name)) {
                        throw new IllegalStateException(file + ": rename " + name + ", which hides a name in " + parts);
                    }
                    while (!taken.add(name)) {
                        name += "$";
                    }
                    names.put(binding, name);
                }
            });
        }
        names.forEach((binding, name) -> requireNonNull(uses.get(binding)).forEach(node -> node.setString(name)));
        StringBuilder text = new StringBuilder();
        specifiers.keySet().removeAll(parts);
        specifiers.forEach((module, specifier) -> text.append(importsOf(module, specifier, names)));
        parts.forEach(part -> text.append(compiler.toSource(root(part))).append('\n'));
        return text.toString();
    }

    /** Removes the module's imports. Its local and global names are added to {@code taken}. */
    private void collectUses(String module, Map<Binding, List<Node>> uses, Set<String> taken) {
        Map<String, Binding> imported = new HashMap<>();
        for (Node declaration : imports(module)) {
            String target = target(module, declaration);
            Node names = declaration.getSecondChild();
            if (declaration.getFirstChild().isName()) {
                imported.put(declaration.getFirstChild().getString(), new Binding(target, "default"));
            }
            if (names.isImportStar()) {
                imported.put(names.getString(), new Binding(target, "*"));
            }
            for (Node pair : children(names)) {
                imported.put(
                        pair.getLastChild().getString(),
                        new Binding(target, pair.getFirstChild().getString()));
            }
            declaration.detach();
        }
        NodeTraversal.traverse(compiler, root(module), new NodeTraversal.AbstractPostOrderCallback() {
            @Override
            public void visit(NodeTraversal traversal, Node node, @Nullable Node parent) {
                if (node.isName() && !node.getString().isEmpty()) {
                    String name = node.getString();
                    Var variable = traversal.getScope().getVar(name);
                    Binding binding = variable == null
                            ? imported.get(name)
                            : variable.getScope().isModuleScope() ? new Binding(module, name) : null;
                    if (binding == null) {
                        taken.add(name);
                    } else {
                        uses.computeIfAbsent(binding, _ -> new ArrayList<>()).add(node);
                    }
                }
            }
        });
    }

    private static String importsOf(String module, String specifier, Map<Binding, String> names) {
        String from = "from\"" + specifier + "\";";
        StringBuilder text = new StringBuilder();
        List<String> named = new ArrayList<>();
        names.forEach((binding, name) -> {
            if (binding.equals(new Binding(module, "*"))) {
                text.append("import*as ").append(name).append(' ').append(from);
            } else if (binding.module().equals(module)) {
                named.add(binding.name().equals(name) ? name : binding.name() + " as " + name);
            }
        });
        return text + "import{" + String.join(",", named) + "}" + from;
    }

    private Node root(String module) {
        return requireNonNull(modules.get(module));
    }

    private List<Node> statements(String module) {
        return root(module).hasChildren() ? children(root(module).getFirstChild()) : List.of();
    }

    private static List<Node> children(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext).toList();
    }

    private List<Node> imports(String module) {
        return statements(module).stream().filter(Node::isImport).toList();
    }

    private static boolean isExportFrom(Node node) {
        return node.isExport() && node.hasTwoChildren();
    }

    private static boolean isExportList(Node node) {
        return isExportFrom(node) || (node.isExport() && node.getFirstChild().isExportSpecs());
    }

    private static boolean isDefaultExport(Node node) {
        return node.isExport() && node.getBooleanProp(Node.EXPORT_DEFAULT);
    }

    private static String specifier(Node declaration) {
        return declaration.getLastChild().getString();
    }

    private static String target(String module, Node declaration) {
        return URI.create(module).resolve(specifier(declaration)).toString();
    }

    private static String directory(String module) {
        return module.substring(0, module.lastIndexOf('/') + 1);
    }
}
