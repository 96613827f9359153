package io.gossamer.promql.template;

import java.util.List;

/** A part of a template. All but {@link Block} have a value. */
sealed interface Node {
    /** Text between actions, or a literal. */
    record Constant(Object value) implements Node {}

    /** The name includes the dollar sign, and "." is the cursor. */
    record Variable(String name) implements Node {}

    record Field(Node of, String name) implements Node {}

    /** A pipeline is nested calls, each with the previous one as its last argument. */
    record Call(String function, List<Node> arguments) implements Node {}

    /** Prints nothing. */
    record Assignment(String variable, boolean declares, Node value) implements Node {}

    /** {@code if}, {@code with} or {@code range}, and the variables that it declares. */
    record Block(String keyword, List<String> variables, Node value, List<Node> body, List<Node> otherwise)
            implements Node {}
}
