package io.gossamer.core.http.page;

import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.NodeTraversal;
import com.google.javascript.jscomp.Scope;
import com.google.javascript.jscomp.Var;
import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Shortens the names of parameters and local variables. A variable's number counts those of its enclosing scopes first, so none hides
 * another, and every function starts with the same letters, which gzip likes.
 */
@NullMarked
final class LocalNames extends NodeTraversal.AbstractPostOrderCallback {
    private static final String LETTERS = "etnrsaiolcudphmfgbvywkxjqzETNRSAIOLCUDPHMFGBVYWKXJQZ";

    private final Map<Node, Integer> numbers = new IdentityHashMap<>();
    private final Set<String> kept = new HashSet<>();

    private LocalNames() {}

    static void shorten(Compiler compiler, Node script) {
        LocalNames found = new LocalNames();
        NodeTraversal.traverse(compiler, script, found);
        List<String> names = new ArrayList<>();
        int candidate = 0;
        for (Map.Entry<Node, Integer> use : found.numbers.entrySet()) {
            while (names.size() <= use.getValue()) {
                String name = name(candidate++);
                if (!found.kept.contains(name)) {
                    names.add(name);
                }
            }
            use.getKey().setString(names.get(use.getValue()));
        }
    }

    /** A letter, and then a letter with a number, which is never a keyword. */
    private static String name(int number) {
        int round = number / LETTERS.length();
        return LETTERS.charAt(number % LETTERS.length()) + (round == 0 ? "" : Integer.toString(round));
    }

    @Override
    public void visit(NodeTraversal traversal, Node node, @Nullable Node parent) {
        if (!(node.isName() || node.isImportStar()) || node.getString().isEmpty()) {
            return;
        }
        Var variable = traversal.getScope().getVar(node.getString());
        if (variable == null || variable.isArguments() || !isLocal(variable.getScope())) {
            kept.add(node.getString());
            return;
        }
        numbers.put(node, number(variable));
    }

    private static int number(Var variable) {
        int number = 0;
        for (Var sibling : variable.getScope().getVarIterable()) {
            if (sibling.getName().equals(variable.getName())) {
                break;
            }
            number++;
        }
        for (Scope outer = variable.getScope().getParent(); isLocal(outer); outer = outer.getParent()) {
            number += outer.getVarCount();
        }
        return number;
    }

    private static boolean isLocal(Scope scope) {
        return !scope.isGlobal() && !scope.isModuleScope();
    }
}
