package io.gossamer.core.http;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.Tally;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestDeadlineTest {
    @Test
    void aRequestThatIsNotAnsweredInTimeGets504() {
        EmbeddedChannel channel = new EmbeddedChannel(
                new RequestDeadline(Duration.ofMinutes(5), Duration.ofMillis(20), new Tally("http")));
        channel.writeInbound(LastHttpContent.EMPTY_LAST_CONTENT);

        await().pollInSameThread().until(() -> {
            channel.runScheduledPendingTasks();
            return !channel.isOpen();
        });

        FullHttpResponse reply = channel.readOutbound();
        assertThat(reply.status().code()).isEqualTo(504);
        reply.release();
    }
}
