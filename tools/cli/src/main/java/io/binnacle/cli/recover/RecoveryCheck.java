package io.binnacle.cli.recover;

import static io.binnacle.base.text.ReportText.forShell;
import static io.binnacle.base.text.ReportText.printable;
import static io.binnacle.cli.recover.Survivor.label;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.TextTable;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.health.LogEnd;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the state of every member whether it is safe to recover from this survivor. Pure.
 *
 * @param stopped where the logs of the other survivors end, by id, as the operator says
 * @param lost the ids that the operator has given up
 */
record RecoveryCheck(Survivor survivor, PeerLiveness peers, Map<Long, LogEnd> stopped, Set<Long> lost) {

    /** Reads the values of {@code --survivor} and {@code --lost}. */
    static RecoveryCheck of(Survivor survivor, PeerLiveness peers, List<String> survivors, List<String> lostNames)
            throws CommandFailure {
        Map<Long, LogEnd> stopped = new HashMap<>();
        for (String text : survivors) {
            int equals = text.lastIndexOf('=');
            LogEnd position = equals < 0 ? null : LogEnd.parse(text.substring(equals + 1));
            if (position == null) {
                throw CommandFailure.of(
                        1, "--survivor=" + text + ": want NAME=TERM/INDEX, as binnacle recover prints it on that host");
            }
            String name = text.substring(0, equals);
            if (!name.equals(label(survivor.self()))) {
                stopped.put(other(survivor, name), position);
            } else if (!position.equals(survivor.position())) {
                // Other hosts judge by the given position, so one of them might recover as well.
                throw CommandFailure.of(1, "--survivor=" + text + ": this log ends at " + survivor.position());
            }
        }
        Set<Long> lost = new HashSet<>();
        for (String name : lostNames) {
            long id = other(survivor, name);
            if (stopped.containsKey(id)) throw CommandFailure.of(1, name + " is in both --survivor and --lost");
            lost.add(id);
        }
        return new RecoveryCheck(survivor, peers, stopped, lost);
    }

    private static long other(Survivor survivor, String word) throws CommandFailure {
        List<Member> found = survivor.others().stream()
                .filter(each ->
                        each.givenName().equals(word) || Member.hex(each.id()).equals(word))
                .toList();
        if (found.size() == 1) return found.getFirst().id();
        String known = survivor.others().stream()
                .map(each -> each.givenName() + " (" + Member.hex(each.id()) + ")")
                .collect(Collectors.joining(", "));
        throw CommandFailure.of(1, printable(word + " is not exactly one of the other members: " + known));
    }

    /** Why the recovery must not go on, and what to do; null if it may. */
    @Nullable
    String refusal() {
        String self = label(survivor.self());
        if (peers.quorum()) {
            return "the cluster has a quorum, so a recovery would split it. Start " + self + ", or run binnacle member"
                    + " replace " + forShell(self);
        }
        if (2 * voters(this::survives) > voters(_ -> true)) {
            return "a majority of the voters has survived. Start them, and let them reach each other: nothing is lost";
        }
        if (!peers.running().isEmpty()) {
            return "stop " + names(each -> peers.running().contains(each.id()))
                    + " first, and run binnacle recover there" + " to learn where the log ends";
        }
        if (!peers.listening().isEmpty()) {
            return "something listens on the peer port of "
                    + names(each -> peers.listening().contains(each.id()))
                    + ". Stop it. If it is no member of this cluster, give --ignore-open-ports";
        }
        // The lowest id breaks a tie, or a script that runs on every host would make a cluster of each.
        Map<Long, LogEnd> ends = new HashMap<>(stopped);
        ends.put(survivor.self().id(), survivor.position());
        Member best = members()
                .filter(each -> ends.containsKey(each.id()))
                .max(Comparator.comparing((Member each) -> ends.get(each.id()))
                        .thenComparing(Member::id, (one, other) -> Long.compareUnsigned(other, one)))
                .orElseThrow();
        if (!best.equals(survivor.self())) {
            boolean equal = survivor.position().equals(ends.get(best.id()));
            return label(best) + (equal ? " has the same log, and only one may go on" : " has a newer log")
                    + ". Recover there, with " + ownFlag();
        }
        String unknown = names(each -> !survives(each) && !lost.contains(each.id()));
        if (unknown.isEmpty()) return null;
        return "say what became of " + unknown + ". For each directory that still exists, run binnacle recover on its"
                + " host, and give the --survivor that it prints. If they are all lost for good, give --lost="
                + forShell(names(each -> !survives(each)));
    }

    private boolean survives(Member member) {
        return member.equals(survivor.self())
                || stopped.containsKey(member.id())
                || peers.running().contains(member.id());
    }

    private Stream<Member> members() {
        return Stream.concat(Stream.of(survivor.self()), survivor.others().stream());
    }

    private long voters(Predicate<Member> which) {
        return members().filter(each -> !each.learner() && which.test(each)).count();
    }

    private String names(Predicate<Member> which) {
        return members().filter(which).map(Survivor::label).collect(Collectors.joining(","));
    }

    /** The flag that describes this survivor to a run on another host. */
    private String ownFlag() {
        return "--survivor=" + forShell(label(survivor.self()) + "=" + survivor.position());
    }

    /**
     * Whether an acknowledged write may be missing from all survivors. Such a write reached a majority, so the newest
     * surviving log has it unless a majority is lost. A lost learner counts as a voter, since this survivor may have
     * missed its promotion.
     */
    boolean mayLoseWrites() {
        long gone = members().filter(each -> !survives(each)).count();
        return 2 * gone > voters(_ -> true) || survivor.membershipChanges();
    }

    /** The members, and what a recovery would cost. */
    String report() {
        TextTable table = new TextTable("member", "role", "state", "log ends at");
        members().forEach(each -> {
            LogEnd end = each.equals(survivor.self()) ? survivor.position() : stopped.get(each.id());
            table.row(
                    printable(label(each)),
                    each.isStandby() ? "standby" : each.learner() ? "learner" : "voter",
                    state(each),
                    end == null ? "" : end.toString());
        });
        if (peers.quorum()) return table.text();
        String cost = mayLoseWrites()
                ? "Acknowledged writes that reached only " + names(each -> !survives(each)) + " would be lost. This log"
                        + " was last written at " + survivor.written()
                        + ". A restart or a vote writes to it too, so its data may be older."
                : "The newest surviving log has every acknowledged write, unless it is an old copy.";
        return table.text() + printable(cost) + "\n" + printable("To compare on another host: " + ownFlag()) + "\n";
    }

    private String state(Member member) {
        if (member.equals(survivor.self())) return "this directory";
        if (peers.running().contains(member.id())) return "running";
        if (peers.listening().contains(member.id())) return "listening";
        if (stopped.containsKey(member.id())) return "stopped";
        return lost.contains(member.id()) ? "lost" : "silent";
    }
}
