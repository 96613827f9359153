package io.gossamer.alerting.match;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.alerting.mute.SilenceRecords;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatchersTest {
    private static final Map<String, String> LABELS = Map.of(
            "node", "DB1", "severity", "critical", "cut_off", "n1, n2", "from", "a", "to", "b", "direction", "both");

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            node=~DB.*; true
            node="DB1"; true
            node = "DB1"; true
            severity=Critical; true
            node=DB*; true
            node="DB*"; false
            node!=DB*; false
            node=db1; false
            node=~B; false
            node=~"DB\\d{1,3}"; true
            node=~DB\\d{1,3}; true
            {node=~"DB1|DB2", severity!="info",}; true
            node=DB1, severity=info; false
            node=DB1 severity=critical; true
            cut_off=n1, n2; true
            role=""; true
            role=*; false
            role!~web; true
            from=b; true
            from!=a; false
            """)
    void matchesAlsoAfterBeingStored(String text, boolean expected) {
        Matchers matchers = Matchers.parse(List.of(text));
        assertThat(matchers.matches(LABELS)).isEqualTo(expected);
        assertThat(Matchers.parse(matchers.texts())).isEqualTo(matchers);
        assertThat(SilenceRecords.matchers(SilenceRecords.of(matchers, 0).build())
                        .matches(LABELS))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            node=a node=b; use node=~"a|b"
            node=a* node=b*; cannot both match
            node; is not a matcher
            node="a; no closing quote
            node=~*a; not a valid regular expression
            node=~((a{999}){999}){999}; too complex
            """)
    void explainsMistakes(String text, String error) {
        assertThatThrownBy(() -> Matchers.parse(List.of(text)).requireSatisfiable())
                .hasMessageContaining(error);
    }
}
