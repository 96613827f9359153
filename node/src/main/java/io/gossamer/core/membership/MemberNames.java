package io.gossamer.core.membership;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the member that a user means. It never picks one of several equally good matches. */
public final class MemberNames {
    private MemberNames() {}

    /**
     * Tries the exact name, an id prefix, then the name in any letter case. A live node is preferred to a predecessor of the same name.
     *
     * @throws CallFailure if several members match; the message lists their ids
     */
    public static Optional<Member> find(MembershipView view, String nameOrId) {
        return find(view, nameOrId, true);
    }

    /** With {@code preferLive} false, the predecessor is preferred instead, as when forgetting a node. */
    public static Optional<Member> find(MembershipView view, String nameOrId, boolean preferLive) {
        String text = nameOrId.strip();
        String prefix = text.toLowerCase(Locale.ROOT);
        List<Member> found =
                present(view).filter(member -> member.name().equals(text)).toList();
        if (found.isEmpty() && text.length() >= MemberDirectory.ID_LENGTH_MIN) {
            found = view.members().stream()
                    .filter(member -> member.id().toString().startsWith(prefix))
                    .toList();
        }
        if (found.isEmpty()) {
            found = present(view)
                    .filter(member -> member.name().equalsIgnoreCase(text))
                    .toList();
        }
        List<Member> preferred = found.stream()
                .filter(member -> member.state().isCounted() == preferLive)
                .toList();
        if (preferred.size() == 1 && found.stream().map(Member::name).distinct().count() == 1) {
            return Optional.of(preferred.get(0));
        }
        if (found.size() > 1) {
            throw CallFailure.invalid(
                    "'" + text + "' matches " + found.size() + " nodes",
                    "use an id: "
                            + found.stream()
                                    .limit(8)
                                    .map(member -> member.id() + " (" + member.name() + " at "
                                            + member.profile().host() + ")")
                                    .collect(Collectors.joining(", ")));
        }
        return found.stream().findFirst();
    }

    /** The name in the letter case that members use, if that is unique; otherwise the name as given. */
    public static String spelling(MembershipView view, String name) {
        List<String> spellings = present(view)
                .map(Member::name)
                .filter(name::equalsIgnoreCase)
                .distinct()
                .toList();
        return spellings.size() == 1 ? spellings.get(0) : name;
    }

    private static Stream<Member> present(MembershipView view) {
        return view.members().stream().filter(member -> member.state() != MemberState.LEFT);
    }
}
