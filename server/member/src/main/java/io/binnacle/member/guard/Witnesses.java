package io.binnacle.member.guard;

import io.binnacle.base.MemberIds;
import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.Admission;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.MemberSetup;
import io.binnacle.member.guard.Questions.Testimony;
import io.binnacle.member.start.Losses;
import io.binnacle.member.transport.Caller;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Asks the peers what they know of this member, and learns how far they have come. Throws {@link Amnesia} if one knows
 * more of it than its log does. Confined to the core thread.
 */
final class Witnesses {

    private static final int WITNESSES_MAX = 128;
    /** A peer that is heard for this many election timeouts but cannot be asked is admitted: it cannot tell. */
    private static final int UNASKED_ELECTIONS_MAX = 15;

    private static final class Witness {
        List<String> advertised = List.of();
        boolean asking;
        long nextNanos;
        boolean vouched;
        boolean copy;
        /** The first and the last message of a run without long pauses. */
        long heardFromNanos;

        long heardNanos;

        Witness(long nowNanos) {
            nextNanos = nowNanos;
            heardFromNanos = nowNanos;
            heardNanos = nowNanos;
        }
    }

    private final LocalMember member;
    private final Admission admission;
    private final GuardFile file;
    private final Questions questions;
    private final Verdict verdict;
    private final Map<Long, Witness> witnesses = new TreeMap<>();

    Witnesses(LocalMember member, GuardFile file, Questions questions) {
        this.member = member;
        this.admission = member.consensus().admission();
        this.file = file;
        this.questions = questions;
        this.verdict = new Verdict(member, file);
    }

    /** Whether a peer that has sent a message has nothing against this member. Asks it if that is still open. */
    boolean vouches(long id) {
        Witness witness = witness(id);
        if (witness == null) return false;
        if (witness.vouched) return true;
        long now = member.clock().nanoTime();
        long electionNanos = member.setup().timing().electionNanos();
        if (now - witness.heardNanos > 3 * electionNanos) witness.heardFromNanos = now;
        witness.heardNanos = now;
        ask(id, witness);
        return now - witness.heardFromNanos > UNASKED_ELECTIONS_MAX * electionNanos;
    }

    /** A caller is up, and may have joined or moved while this member was away. */
    void called(Caller caller) {
        Witness witness = caller.clusterId() == member.clusterId() ? witness(caller.id()) : null;
        if (witness == null || witness.vouched) return;
        if (witness.advertised.isEmpty()) witness.nextNanos = member.clock().nanoTime();
        witness.advertised = caller.peerUrls();
        ask(caller.id(), witness);
    }

    /** Asks every peer that may have news. Once the member is ready, it knows all the peers that there are. */
    void askAll() {
        Set<Long> peers = admission.peers().keySet();
        if (member.isReady()) witnesses.keySet().retainAll(peers);
        peers.forEach(this::witness);
        long applied = member.published().appliedIndex();
        witnesses.forEach((id, witness) -> {
            if (!witness.vouched || file.isCopy() || file.progress().of(id) < applied) ask(id, witness);
        });
    }

    /** Whether a peer has said that it runs on a copy. */
    boolean isCopy(long id) {
        Witness witness = witnesses.get(id);
        return witness != null && witness.copy;
    }

    /** Where each peer may be reached, by id. */
    Map<Long, List<String>> urls() {
        Map<Long, List<String>> urls = new TreeMap<>();
        witnesses.forEach((id, witness) -> urls.put(id, urls(id, witness)));
        return urls;
    }

    private List<String> urls(long id, Witness witness) {
        Set<String> urls = new LinkedHashSet<>(admission.peers().getOrDefault(id, List.of()));
        urls.addAll(witness.advertised);
        return new ArrayList<>(urls);
    }

    private @Nullable Witness witness(long id) {
        if (witnesses.size() == WITNESSES_MAX) return witnesses.get(id);
        return witnesses.computeIfAbsent(
                id, unused -> new Witness(member.clock().nanoTime()));
    }

    private void ask(long id, Witness witness) {
        long now = member.clock().nanoTime();
        if (witness.asking || now - witness.nextNanos < 0) return;
        List<String> urls = urls(id, witness);
        if (urls.isEmpty()) return;
        witness.asking = true;
        witness.nextNanos = now + member.setup().timing().tickNanos();
        questions.testimony(id, urls, testimony -> {
            if (testimony != null) hear(id, witness, testimony);
            if (testimony == null || !admission.isBlank()) {
                answered(witness, testimony != null);
                return;
            }
            questions.members(member.clusterId(), urls, members -> {
                if (members != null) checkNeverRan(id, urls, members);
                answered(witness, members != null);
            });
        });
    }

    private void hear(long id, Witness witness, Testimony testimony) {
        long reached = testimony.progress().of(member.id());
        if (reached > admission.lastIndex()) {
            throw verdict.of(
                    member.id(),
                    urls(id, witness),
                    "member " + Member.hex(id) + " knows that it had applied entry " + reached
                            + ", but its log ends at " + admission.lastIndex());
        }
        witness.copy = testimony.copy();
        file.progress(file.progress()
                .merged(testimony.progress().only(admission.peers().keySet())));
    }

    /** etcd members can tell this much, too. */
    private void checkNeverRan(long id, List<String> urls, List<Member> members) {
        if (!admission.isBlank()) return;
        for (Member each : members) {
            if (!each.hasRun() || (each.id() != member.id() && !hasSucceededIt(each))) continue;
            throw verdict.of(
                    each.id(),
                    urls,
                    "member " + Member.hex(id) + " knows that it has already been"
                            + " bootstrapped, but its log holds nothing from that time");
        }
    }

    /** A founder that has rejoined and is wiped again gets its first id from its flags, and would stop as removed. */
    private boolean hasSucceededIt(Member listed) {
        MemberSetup setup = member.setup();
        List<String> own = setup.cluster().advertisePeerUrls();
        return new Losses(setup).rejoins()
                && listed.name().equals(setup.attributes().name())
                && member.id() == MemberIds.member(own, setup.cluster().initialClusterToken());
    }

    private void answered(Witness witness, boolean vouched) {
        witness.asking = false;
        if (!vouched || witness.vouched) return;
        witness.vouched = true;
        admission.reconsider();
    }
}
