package io.gossamer.core.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.rpc.Caller;
import io.gossamer.text.Url;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostCheckTest {
    @ParameterizedTest
    @CsvSource({
        "mesh.example, https://mesh.example, true",
        "n1:7405, https://mesh.example, true",
        "n1:7405, http://mesh.example, false",
        "n1:7405, https://mesh.example:8443, false",
        "n1:7405, https://mesh.example.other.example, false",
        "other.example, https://mesh.example, false"
    })
    void theExternalUrlCountsAsTheNodesOwn(String host, String origin, boolean accepted) {
        Map<String, String> headers = Map.of("host", host, "origin", origin);
        Caller caller = new Caller(
                null, null, name -> Optional.ofNullable(headers.get(name)), Optional.empty(), Optional.empty());
        HttpCall call = new HttpCall(HttpMethod.POST, "/", Map.of(), Map.of(), caller, Unpooled.EMPTY_BUFFER);
        HostCheck check = new HostCheck(List.of("n1"), List.of());

        assertThat(check.refusal(call, false, Optional.of(Url.http("https://Mesh.example:443/gossamer")))
                        .isEmpty())
                .isEqualTo(accepted);
        assertThat(check.refusal(call, false, Optional.empty())).isPresent();
    }
}
