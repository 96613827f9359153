package io.gossamer.network.probe;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class NettyAuthenticatedMeterTest extends AuthenticatedMeterContract {
    @Override
    String stamps() {
        return "user";
    }
}
