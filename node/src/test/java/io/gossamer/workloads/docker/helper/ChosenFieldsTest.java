package io.gossamer.workloads.docker.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.workloads.model.Fields;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChosenFieldsTest {
    @ParameterizedTest
    @CsvSource({
        "exec redis-server --requirepass secret, redis-server",
        "envsubst <a >b && exec /usr/sbin/nginx, nginx",
        "nginx -g daemon, nginx",
        "PASSWORD=secret app, sh",
        "migrate && app, sh",
        "echo exec secret; app, sh"
    })
    void onlyTheProgramOfAShellScriptIsPassedOn(String script, String program) {
        assertThat(ChosenFields.of(Fields.parse("{Path: '/bin/sh', Args: ['-c', '" + script + "']}"))
                        .get("command")
                        .getAsString())
                .isEqualTo(program);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            blog-web-3f2a1c9                | service: blog, role: web, destination: ''               | Kamal blog web
            blog-web-3f2a1c9_replaced_77    | service: blog, role: web                                | Kamal blog web
            blog-job-staging-3f2a1c9        | service: blog, role: job, destination: staging          | Kamal blog-staging job
            blog.web.1.upcoming-29          | com.dokku.app-name: blog, com.dokku.process-type: web   | Dokku blog web
            blog-web-exec-3f2a1c9           | service: blog                                           | ""
            admiring_bell                   | service: blog, role: web                                | ""
            """)
    void aToolsLabelsNameTheWorkload(String name, String labels, String workload) {
        Fields chosen = new Fields(
                ChosenFields.of(Fields.parse("{Name: '/" + name + "', Config: {Labels: {" + labels + "}}}")));

        assertThat(String.join(" ", chosen.text("tool"), chosen.text("project"), chosen.text("service"))
                        .strip())
                .isEqualTo(workload);
    }
}
