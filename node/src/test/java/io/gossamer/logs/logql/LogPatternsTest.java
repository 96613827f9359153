package io.gossamer.logs.logql;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.EntryRow;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogPatternsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            level=info msg=started id=1 | level=warn msg=started id=22 | level=* msg=started id=*
            user="ann \\" lee" msg="signed in" | user=cy msg="signed in" | user=* msg="signed in"
            {"user": "ann","n":1,"msg":"signed in"} | {"user": "bob","n":true,"msg":"signed in"} | {"user": *,"n":*,"msg":"signed in"}
            sent [1, 2, 3] to 10.0.0.1:80 | sent [7] to db-2 | sent [*] to *
            订单17支付超时 | 订单2048支付超时 | 订单*支付超时
            ディスク1がいっぱいです | ディスク2がいっぱいです | ディスク*がいっぱいです
            คำสั่ง17ล้มเหลว | คำสั่ง2048ล้มเหลว | คำสั่ง*ล้มเหลว
            a b c d e f g h i j k l succeeded | a b c d e f g h i j k l failed | a b c d e f g h i j k l …
            orderId=12，支付成功 | orderId=13，支付成功 | orderId=*，支付成功
            用户１２登录 | 用户3登录 | 用户*登录
            due Mon Jan 5 | due Friday, March 6 | due *
            got 5 rows | got  6 \t rows | got * rows
            key="never closed\\ | key=x | key=*
            """)
    void linesFromOnePlaceShareAPattern(String line, String same, String pattern) {
        assertThat(LogPatterns.of(line)).isEqualTo(pattern);
        assertThat(LogPatterns.of(same)).isEqualTo(pattern);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Get \"http://x/y\": EOF",
                "Login failed: \"ann\": locked out",
                "{\"error.Message\":\"up\"}",
                "drive C is full",
                "状态: 开",
                "msg=\"plan A chosen\"",
                "health ❌",
                "err=\"connection refused\""
            })
    void whatIsNotVariableStays(String line) {
        assertThat(LogPatterns.of(line)).isEqualTo(line);
    }

    @Test
    void coloursAndStackTracesAreLeftOut() {
        assertThat(LogPatterns.of("\033[31mFailed\033[0m job 1\n at load(a.js)"))
                .isEqualTo("Failed job *");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theExceptionOfATracebackIsPartOfThePattern(boolean inField) {
        String traceback = """
                Traceback (most recent call last):
                  File "/srv/worker.py", line 9, in <module>
                    urlopen(url)
                urllib.error.HTTPError: HTTP Error 503: Service Unavailable""";
        LogRecord.Builder log = LogRecord.newBuilder()
                .setSeverityNumberValue(17)
                .setBody(AnyValue.newBuilder().setStringValue("order 7 failed" + (inField ? "" : "\n" + traceback)));
        if (inField) {
            log.addAttributes(Attributes.of("exc_info", traceback));
        }
        assertThat(LogPatterns.of(new EntryRow(new LogEntry(Origin.of("worker"), log.build()))))
                .isEqualTo("order * failed: urllib.error.HTTPError: HTTP Error *: Service Unavailable");
    }

    @Test
    void theIdOfALongPatternIsShort() {
        assertThat(LogPatterns.idOf(9, LogPatterns.of("数据库连接失败".repeat(80)))).hasSizeLessThan(20);
    }
}
