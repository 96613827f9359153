package io.gossamer.diagnosis.render;

import io.gossamer.diagnosis.locate.Doubt;

/** Words the one line of a page that infers. What was measured stands in the other lines, so this one quotes nothing. */
public final class CauseText {
    private CauseText() {}

    /** As a clause. */
    static String of(Doubt doubt) {
        return switch (doubt) {
            case NONE -> "";
            case NOT_AWAITED -> "no caller is seen to wait for it";
            case OFF_TRAIL -> "the calls on the way to it show nothing";
            case NOT_SAMPLED -> "the sockets of its host have not been sampled yet";
            case ONLY_TIMING -> "a change alone explains only failures that outlast it";
            case RARE -> "its message is far rarer than the failures";
            case NOT_TRACED -> "the traces do not lead there";
        };
    }

    /** @param mechanism as in the field of that name */
    public static String of(String subject, String mechanism) {
        return switch (mechanism) {
            case "lost" -> "the host " + subject + " is unreachable";
            case "crashed" -> subject + " has crashed";
            case "halted" -> subject + " is halted by its platform";
            case "stopped" -> subject + " has stopped";
            case "frozen" -> subject + " is frozen";
            case "closed" -> subject + " no longer listens where it is called";
            case "blocked" -> subject + " is blocked";
            case "misdirected" -> subject + " calls an address where nothing answers";
            case "unresolved" -> "name lookups fail at " + subject;
            case "certificate" -> "the certificate of " + subject + " is rejected";
            case "unreachable" -> subject + " takes no connections";
            case "full_link" -> "the link " + subject + " is full";
            case "bad_link" -> "the link " + subject + " loses or delays packets";
            case "load" -> "too much " + subject;
            case "restarted" -> subject + " restarted";
            case "limit" -> subject + " is at a limit";
            case "crowded" -> subject + " has too many connections";
            case "hog" -> subject + " takes its host's processors";
            case "no_answer" -> subject + " does not answer in time";
            case "saturated", "busy" -> subject + " is overloaded";
            case "unready" -> subject + " fails its health check";
            case "changed" -> "a change of " + subject;
            default -> subject + " is failing";
        };
    }
}
