package io.gossamer.metrics.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.core.outbound.Response;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class InflatedBodyTest {
    private static long read(int plainBytes, int missingBytes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream zip = new GZIPOutputStream(bytes)) {
            zip.write(new byte[plainBytes]);
        }
        try (InputStream body =
                InflatedBody.of(new ByteArrayInputStream(bytes.toByteArray(), 0, bytes.size() - missingBytes))) {
            return body.transferTo(OutputStream.nullOutputStream());
        }
    }

    @Test
    void aResponseMustBeWholeAndWithinTheLimit() throws IOException {
        int limit = Response.LARGE_BODY_BYTES_MAX;
        assertThat(read(limit - 1, 0)).isEqualTo(limit - 1);
        assertThatThrownBy(() -> read(limit, 0)).hasMessageContaining("MiB or more");
        assertThatThrownBy(() -> read(1_000, 1)).hasMessageContaining("cut off");
        assertThatThrownBy(() -> read(0, 18)).hasMessageContaining("cut off");
    }
}
