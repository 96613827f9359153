package io.gossamer.diagnosis.cause;

import io.gossamer.topology.Entity;
import java.util.List;

/**
 * Where a cause lies in the topology.
 *
 * @param path the entities through which it reaches its symptoms, as far as they are known
 * @param seenSinceMillis when the proof began, if that is not the suspect's onset; otherwise 0
 */
public record Locus(Entity entity, Nature nature, List<Entity> path, long seenSinceMillis) {
    public Locus(Entity entity, Nature nature, List<Entity> path) {
        this(entity, nature, path, 0);
    }

    public static final Locus UNKNOWN = new Locus(Entity.service(""), Nature.EXPLAINED, List.of());

    /** What its source has seen there. */
    public enum Nature {
        /** A reason, such as a release or an error of its own. */
        EXPLAINED,
        /** Only that it is slow, or that its clients gave up. */
        SLOW,
        /** Only that it makes more calls. */
        REPEATING,
        /** Only that it cannot be reached. */
        UNREACHED,
        /** Only that it fails. */
        FAILING
    }
}
