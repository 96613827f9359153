package io.gossamer.promql.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossamer.promql.model.Labels;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TemplateTest {
    /** Each line is a template, " => " and what Prometheus makes of it. */
    private static final String CASES = """
            {{ $labels.instance }} is {{ $value }} => db1.example.com:9100 is 1.2345675e+06
            {{ $labels }} => map[__name__:m instance:db1.example.com:9100 job:node]
            {{ .Labels.job }}/{{ $labels.none }}/{{ index $labels "job" }}/{{ $.Value }} => node//node/1.2345675e+06
            {{ printf "%.0f|%.2f|%8.1f|%-6s|%03d|%q|%%" $value 0.125 -2.55 "ab" 7 "c" }} => 1234568|0.12|    -2.5|ab    |007|"c"|%
            {{ printf "%g %.3g %e %v %+.1f %.2s" 0.00001234 $value 12.5 100000.0 1.0 "abc" }} => 1.234e-05 1.23e+06 1.250000e+01 100000 +1.0 ab
            {{ printf "%d" $value }} => %!d(float64=1.2345675e+06)
            {{ $value | humanize }} {{ humanize 0.00123 }} {{ humanize 0 }} {{ humanize "-999.99" }} => 1.235M 1.23m 0 -1000
            {{ $value | humanize1024 }} {{ humanize1024 0.5 }} {{ humanize1024 2048 }} => 1.177Mi 0.5 2ki
            {{ $value | humanizeDuration }}, {{ humanizeDuration 3601 }}, {{ humanizeDuration -61 }} => 14d 6h 56m 7s, 1h 0m 1s, -1m 1s
            {{ humanizeDuration 59.123 }}, {{ humanizeDuration 0.0015 }}, {{ humanizeDuration 0 }} => 59.12s, 1.5ms, 0s
            {{ humanizePercentage 0.123456 }} {{ humanize "NaN" }} {{ humanizeDuration "+Inf" }} => 12.35% NaN +Inf
            {{ humanizeTimestamp 1435065584.5 }}, {{ humanizeTimestamp 0 }} => 2015-06-23 13:19:44.5 +0000 UTC, 1970-01-01 00:00:00 +0000 UTC
            {{ reReplaceAll "(.*):.*" "${1}!" $labels.instance | title }} => Db1.Example.Com!
            {{ reReplaceAll "a*" "x" "baac" }} {{ match "^d" $labels.instance }} {{ toUpper "a" }}{{ toLower "B" }} => xbxcx true Ab
            {{ $labels.instance | stripPort }} {{ $labels.instance | stripDomain }} {{ stripPort "[::1]:9" }} {{ stripDomain "10.0.0.1:9" }} => db1.example.com db1:9100 ::1 10.0.0.1:9
            {{ if gt $value 2e6 }}a{{ else if eq $labels.job "x" "node" }}b{{ else }}c{{ end }} => b
            {{ if and $labels.job (not $labels.none) }}y{{ end }}{{ or $labels.none "z" }}{{ len $labels }} => yz3
            {{ with $labels.none }}a{{ else }}b{{ end }}{{ with $x := $labels.job }}{{ . }}{{ $x }}{{ end }} => bnodenode
            {{ range $k, $v := $labels }}{{ $k }}={{ len $v }};{{ end }} => __name__=1;instance=20;job=4;
            {{ with query "m" }}{{ . | first | value | humanize }} {{ label "job" (first .) }} {{ (index . 0).Labels.job }}{{ end }} => 1.235M node node
            {{ range $i, $s := query "m" | sortByLabel "job" }}{{ $i }}{{ $s.Labels.job }}{{ end }}{{ range query "none" }}a{{ else }}b{{ end }} => 0nodeb
            {{ $n := 1 }}{{ if true }}{{ $n = 2 }}{{ end }}{{ if true }}{{ $n := 3 }}{{ end }}{{ $n }} => 2
            a  {{- /* gone }} */ -}}  b {{- `"}}` }} {{ print 1 2 "x" 3 }} {{ urlquery "a b&c" }} {{ parseDuration "1h" }} => ab"}} 1 2x3 a+b%26c 3600
            """;

    private static final Template.Sample SAMPLE = new Template.Sample(
            Labels.of("__name__", "m", "instance", "db1.example.com:9100", "job", "node"), 1234567.5);

    private static String expand(String text) {
        return Template.parse(text, Labels.of("cluster", "eu"))
                .expand(SAMPLE, new Template.Context(query -> query.equals("m") ? List.of(SAMPLE) : List.of(), ""));
    }

    @Test
    void expandsAsPrometheusDoes() {
        CASES.lines()
                .map(line -> line.split(" => ", 2))
                .forEach(each -> assertThat(expand(each[0])).as(each[0]).isEqualTo(each[1]));
        assertThat(expand("{{ $externalLabels.cluster }} {{ .ExternalLabels.cluster }}"))
                .isEqualTo("eu eu");
    }

    @Test
    void refusesWhatItDoesNotSupportByName() {
        Map.of(
                        "{{ graphLink \"up\" }}",
                        "'graphLink' is not supported",
                        "{{ $value | humanise }}",
                        "did you mean 'humanize'",
                        "{{ define \"x\" }}{{ end }}",
                        "'define' is not supported",
                        "{{ $label.job }}",
                        "undefined variable $label",
                        "{{ if 1 }}{{ $x := 1 }}{{ else }}{{ $x }}{{ end }}",
                        "undefined variable $x",
                        "{{ if 1 }}",
                        "{{if}} has no {{end}}",
                        "{{ end }}",
                        "unexpected {{end}}",
                        "{{ humanize }}",
                        "wrong number of arguments",
                        "{{ $value ",
                        "expected '}}'",
                        "{{ " + "(".repeat(5_000),
                        "nested deeper")
                .forEach((text, message) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> expand(text))
                        .withMessageContaining(message));
    }

    @Test
    void aFailureOrARunawayBecomesTheText() {
        assertThat(expand("{{ query \"none\" | first }}"))
                .isEqualTo("<error expanding template: the vector has no element 0>");
        assertThat(expand("{{ range $labels }}".repeat(30) + "{{ end }}".repeat(30)))
                .contains("more than 20000 steps");
        assertThat(expand("{{ $x := \"ab\" }}" + "{{ $x = print $x $x }}".repeat(40)))
                .contains("longer than 16384");
    }

    @Test
    void mutatedTemplatesAreRefusedOrExpanded() {
        Random random = new Random(57);
        List<String> words = List.of(CASES.replaceAll(" => .*", "").split("(?<=[ .(|\"])|(?=[ )\"])"));
        List<String> templates =
                CASES.lines().map(line -> line.split(" => ", 2)[0]).toList();
        int accepted = 0;
        for (int i = 0; i < Integer.getInteger("rules.fuzz", 20_000); i++) {
            StringBuilder text = new StringBuilder(templates.get(random.nextInt(templates.size())));
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(text.length() + 1);
                text.replace(
                        at,
                        at + random.nextInt(6),
                        random.nextInt(8) == 0
                                ? String.valueOf((char) random.nextInt(1 << (7 + random.nextInt(10))))
                                : words.get(random.nextInt(words.size())));
            }
            try {
                assertThat(expand(text.toString())).hasSizeLessThanOrEqualTo(Template.LENGTH_MAX);
                accepted++;
            } catch (IllegalArgumentException refused) {
                assertThat(refused).as("%s", text).hasMessageStartingWith("template error at character ");
            }
        }
        assertThat(accepted).isGreaterThan(1_000);
    }

    @Test
    void linksUseTheExternalUrl() {
        assertThat(Template.parse("{{ $externalURL }}/#/rules {{ .ExternalURL }}", SAMPLE.labels())
                        .expand(SAMPLE, new Template.Context(query -> List.of(), "https://mesh.example")))
                .isEqualTo("https://mesh.example/#/rules https://mesh.example");
    }
}
