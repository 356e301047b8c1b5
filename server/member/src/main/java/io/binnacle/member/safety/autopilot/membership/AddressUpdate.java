package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Kind;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Response;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.config.MemberSetup.Timing;
import io.binnacle.raft.confchange.ConfChangeType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the peer URLs of a member that has restarted at a new address. This begins before the member is ready, since
 * a snapshot that it needs would go to the old address.
 *
 * <ol>
 *   <li>The member asks another voter for a dry run, once per election timeout.
 *   <li>That voter checks that the old address is silent and that the member answers at the new one.
 *   <li>After five dry runs in a row have passed, the member asks for the update itself.
 * </ol>
 *
 * <p>If the listed address changes once the member is ready, an operator is about to move it, and nothing is done.
 */
public final class AddressUpdate extends Duty {

    private static final Logger LOG = LoggerFactory.getLogger(AddressUpdate.class);
    /** How many election timeouts pass before it asks again for what could not be done. */
    private static final int RETRY_ELECTIONS = 5;

    private static final int REASONS_MAX = 8;

    private final PeerCalls calls;
    private final List<String> advertised;
    private final long electionNanos;

    private final Set<String> loggedReasons = new HashSet<>();

    /** Where the member is listed, until it is ready; then where it was listed at that time. */
    private List<String> from = List.of();

    private boolean wasReady;
    /** How often in a row the old address was found silent. */
    private int dryRunsPassed;

    private int attempts;

    public AddressUpdate(LocalMember member, PeerCalls calls) {
        super("address-update", member, member.setup().timing().electionNanos());
        this.calls = calls;
        this.advertised = member.setup().cluster().advertisePeerUrls();
        this.electionNanos = member.setup().timing().electionNanos();
        repeatIn(0);
    }

    @Override
    protected void turn() {
        if (wasReady) return;
        wasReady = member.health().isReady();
        from = listed();
    }

    @Override
    protected void round() {
        // Only another member can tell at which address this one is found.
        List<Member> voters = member.membership().otherVoters(member.id());
        if (voters.isEmpty() && member.setup().cluster().pod() != null) {
            updateAlone();
        } else if (!voters.isEmpty() && !MembershipRules.isSame(from, advertised) && from.equals(listed())) {
            ask(voters.get(Math.floorMod(attempts, voters.size())));
        } else if (wasReady) {
            from = advertised; // whatever is listed from now on is an operator's doing
        }
    }

    /** A pod that is the sole voter has nobody to ask, and new pods will look for it where it is listed. */
    private void updateAlone() {
        if (!leads() || !wasReady || MembershipRules.isSame(listed(), advertised)) return;
        if (!member.autopilot().take(Action.UPDATE_ADDRESS, "this pod is now at " + advertised.getFirst())) return;
        Bytes moved = new Member(member.id(), advertised, false, "", List.of()).toJson();
        long deadlineNanos = member.clock().nanoTime() + member.setup().timing().requestTimeoutNanos();
        Consumer<Outcome> ended = await(outcome -> {}); // the next round sees what it did
        member.raft()
                .proposeConfChange(
                        ConfChangeType.UPDATE_NODE, member.id(), moved, term(), deadlineNanos, ended::accept);
    }

    private List<String> listed() {
        Member self = member.membership().member(member.id());
        return self == null ? advertised : self.peerUrls();
    }

    private void ask(Member voter) {
        MembershipRequest request = new MembershipRequest.Move(
                member.id(), from, advertised, dryRunsPassed < MembershipRules.SILENT_ELECTIONS);
        request.send(
                calls,
                voter.peerUrls(),
                member.clusterId(),
                member.setup().timing().requestTimeoutNanos() + 4 * electionNanos,
                await(answer -> repeatIn(onResponse(answer))));
    }

    /** Returns how long to wait, in nanoseconds. */
    private long onResponse(PeerAnswer answer) {
        Timing timing = member.setup().timing();
        Response decision = MembershipResponse.in(answer).decision();
        if (decision.kind() == Kind.READY || decision.kind() == Kind.GRANTED) {
            dryRunsPassed++;
            return timing.waitNanos(MembershipRules.SILENT_ELECTIONS) / MembershipRules.SILENT_ELECTIONS;
        }
        if (loggedReasons.size() < REASONS_MAX && loggedReasons.add(decision.reason())) {
            LOG.atWarn()
                    .addKeyValue("listed-peer-urls", from)
                    .addKeyValue("advertise-peer-urls", advertised)
                    .addKeyValue("reason", decision.reason())
                    .log("the cluster lists this member at another address, and a peer does not update it");
        }
        dryRunsPassed = 0;
        attempts++;
        return timing.waitNanos(RETRY_ELECTIONS);
    }
}
