package io.gossamer.history.reports.export;

import io.gossamer.proto.Unreached;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Where a generated file goes: a gRPC stream, an HTTP response or a test. */
public interface FileSink {
    /** Called once, after the request was found valid. Writes to the stream block while the reader is behind. */
    OutputStream open(String fileName, String contentType, List<Unreached> unreached) throws IOException;

    /** Reports progress. Throws if the reader has gone away. */
    default void progress(long rows) throws IOException {}

    /** Passes warnings about the file to a reader that can show them. */
    default void warn(List<String> warnings) throws IOException {}
}
