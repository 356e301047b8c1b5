package io.binnacle.member.membership;

import io.binnacle.io.Agent;
import io.binnacle.member.apply.Member;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.cluster.PeerGuard;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.membership.Ruling.Kind;
import io.binnacle.member.membership.Ruling.Word;
import io.binnacle.member.peer.PeerAnswer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The core agent of a member that may have returned at a new address. It need not be ready first: a snapshot would go
 * to the old address. A difference that arises once it is ready is an operator's update, which a restart will follow.
 */
public final class Arrival implements Agent {

    private static final Logger LOG = LoggerFactory.getLogger(Arrival.class);
    /** How many election timeouts pass before it asks again for what could not be done. */
    private static final int RETRY_ELECTIONS = 5;

    private static final int REASONS_MAX = 8;

    private final LocalMember member;
    private final PeerCalls calls;
    private final List<String> advertised;
    private final long electionNanos;
    private final AtomicReference<@Nullable PeerAnswer> response = new AtomicReference<>();
    private final Set<String> said = new HashSet<>();

    /** Where the member is listed, until it is ready; then where it was listed at that time. */
    private List<String> from = List.of();

    private boolean wasReady;
    /** How often in a row the old address was found silent. */
    private int silences;

    private int turn;
    private long dueNanos;

    /** Sends its petitions through {@code calls}. */
    public Arrival(LocalMember member, PeerCalls calls) {
        this.member = member;
        this.calls = calls;
        this.advertised = member.setup().cluster().advertisePeerUrls();
        this.electionNanos = member.setup().timing().electionNanos();
        this.dueNanos = member.clock().nanoTime();
    }

    @Override
    public String name() {
        return "arrival";
    }

    @Override
    public int doWork() {
        if (!wasReady) {
            wasReady = member.isReady();
            from = listed();
        }
        PeerAnswer heard = response.get() == null ? null : response.getAndSet(null);
        if (heard != null) dueNanos = member.clock().nanoTime() + hear(heard) * electionNanos;
        if (dueNanos == Long.MAX_VALUE || member.clock().nanoTime() - dueNanos < 0) return 0;
        List<Member> judges = judges();
        if (!judges.isEmpty() && !MembershipRules.isSame(from, advertised) && from.equals(listed())) {
            dueNanos = Long.MAX_VALUE;
            ask(judges.get(Math.floorMod(turn, judges.size())));
        } else {
            dueNanos = wasReady ? Long.MAX_VALUE : member.clock().nanoTime() + electionNanos;
        }
        return 1;
    }

    private List<String> listed() {
        Member self = member.membership().member(member.id());
        return self == null ? advertised : self.peerUrls();
    }

    /** Only another member can tell at which address this one is found. */
    private List<Member> judges() {
        return member.membership().members().stream()
                .filter(each -> !each.learner() && each.id() != member.id())
                .toList();
    }

    private void ask(Member judge) {
        Petition petition =
                new Petition.Move(member.id(), from, advertised, silences >= MembershipRules.SILENT_ELECTIONS);
        calls.call(
                judge.peerUrls(),
                "POST",
                PetitionRoute.PATH,
                PeerGuard.headers(member.clusterId()),
                petition.toBytes(),
                member.setup().timing().requestTimeoutNanos() + 4 * electionNanos,
                answer -> {
                    response.set(answer);
                    member.agents().wakeCore();
                });
    }

    /** Returns the number of election timeouts to wait. */
    private int hear(PeerAnswer heard) {
        Word word = Answer.in(heard).word();
        if (word.kind() == Kind.READY || word.kind() == Kind.GRANTED) {
            silences++;
            return 1;
        }
        if (said.size() < REASONS_MAX && said.add(word.reason())) {
            LOG.atWarn()
                    .addKeyValue("listed-peer-urls", from)
                    .addKeyValue("advertise-peer-urls", advertised)
                    .addKeyValue("reason", word.reason())
                    .log("the cluster lists this member at another address, and a peer does not update it");
        }
        silences = 0;
        turn++;
        return RETRY_ELECTIONS;
    }

    @Override
    public long nextDeadlineNanos() {
        return dueNanos;
    }
}
