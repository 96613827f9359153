package io.gossamer.network.probe;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Tag("slow")
class KernelAuthenticatedMeterTest extends AuthenticatedMeterContract {
    @Override
    String stamps() {
        return "kernel";
    }
}
