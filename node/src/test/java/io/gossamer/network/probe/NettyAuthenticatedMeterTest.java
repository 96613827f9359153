package io.gossamer.network.probe;

class NettyAuthenticatedMeterTest extends AuthenticatedMeterContract {
    @Override
    String stamps() {
        return "user";
    }
}
