package io.binnacle.member.autopilot.membership;

import io.binnacle.member.apply.Member;
import io.binnacle.member.autopilot.membership.Ruling.Kind;
import io.binnacle.member.autopilot.membership.Ruling.Response;
import io.binnacle.member.cluster.Duty;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.cluster.PeerGuard;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.peer.PeerAnswer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the cluster list a member that has returned at a new address. It does not wait until the member is ready, since a
 * snapshot would go to the old address. If the listed address changes later, an operator is about to move the member.
 */
public final class AddressUpdate extends Duty {

    private static final Logger LOG = LoggerFactory.getLogger(AddressUpdate.class);
    /** How many election timeouts pass before it asks again for what could not be done. */
    private static final int RETRY_ELECTIONS = 5;

    private static final int REASONS_MAX = 8;

    private final PeerCalls calls;
    private final List<String> advertised;
    private final long electionNanos;

    private final Set<String> said = new HashSet<>();

    /** Where the member is listed, until it is ready; then where it was listed at that time. */
    private List<String> from = List.of();

    private boolean wasReady;
    /** How often in a row the old address was found silent. */
    private int silences;

    private int attempts;

    /** Sends its requests through {@code calls}. */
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
        List<Member> voters = voters();
        if (!voters.isEmpty() && !MembershipRules.isSame(from, advertised) && from.equals(listed())) {
            ask(voters.get(Math.floorMod(attempts, voters.size())));
        } else if (wasReady) {
            from = advertised; // whatever is listed from now on is an operator's doing
        }
    }

    private List<String> listed() {
        Member self = member.membership().member(member.id());
        return self == null ? advertised : self.peerUrls();
    }

    /** Only another member can tell at which address this one is found. */
    private List<Member> voters() {
        return member.membership().members().stream()
                .filter(each -> !each.learner() && each.id() != member.id())
                .toList();
    }

    private void ask(Member voter) {
        MembershipRequest request =
                new MembershipRequest.Move(member.id(), from, advertised, silences < MembershipRules.SILENT_ELECTIONS);
        calls.call(
                voter.peerUrls(),
                "POST",
                MembershipRoute.PATH,
                PeerGuard.headers(member.clusterId()),
                request.toBytes(),
                member.setup().timing().requestTimeoutNanos() + 4 * electionNanos,
                await(answer -> repeatIn(onResponse(answer) * electionNanos)));
    }

    /** Returns the number of election timeouts to wait. */
    private int onResponse(PeerAnswer heard) {
        Response ruling = MembershipResponse.in(heard).ruling();
        if (ruling.kind() == Kind.READY || ruling.kind() == Kind.GRANTED) {
            silences++;
            return 1;
        }
        if (said.size() < REASONS_MAX && said.add(ruling.reason())) {
            LOG.atWarn()
                    .addKeyValue("listed-peer-urls", from)
                    .addKeyValue("advertise-peer-urls", advertised)
                    .addKeyValue("reason", ruling.reason())
                    .log("the cluster lists this member at another address, and a peer does not update it");
        }
        silences = 0;
        attempts++;
        return RETRY_ELECTIONS;
    }
}
