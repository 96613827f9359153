package io.gossamer.mirror;

import io.gossamer.model.Member;
import io.gossamer.text.Durations;
import io.gossamer.text.Escape;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Says in {@code gossamer status} what has a copy, how far that lags, and whose copies this node holds. */
record CopyStatus(Set<String> feeds, CopySender sender, CopyHolder holder, Supplier<MirrorConfig> config) {
    String line() {
        String held = holder.all().stream()
                .filter(copy -> !copy.isAdopted())
                .map(copy ->
                        Escape.line(copy.origin().getName()) + (copy.manifest().getRetired() ? " (adopting)" : ""))
                .sorted()
                .collect(Collectors.joining(", "));
        return own() + (held.isEmpty() ? "" : "; holds " + held);
    }

    private String own() {
        if (!config.get().enabled()) {
            return "none, because mirror.enabled is false";
        }
        Member partner = sender.partner().orElse(null);
        if (partner == null) {
            return "none, because no other node can hold one" + obstacle();
        }
        List<String> incomplete =
                feeds.stream().filter(feed -> sender.lag(feed).isEmpty()).toList();
        return "on " + partner.name()
                + (incomplete.isEmpty()
                        ? ", at most " + Durations.format(lag()) + " behind"
                        : ", still without all " + String.join(", ", incomplete))
                + obstacle() + (config.get().everything() ? "" : "; none of spans and older logs");
    }

    private String obstacle() {
        return sender.obstacle().isEmpty() ? "" : " (" + Escape.line(sender.obstacle()) + ")";
    }

    private Duration lag() {
        return Duration.ofSeconds(1
                + feeds.stream()
                        .mapToLong(feed ->
                                sender.lag(feed).orElse(sender.sessionAge()).toSeconds())
                        .max()
                        .orElse(0));
    }

    /** A node without a possible partner has no problem that anybody could fix, and a first copy may take long. */
    List<String> problems() {
        boolean stuck = !sender.obstacle().isEmpty()
                || feeds.stream().allMatch(feed -> sender.lag(feed).isPresent());
        return config.get().enabled()
                        && stuck
                        && lag().compareTo(MirrorLimits.REPORTED_LAG) > 0
                        && !sender.candidates().isEmpty()
                ? List.of("This node's data has had no current copy for " + Durations.format(lag()) + obstacle()
                        + "; check the other nodes' disks and mirror.disk_max, or raise mirror.bytes_per_second_max")
                : List.of();
    }
}
