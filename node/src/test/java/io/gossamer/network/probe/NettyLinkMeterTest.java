package io.gossamer.network.probe;

import org.junit.jupiter.api.Tag;

/** Where the kernel gives no stamps, or is not asked: {@code probe.kernel_stamps: false}. */
@Tag("slow")
class NettyLinkMeterTest extends LinkMeterContract {
    @Override
    String stamps() {
        return "user";
    }
}
