package io.gossamer.cluster.compatibility.stored;

import com.google.gson.JsonElement;
import java.util.List;

/**
 * What a release answered about its data. An archive holds this as {@code answers.json}.
 *
 * @param stoppedMillis when the mesh stopped
 * @param whole the answers of all three voters
 * @param fromCopies the answers after n3 was killed
 * @param exported the id of the incident in the directory {@code export}, or an empty text
 */
record Answers(long stoppedMillis, List<Answer> whole, List<Answer> fromCopies, String exported) {
    /** @param grows whether a restart adds to its lists */
    record Answer(String url, boolean grows, JsonElement body) {}
}
