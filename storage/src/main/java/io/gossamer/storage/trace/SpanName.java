package io.gossamer.storage.trace;

/** A combination of names seen on a span. An absent name is empty. */
public record SpanName(String service, String operation, String remoteService) {}
