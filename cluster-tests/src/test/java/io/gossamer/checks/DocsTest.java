package io.gossamer.checks;

import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks the documentation against the source tree. */
class DocsTest {
    private static final SourceTree TREE = SourceTree.ofCheckout();

    private final Set<Flaw> flaws = new TreeSet<>();

    @Test
    void linksAndPathsInMarkdownLeadSomewhere() {
        MarkdownLinks.check(TREE, flaws);
        Flaw.assertNone(flaws);
    }
}
