package io.gossamer.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EscapeTest {
    @Test
    void controlsBecomeVisibleOnce() {
        String escaped = Escape.line("a\033[2J\nb\u009b\u202e é😀");
        assertThat(escaped).isEqualTo("a\\x1b[2J\\nb\\x9b\\u202e é😀");
        assertThat(Escape.line(escaped)).isEqualTo(escaped);
    }

    @Test
    void formulasBecomeTextAndNumbersStayNumbers() {
        assertThat(Escape.csv("=1+1")).isEqualTo("'=1+1");
        assertThat(Escape.csv(" @SUM(1,\"2\")")).isEqualTo("\"' @SUM(1,\"\"2\"\")\"");
        assertThat(Escape.csv("-1+1")).isEqualTo("'-1+1");
        assertThat(Escape.csv("-1.5E-4")).isEqualTo("-1.5E-4");
    }

    @Test
    void markupStaysText() {
        assertThat(Escape.html("<a b='&'>")).isEqualTo("&lt;a b=&#39;&amp;&#39;&gt;");
        assertThat(Escape.markdown("[a](b)|*")).isEqualTo("\\[a\\](b)\\|\\*");
        assertThat(Escape.shell("it's")).isEqualTo("'it'\\''s'");
        assertThat(Escape.truncate("a😀b", 3)).isEqualTo("a…");
    }
}
