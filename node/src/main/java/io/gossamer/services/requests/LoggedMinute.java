package io.gossamer.services.requests;

import java.util.List;

/** Logged requests, with the minute since the Unix epoch in which they count. */
public record LoggedMinute(long minute, List<LoggedRequest> requests) {}
