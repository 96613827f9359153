package io.gossamer.services.requests;

import io.gossamer.storage.trace.Origin;
import io.gossamer.text.Routes;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A request that an access log reports, or a job in a worker's log.
 *
 * @param service the site's name
 * @param program that wrote the line; empty if unknown
 * @param route its method and its folded path, such as {@code GET /issues/{id}}
 * @param millis its duration, if that is logged
 * @param client its address, or empty
 * @param agent the client's user agent, or empty
 * @param upstream the address to which it was passed on, or empty
 * @param traced the service whose spans count the site's other requests, if this one failed at its proxy
 */
public record LoggedRequest(
        String service,
        String program,
        String route,
        int status,
        OptionalDouble millis,
        String client,
        String agent,
        String upstream,
        Optional<JobEvent> job,
        Optional<Origin> traced) {
    /** The status of a request whose client gave up, as nginx and Traefik log it. */
    public static final int ABANDONED = 499;

    /** Follows the method in the route of the paths that have none of their own. */
    public static final String OTHER_PATHS = Routes.OTHER_PATHS;

    public LoggedRequest(
            String service,
            String program,
            String route,
            int status,
            OptionalDouble millis,
            String client,
            String upstream) {
        this(service, program, route, status, millis, client, upstream, Optional.empty());
    }

    public LoggedRequest(
            String service,
            String program,
            String route,
            int status,
            OptionalDouble millis,
            String client,
            String upstream,
            Optional<JobEvent> job) {
        this(service, program, route, status, millis, client, "", upstream, job, Optional.empty());
    }

    /** The same request, counted for a traced service. Its duration and route are not comparable with those of the spans. */
    LoggedRequest lostBefore(Origin backEnd) {
        return new LoggedRequest(
                backEnd.service(),
                program,
                route,
                status,
                OptionalDouble.empty(),
                client,
                agent,
                upstream,
                job,
                Optional.of(backEnd));
    }

    /** False for a job that has only been received or deferred, which is not counted yet. */
    public boolean isFinished() {
        return job.isEmpty() || job.get().stage() == JobEvent.Stage.SUCCEEDED || failed();
    }

    /** False for the paths that have hardly ever succeeded, which share one route. */
    public boolean hasOwnRoute() {
        return !route.endsWith(OTHER_PATHS);
    }

    public boolean failed() {
        return status >= 500;
    }
}
