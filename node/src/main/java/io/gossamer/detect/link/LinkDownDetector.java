package io.gossamer.detect.link;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Pair;
import io.gossamer.detect.Pair.Direction;
import io.gossamer.detect.Rules;
import io.gossamer.detect.Verdict;
import io.gossamer.model.Finding;
import io.gossamer.model.Finding.Evidence;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import java.util.ArrayList;
import java.util.List;

/**
 * Two live nodes that do not get through to each other, and in which direction: each end says what it sends (its own state of
 * the link) and what it hears, and only both together have a direction.
 *
 * <pre>
 *   high hears low   low hears high    lost
 *   no               yes               low → high
 *   yes              no                high → low
 *   no               no                both ways
 *   otherwise                          by the counts of lost probes (STAMP's reflector numbers its replies), else unknown
 * </pre>
 */
public final class LinkDownDetector implements Detector {
    private final DownLinks down;

    /** @param down may be another rule's as well */
    public LinkDownDetector(DownLinks down) {
        this.down = down;
    }

    @Override
    public String rule() {
        return Rules.LINK_DOWN;
    }

    @Override
    public List<Detection> detect(MeshPicture picture) {
        List<Detection> found = new ArrayList<>();
        for (Pair pair : down.pairs(picture)) {
            if (picture.isCounted(pair.low()) && picture.isCounted(pair.high())) {
                found.add(detection(picture, pair));
            }
        }
        return found;
    }

    private Detection detection(MeshPicture picture, Pair pair) {
        Direction direction = DownLinks.direction(picture, pair);
        String subject = pair.subject(picture, direction);
        Finding finding = new Finding(
                rule(),
                pair.key(),
                subject,
                direction.words(picture.nameOf(pair.low()), picture.nameOf(pair.high())),
                pair.labels(picture, direction),
                evidence(picture, pair));
        return new Detection(finding, DownLinks.isSure(picture, pair));
    }

    private static List<Evidence> evidence(MeshPicture picture, Pair pair) {
        List<Evidence> evidence = new ArrayList<>();
        for (LinkId link : List.of(pair.forward(), pair.reverse())) {
            String own = picture.nameOf(link.from());
            String other = picture.nameOf(link.to());
            switch (picture.stateOf(link)) {
                case DOWN ->
                    evidence.add(new Evidence(
                            link.from(), "probes from " + own + " to " + other + " are not answered", false));
                case UP, DEGRADED ->
                    evidence.add(
                            new Evidence(link.from(), "probes from " + own + " to " + other + " are answered", true));
                case UNKNOWN -> {
                    // says nothing
                }
            }
            picture.evidence(link)
                    .flatMap(LinkEvidence::latest)
                    .filter(latest -> latest.lostForward().orElse(0)
                                    + latest.lostReverse().orElse(0)
                            > 0)
                    .ifPresent(latest -> evidence.add(new Evidence(
                            link.from(),
                            "probes from %s to %s in one window: %d lost outbound, %d lost on return"
                                    .formatted(
                                            own,
                                            other,
                                            latest.lostForward().orElse(0),
                                            latest.lostReverse().orElse(0)),
                            false)));
            DownLinks.hears(picture, link.from(), link.to())
                    .ifPresent(heard -> evidence.add(new Evidence(
                            link.from(),
                            own + (heard ? " receives from " : " receives nothing from ") + other,
                            heard)));
        }
        return evidence;
    }

    /** One direction answered is enough: an answer went there and back. */
    @Override
    public Verdict judge(MeshPicture picture, String key) {
        return LinkFate.of(picture, Pair.parse(key), link -> {
            LinkState state = picture.stateOf(link);
            return state == LinkState.UP || state == LinkState.DEGRADED;
        });
    }
}
