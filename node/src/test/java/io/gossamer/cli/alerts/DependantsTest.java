package io.gossamer.cli.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.match.Matchers;
import io.gossamer.proto.ServiceDependenciesReply;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DependantsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service=checkout             | storefront
            program=PostgreSQL           | checkout, storefront
            node=db-1                    | checkout, storefront
            service=~checkout.*          | storefront
            service=storefront           |
            service=~(checkout)?(store.*)? |
            """)
    void namesTheCallersThatAreNotSilenced(String matcher, String callers) {
        ServiceDependenciesReply.Builder map = ServiceDependenciesReply.newBuilder();
        map.addNodesBuilder().setName("storefront");
        map.addNodesBuilder().setName("checkout");
        map.addNodesBuilder().setName("orders").setProgram("PostgreSQL").addNodes("db-1");
        map.addNodesBuilder().setName("outside clients").setType("clients");
        map.addDependenciesBuilder().setCaller("outside clients").setCallee("storefront");
        map.addDependenciesBuilder().setCaller("storefront").setCallee("checkout");
        map.addDependenciesBuilder().setCaller("checkout").setCallee("orders");

        assertThat(Dependants.warning(Matchers.parse(List.of(matcher)), map.build())
                        .map(text -> text.replaceAll(".*fail: |;.*", ""))
                        .orElse(null))
                .isEqualTo(callers);
    }
}
