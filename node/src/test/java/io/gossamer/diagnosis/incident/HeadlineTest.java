package io.gossamer.diagnosis.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.CauseSuspect;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadlineTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            version | errors | checkout version 1.1.0 | 83% of POST /orders requests fail \
            | checkout version 1.1.0: INSERT INTO orders at postgresql on shop-3 fails with "no such column" \
            | 83% of POST /orders requests fail since checkout 1.1.0
            version | latency | ticketing version 1.3.0 | `` \
            | ticketing version 1.3.0: tickets process takes 1.5 s instead of 3.2 ms | ticketing version 1.3.0 is slow
            service | absence | storefront | no requests are served | storefront is down (its process has exited) \
            | no requests are served: storefront is down (its process has exited)
            service | errors | catalog | 100% of requests to catalog fail \
            | catalog: GET /items/:id fails with "Cannot read properties of null" | 100% of requests to catalog fail
            service | errors | accounts | 97% of requests to rider-api fail \
            | accounts: it refuses GET /profiles/{rider} from rider-api with status 401 \
            | 97% of requests to rider-api fail: accounts is failing
            dependency | errors | postgresql on shop-3 | 88% of requests to storefront fail \
            | postgresql on shop-3: connections fail with "connect ECONNREFUSED 10.77.1.13:5432 after 3 s" \
            | 88% of requests to storefront fail: calls to postgresql on shop-3 fail
            load | latency | load on trips | 77% of requests to trips are slow \
            | load on trips: 6.0× the usual requests; inventory is overloaded \
            | 77% of requests to trips are slow: too much load on trips
            network | latency | n1 ↔ n2 | 40% of requests to shop are slow | n1 ↔ n2: the link has packet loss \
            | 40% of requests to shop are slow: n1 ↔ n2: the link has packet loss
            network | errors | the path | 96% of calls from sensors to Mosquitto are lost \
            | the path to port 1883 of Mosquitto on db1 is blocked: it listens, but connections from sensors on app1 get no reply \
            | 96% of calls from sensors to Mosquitto are lost: the path to port 1883 of Mosquitto on db1 is blocked
            program | absence | renderer on h2 | user invoices on billing-2 makes 88% fewer calls to tax-gateway.corp.test \
            | renderer on billing-2 has stopped after saying "ModuleNotFoundError: No module named 'qrbill'" \
            | renderer on billing-2 has stopped after saying "ModuleNotFoundError: No module named 'qrbill'"
            unknown | latency | storefront | 9% of requests to storefront are slow \
            | 25.6% of 219 requests to storefront were slow; cause unclear; most likely catalog \
            | 9% of requests to storefront are slow; cause unclear
            """)
    void statesImpactAndCause(
            String kind, String symptom, String subject, String loss, String description, String headline) {
        CauseSuspect suspect = Headline.addTo(CauseSuspect.newBuilder()
                .setKind(kind)
                .setMechanism(description.contains("blocked") ? "blocked" : kind.equals("program") ? "stopped" : "")
                .setSymptom(symptom)
                .setSubject(subject)
                .setLoss(loss)
                .setLossSubject(loss.replaceFirst(".* to (\\S+) .*", "$1"))
                .setService(subject.split(" ", 2)[0])
                .putAttributes("service.version", subject.substring(subject.lastIndexOf(' ') + 1))
                .setDescription(description)
                .build());
        assertThat(suspect.getHeadline()).isEqualTo(headline);
    }
}
