package io.gossamer.telemetry.query;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplatesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            level=info msg=started id=1 | level=info msg=started id=22 | level=info msg=crashed id=1
            订单17支付超时 | 订单2048支付超时 | 用户17登录成功
            ディスク1がいっぱいです | ディスク2がいっぱいです | 订单1支付超时
            """)
    void linesFromOnePlaceShareATemplate(String line, String same, String other) {
        assertThat(Templates.ofLog(9, line))
                .isEqualTo(Templates.ofLog(9, same))
                .isNotEqualTo(Templates.ofLog(9, other));
    }

    @Test
    void coloursAreIgnored() {
        String line = "\033[31mFailed\033[0m job 1";
        assertThat(Templates.ofLog(9, line)).isEqualTo(Templates.ofLog(9, "Failed job 2"));
    }
}
