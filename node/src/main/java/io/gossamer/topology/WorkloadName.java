package io.gossamer.topology;

import java.util.Optional;

/** The name of a workload's program, such as "shop/db (PostgreSQL)". A program's role follows from its name, so a known server is part of that. */
public final class WorkloadName {
    /** Its workloads go by their own names alone. */
    public static final String DEFAULT_NAMESPACE = "default";

    private WorkloadName() {}

    public static String label(String namespace, String workload) {
        return namespace.isEmpty() || namespace.equals(DEFAULT_NAMESPACE) ? workload : namespace + "/" + workload;
    }

    public static String of(String label, Optional<Product> server) {
        return server.isEmpty() || Product.ofProgram(server.get().title()).equals(Product.ofProgram(label))
                ? label
                : label + " (" + server.get().title() + ")";
    }

    public static String labelOf(String program) {
        int open = program.indexOf(" (");
        return open > 0 && program.endsWith(")") ? program.substring(0, open) : program;
    }

    public static String namespaceOf(String program) {
        return program.indexOf('/') > 0 ? program.substring(0, program.indexOf('/')) : DEFAULT_NAMESPACE;
    }

    /** Whether a program is a workload of some namespace, and the other is outside that. */
    public static boolean areApart(String program, String other) {
        return program.indexOf('/') > 0 && !namespaceOf(program).equals(namespaceOf(other));
    }

    public static boolean hasNamespace(String program) {
        return program.indexOf('/') > 0;
    }

    public static boolean areOfTwoNamespaces(String one, String other) {
        return hasNamespace(other) && areApart(one, other);
    }

    public static String workloadOf(String program) {
        String label = labelOf(program);
        return label.substring(label.indexOf('/') + 1);
    }

    /** What tells a host's program from another instance of it, as in "Redis (cache)". */
    public static Optional<String> instanceOf(String program) {
        return inParentheses(program).filter(text -> !Product.isTitle(text));
    }

    private static Optional<String> inParentheses(String program) {
        int length = labelOf(program).length();
        return length < program.length()
                ? Optional.of(program.substring(length + 2, program.length() - 1))
                : Optional.empty();
    }

    /** The part that may name a server. */
    static String serverOf(String program) {
        return inParentheses(program).filter(Product::isTitle).orElseGet(() -> workloadOf(program));
    }
}
