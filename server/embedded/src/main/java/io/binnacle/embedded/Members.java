package io.binnacle.embedded;

import io.binnacle.base.Check;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.HttpTarget;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The members of a cluster and what they do together. Its monitor is the cluster's lock, held for every change. */
final class Members {

    private static final int SWEEPS_MAX = 10;

    private final List<LocalNode> all = new CopyOnWriteArrayList<>();
    private boolean closed;

    void add(MemberPlan plan) {
        all.add(new LocalNode(plan, this));
    }

    List<LocalNode> all() {
        return List.copyOf(all);
    }

    boolean isCutOff(HttpTarget target) {
        for (LocalNode member : all) {
            if (member.isCutOffAt(target)) return true;
        }
        return false;
    }

    /**
     * Starts those of the given members that are stopped. None can get ready without a majority, so only then it waits.
     */
    synchronized void start(List<LocalNode> wanted) {
        if (closed) throw new IllegalStateException("the cluster is closed");
        boolean leaderless = !hasMajority();
        for (LocalNode member : wanted) member.launch();
        if (!hasMajority()) return;
        List<LocalNode> connected = connected();
        Runnable elect = () -> {
            if (leaderless)
                connected
                        .get(connected.size() - 1)
                        .opened()
                        .ifPresent(last -> last.raft().campaign());
        };
        Wait.until(
                "the members to serve clients",
                () -> connected.stream().filter(LocalNode::isReady).count() == connected.size(),
                elect);
    }

    /** Stops every member, even if one of them fails to. */
    synchronized void stop() {
        RuntimeException first = null;
        for (LocalNode member : all) {
            try {
                member.shutDown(false);
            } catch (RuntimeException failed) {
                if (first == null) {
                    first = failed;
                } else {
                    first.addSuppressed(failed);
                }
            }
        }
        if (first != null) throw first;
    }

    /** Forbids further starts. Returns false if that was done before. */
    synchronized boolean retire() {
        boolean first = !closed;
        closed = true;
        return first;
    }

    List<LocalNode> connected() {
        return all.stream()
                .filter(member -> member.isAwake() && (all.size() == 1 || !member.isCutOff()))
                .toList();
    }

    boolean hasMajority() {
        List<LocalNode> connected = connected();
        // Fewer vote once members were removed.
        long voters = connected.stream()
                .flatMap(member -> member.opened().stream())
                .filter(member -> member.health().isReady())
                .mapToLong(member -> member.membership().voters())
                .min()
                .orElse(all.size());
        return 2L * connected.size() > Math.min(voters, all.size());
    }

    LocalNode leader() {
        AtomicReference<@Nullable LocalNode> found = new AtomicReference<>();
        Wait.until("a leader", () -> {
            found.set(agreedLeader());
            return found.get() != null;
        });
        return Check.present(found.get());
    }

    /** The member that all connected members follow, once it has applied an entry of its own term. */
    @Nullable
    LocalNode agreedLeader() {
        if (!hasMajority()) throw new IllegalStateException("no leader without a majority: " + all);
        List<LocalNode> connected = connected();
        for (LocalNode candidate : connected) {
            LocalMember local = candidate.opened().orElse(null);
            if (local == null) return null;
            boolean followed = connected.stream()
                    .allMatch(member -> member.opened()
                            .filter(open -> open.raft().leadership().leader() == local.id())
                            .isPresent());
            if (followed
                    && local.published().appliedTerm()
                            == local.raft().leadership().term()) {
                return candidate;
            }
        }
        return null;
    }

    synchronized void heal() {
        all.forEach(LocalNode::clearFaults);
        start(all);
        leader();
    }

    synchronized void reset() {
        if (wereChanged()) {
            if (!all.stream().allMatch(LocalNode::isInMemory)) {
                throw new IllegalStateException("cannot reset a cluster on disk after members were added or removed");
            }
            stop();
            all.forEach(LocalNode::wipe);
        }
        heal();
        Refusal refusal = null;
        for (int sweeps = 0; sweeps < SWEEPS_MAX; sweeps++) {
            refusal = new Sweep(
                            leader().local(), all.stream().map(LocalNode::local).toList())
                    .run();
            if (refusal == null) return;
        }
        throw new IllegalStateException("cannot reset the cluster: " + refusal);
    }

    private boolean wereChanged() {
        Set<Long> ours = all.stream().map(LocalNode::id).collect(Collectors.toSet());
        return all.stream()
                .flatMap(member -> member.opened().stream())
                .filter(member -> member.health().isReady())
                .anyMatch(member -> !ours.equals(
                        member.membership().members().stream().map(Member::id).collect(Collectors.toSet())));
    }
}
