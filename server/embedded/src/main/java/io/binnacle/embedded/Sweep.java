package io.binnacle.embedded;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AuthDisableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthUserDeleteRequest;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.backend.Backend;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Lease;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Empties a cluster through its log, so that clients keep their connections. Confined to the calling thread. */
final class Sweep {

    /** Well below the apply lag at which a member refuses proposals. */
    private static final int IN_FLIGHT_MAX = 1000;

    private static final ByteString EVERY_KEY = ByteString.copyFrom(new byte[1]);

    private final LocalMember leader;
    private final List<LocalMember> members;
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile @Nullable Refusal refusal;

    Sweep(LocalMember leader, List<LocalMember> members) {
        this.leader = leader;
        this.members = members;
    }

    /** Returns why a step was refused, as during an election, or null if the cluster is now empty. */
    @Nullable
    Refusal run() {
        catchUp();
        AuthView auth = leader.published().auth();
        if (auth.enabled()) propose(Kind.AUTH_DISABLE, AuthDisableRequest.newBuilder());
        for (String user : auth.users().keySet()) {
            propose(Kind.AUTH_USER_DELETE, AuthUserDeleteRequest.newBuilder().setName(user));
        }
        for (String role : auth.roles().keySet()) {
            propose(Kind.AUTH_ROLE_DELETE, AuthRoleDeleteRequest.newBuilder().setRole(role));
        }
        for (AlarmMember alarm : leader.published().alarms().raised()) {
            propose(
                    Kind.ALARM,
                    AlarmRequest.newBuilder()
                            .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                            .setMemberID(alarm.getMemberID())
                            .setAlarmValue(alarm.getAlarmValue()));
        }
        propose(
                Kind.DELETE_RANGE,
                DeleteRangeRequest.newBuilder().setKey(EVERY_KEY).setRangeEnd(EVERY_KEY));
        for (Lease lease : List.copyOf(leader.published().leases().all())) {
            propose(Kind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(lease.id()));
        }
        settle();
        if (leader.published().kv().revision() > 1) dropHistory();
        catchUp();
        return refusal;
    }

    /** The quota counts free pages too, so a database that has come near it is also shrunk. */
    private void dropHistory() {
        CompactionRequest.Builder compaction = CompactionRequest.newBuilder()
                .setRevision(leader.published().kv().revision());
        propose(Kind.COMPACTION, compaction);
        settle();
        for (LocalMember member : members) {
            Backend backend = member.database().backend(); // its file does not show the writes that wait for a commit
            if (member.database().quota().admits(Math.max(backend.sizeBytes(), backend.usedBytes()))) continue;
            propose(member, Kind.COMPACTION, compaction.setPhysical(true)); // answered once the member has finished it
            settle();
            DefragmentJob job = member.database().defragment();
            Wait.until("a defragmentation", () -> job.state() != DefragmentJob.State.RUNNING);
            if (job.state() != DefragmentJob.State.DONE) {
                throw new IllegalStateException("cannot reset: defragmentation " + job.state());
            }
        }
    }

    private void propose(Kind kind, MessageLite.Builder request) {
        propose(leader, kind, request);
    }

    private void propose(LocalMember member, Kind kind, MessageLite.Builder request) {
        if (inFlight.get() >= IN_FLIGHT_MAX) settle();
        inFlight.incrementAndGet();
        Identity root = new Identity(AuthView.ROOT, member.published().auth().revision());
        member.proposals().propose(kind, Bytes.of(request.build().toByteArray()), root, outcome -> {
            if (outcome instanceof Outcome.Refused refused
                    && refused.why() != Refusal.LEASE_NOT_FOUND
                    && refused.why() != Refusal.COMPACTED) {
                refusal = refused.why();
            }
            inFlight.decrementAndGet();
        });
    }

    /** Waits until every member has applied all that is committed. */
    private void catchUp() {
        for (LocalMember member : members) {
            inFlight.incrementAndGet();
            member.raft().readBarrier(() -> inFlight.decrementAndGet(), why -> {
                refusal = why;
                inFlight.decrementAndGet();
            });
        }
        settle();
    }

    private void settle() {
        Wait.until("the cluster to be emptied", () -> inFlight.get() == 0);
    }
}
