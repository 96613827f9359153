package io.gossamer.host.programs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationNameTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java -Xmx1g -cp /opt/keycloak-26.1/bin/../lib/quarkus-run.jar io.quarkus.Main start | keycloak
            java -javaagent:/opt/agent.jar -jar /srv/shop-1.2.0.jar --password hunter2.jar | shop
            java -classpath /usr/share/tomcat10/bin/bootstrap.jar:/x.jar org.apache.Bootstrap | tomcat10
            node --require /opt/tracing.js /srv/cart/releases/20260101/dist/index.js | cart
            python3 /usr/local/bin/importer.py | importer
            python3 /home/someone/app.py | ''
            python3 app.py | ''
            python3 -c print(1) hunter2.py | ''
            java -Dpassword=hunter2 Main hunter2 | ''
            java -cp | ''
            /usr/lib/erlang/erts-13/bin/beam.smp -W w -- -noshell -s rabbit boot -boot start_sasl | RabbitMQ
            beam.smp -- -setcookie hunter2 -s ejabberd | ejabberd
            beam.smp -- -s elixir start_cli -boot /opt/chat/releases/1.2.0/start | chat
            beam.smp -- -setcookie hunter2 -s | ''
            """)
    void namesTheCodeAndNeverItsArguments(String commandLine, String name) {
        assertThat(ApplicationName.of(commandLine.replace(' ', '\0') + '\0')).isEqualTo(name);
    }
}
