package io.gossamer.detect;

import io.gossamer.aggregate.CheckEvidence;
import io.gossamer.aggregate.MeshPicture;
import io.gossamer.control.ControlLimits;
import io.gossamer.model.Finding;
import io.gossamer.model.LinkId;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.CheckAnswer;
import io.gossamer.proto.CheckOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What else is known of a trouble, in words: of a node that does not answer, whether its host does; of a link, whether TCP gets through
 * and what a trace came to. Says nothing where nothing was found out, and never more than what was: a connect alone is the word of a
 * host's kernel and no proof that the daemon lives.
 */
public final class CheckWords {
    static final int WITNESSES_MAX = 3;

    /** An older answer says how it was, and a node may have come back since. */
    static final double FRESH_SECONDS = 60;

    private CheckWords() {}

    /** The detection with what is known beside; itself where nothing is. */
    public static Detection with(MeshPicture picture, Detection detection) {
        if (picture.checks().isEmpty()) {
            return detection;
        }
        return switch (detection.finding().kind()) {
            case Rules.NODE_UNREACHABLE -> withHost(picture, detection);
            case Rules.LINK_DOWN -> detection.saying(ofLink(picture, detection.finding(), true));
            case Rules.LINK_LOSS, Rules.LINK_RTT -> detection.saying(ofLink(picture, detection.finding(), false));
            default -> detection;
        };
    }

    /** Somebody reaches its host, and that refuses: whatever else fell silent then, this one is not cut off. */
    public static boolean isDaemonGone(MeshPicture picture, NodeId node) {
        return picture.checks().getOrDefault(node, List.of()).stream()
                .filter(evidence -> picture.isCounted(evidence.reporter()))
                .anyMatch(evidence -> Facts.of("", evidence).tcp() == CheckOutcome.CHECK_REFUSED);
    }

    /** Whether somebody has tried to connect to its host, and nobody got an answer. */
    public static boolean isHostSilent(MeshPicture picture, NodeId node) {
        List<CheckOutcome> outcomes = picture.checks().getOrDefault(node, List.of()).stream()
                .filter(evidence -> picture.isCounted(evidence.reporter()))
                .map(evidence -> Facts.of("", evidence).tcp())
                .filter(tcp -> tcp != CheckOutcome.CHECK_UNKNOWN)
                .toList();
        return !outcomes.isEmpty()
                && List.of(CheckOutcome.CHECK_SILENT, CheckOutcome.CHECK_NO_ROUTE)
                        .containsAll(outcomes);
    }

    private static Detection withHost(MeshPicture picture, Detection detection) {
        NodeId node = NodeId.parse(detection.finding().key());
        List<Facts> facts = new ArrayList<>();
        List<Facts> overFaultyLinks = new ArrayList<>();
        for (CheckEvidence evidence : picture.checks().getOrDefault(node, List.of())) {
            if (picture.isCounted(evidence.reporter())) {
                Facts found = Facts.of(picture.nameOf(evidence.reporter()), evidence);
                (wasFaulty(picture, new LinkId(evidence.reporter(), node)) ? overFaultyLinks : facts).add(found);
            }
        }
        boolean answers = Stream.concat(facts.stream(), overFaultyLinks.stream())
                .anyMatch(each -> each.tcp() == CheckOutcome.CHECK_SERVES || each.tcp() == CheckOutcome.CHECK_REFUSED);
        return detection
                .saying(ofNode(facts, overFaultyLinks))
                .with(AlertDetails.newBuilder().setHostAnswers(answers));
    }

    /** A node that dies leaves one window with partial loss; more, or an alert, mean that the link was losing packets before. */
    private static boolean wasFaulty(MeshPicture picture, LinkId link) {
        String pair = Pair.of(link).key();
        return picture.isFiring(Rules.LINK_LOSS, pair)
                || picture.isFiring(Rules.LINK_DOWN, pair)
                || picture.evidence(link)
                        .filter(evidence -> Integer.bitCount(evidence.pooled().lossyWindows()) > 1)
                        .isPresent();
    }

    /** Over a faulty link an answer counts, but a missing one says nothing about the node. */
    static String ofNode(List<Facts> overSoundLinks, List<Facts> overFaultyLinks) {
        List<Facts> facts = new ArrayList<>(overSoundLinks);
        List<String> doubtful = new ArrayList<>();
        for (Facts fact : overFaultyLinks) {
            if (fact.tcp() == CheckOutcome.CHECK_SERVES || fact.tcp() == CheckOutcome.CHECK_REFUSED) {
                facts.add(fact);
            } else if (Reach.of(fact) != Reach.NOT_KNOWN) {
                doubtful.add(fact.witness());
            }
        }
        String words = ofNode(facts);
        return words.isEmpty() && !doubtful.isEmpty()
                ? "the cause is not known yet: checks from " + names(doubtful)
                        + " crossed a link that was already losing packets"
                : words;
    }

    /** One witness's fresh answers; {@code CHECK_UNKNOWN} where it has none. */
    record Facts(String witness, CheckOutcome tcp, CheckOutcome icmp) {
        static Facts of(String witness, CheckEvidence evidence) {
            double since = evidence.ageNanos() / 1e9;
            return new Facts(
                    witness,
                    fresh(evidence.check().getTcp(), since),
                    fresh(evidence.check().getIcmp(), since));
        }

        private static CheckOutcome fresh(CheckAnswer answer, double since) {
            return answer.getAgeSeconds() + since <= FRESH_SECONDS ? answer.getOutcome() : CheckOutcome.CHECK_UNKNOWN;
        }
    }

    /**
     * From what was found out to one sentence. Who got furthest speaks; those who got nowhere are named beside, since then something
     * lies between them and the node. "" when nothing was found out.
     */
    static String ofNode(List<Facts> facts) {
        TreeMap<Reach, List<String>> witnesses = new TreeMap<>();
        for (Facts fact : facts) {
            Reach reach = Reach.of(fact);
            if (reach != Reach.NOT_KNOWN) {
                witnesses.computeIfAbsent(reach, unseen -> new ArrayList<>()).add(fact.witness());
            }
        }
        if (witnesses.isEmpty()) {
            return "";
        }
        Map.Entry<Reach, List<String>> best = witnesses.firstEntry();
        String words = best.getKey().words + " (" + names(best.getValue()) + ")";
        List<String> nothing = new ArrayList<>();
        witnesses.tailMap(Reach.NOTHING).values().forEach(nothing::addAll);
        boolean somebodyGotThrough = best.getKey().compareTo(Reach.NOTHING) < 0;
        return somebodyGotThrough && !nothing.isEmpty()
                ? words + "; " + names(nothing) + (nothing.size() == 1 ? " gets" : " get") + " no answer at all"
                : words;
    }

    private static String names(List<String> names) {
        return names.size() <= WITNESSES_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, WITNESSES_MAX)) + " and " + (names.size() - WITNESSES_MAX)
                        + " more";
    }

    /** How far a witness got, furthest first. */
    private enum Reach {
        SERVES("its daemon answers over TCP but not over UDP: UDP is blocked"),
        REFUSES_AND_ECHOES("its host answers ICMP but its API port refuses connections: the daemon is not running"),
        REFUSES("its host answers but its API port refuses connections: the daemon is not running"),
        HANGS("its host accepts connections but the daemon does not respond: it hangs or is stopped"),
        CONNECTS("TCP connects but UDP is not answered: UDP is blocked, or the daemon hangs"),
        ECHOES("its host answers ICMP, but neither TCP nor UDP: the host is up, its ports are blocked or it hangs"),
        NOTHING("no response to TCP or ICMP: host or network failure"),
        NO_TCP("no response to TCP, and ICMP is not permitted: host or network failure"),
        NOT_KNOWN("");

        final String words;

        Reach(String words) {
            this.words = words;
        }

        static Reach of(Facts facts) {
            boolean echoes = facts.icmp() == CheckOutcome.CHECK_ANSWERS;
            return switch (facts.tcp()) {
                case CHECK_SERVES -> SERVES;
                case CHECK_HANGS -> HANGS;
                case CHECK_ANSWERS -> CONNECTS;
                case CHECK_REFUSED -> echoes ? REFUSES_AND_ECHOES : REFUSES;
                case CHECK_SILENT, CHECK_NO_ROUTE -> silent(facts.icmp());
                default -> NOT_KNOWN;
            };
        }

        private static Reach silent(CheckOutcome icmp) {
            return switch (icmp) {
                case CHECK_ANSWERS -> ECHOES;
                case CHECK_SILENT, CHECK_NO_ROUTE -> NOTHING;
                case CHECK_NOT_PERMITTED -> NO_TCP;
                default -> NOT_KNOWN; // the echoes are under way
            };
        }
    }

    /** @param down nothing of UDP gets through, so that it is worth saying what of TCP does */
    private static String ofLink(MeshPicture picture, Finding finding, boolean down) {
        Pair pair = Pair.parse(finding.key());
        List<String> parts = new ArrayList<>();
        for (LinkId link : List.of(pair.forward(), pair.reverse())) {
            Optional<CheckEvidence> evidence = of(picture, link);
            if (evidence.isEmpty()) {
                continue;
            }
            Facts facts = Facts.of("", evidence.get());
            String way = picture.nameOf(link.from()) + " → " + picture.nameOf(link.to());
            if (down) {
                ofTcp(picture, link.to(), facts.tcp()).ifPresent(words -> parts.add(way + " " + words));
            }
            String path = evidence.get().check().getPath().getConclusion();
            if (!path.isEmpty() && isFaulty(picture, finding, link)) {
                parts.add(way + ": " + path);
            }
        }
        while (parts.size() > 1 && !ControlLimits.fitsAsEnding("; " + String.join("; ", parts))) {
            parts.remove(parts.size() - 1);
        }
        return String.join("; ", parts);
    }

    /** A traceroute in the healthy direction loses its replies, and so finds a loss that is not there. */
    private static boolean isFaulty(MeshPicture picture, Finding finding, LinkId link) {
        return !"one_way".equals(finding.labels().get("direction"))
                || picture.nameOf(link.from()).equals(finding.labels().get("from"));
    }

    private static Optional<String> ofTcp(MeshPicture picture, NodeId to, CheckOutcome tcp) {
        return switch (tcp) {
            case CHECK_SERVES, CHECK_ANSWERS, CHECK_HANGS ->
                Optional.of("TCP gets through, probes do not"
                        + picture.membership()
                                .member(to)
                                .filter(member -> member.state() == MemberState.ALIVE) // by datagrams, to another port
                                .map(member -> ": is UDP port "
                                        + member.profile().ports().stamp() + " open?")
                                .orElse(""));
            case CHECK_REFUSED -> Optional.of("TCP is refused");
            case CHECK_SILENT -> Optional.of("TCP does not get through either");
            case CHECK_NO_ROUTE -> Optional.of("TCP has no route");
            default -> Optional.empty();
        };
    }

    private static Optional<CheckEvidence> of(MeshPicture picture, LinkId link) {
        return picture.checks().getOrDefault(link.to(), List.of()).stream()
                .filter(evidence -> evidence.reporter().equals(link.from()) && picture.isCounted(link.from()))
                .findFirst();
    }
}
