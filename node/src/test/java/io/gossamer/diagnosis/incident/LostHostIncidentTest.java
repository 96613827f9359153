package io.gossamer.diagnosis.incident;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.gossamer.proto.Alert;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Incident;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LostHostIncidentTest {
    @Test
    void theHostIsTheCauseAndNotTheAddressThatItsCallersSee() throws Exception {
        Alert lost = TextFormat.parse(
                "id: 'a' rule: 'node_unreachable' subject: 'h2' state: FIRING severity: 'critical' firing_at {}",
                Alert.class);
        CauseSuspect seen = TextFormat.parse(
                "kind: 'dependency' subject: 'pay:80' chain { from: 'pay:80' to: 'shop' }", CauseSuspect.class);
        Incident incident = Incidents.of(List.of(lost), id -> Optional.of(seen)).get(0);
        assertThat(incident.getFirstStep()).startsWith("Check the power and the network of h2");
        CauseSuspect cause = incident.getCause();
        assertThat(cause.getKind() + " " + cause.getSubject()).isEqualTo("host h2");
        assertThat(cause.getChainList())
                .map(step -> step.getFrom() + " > " + step.getTo())
                .containsExactly("h2 > pay:80", "pay:80 > shop");
    }
}
