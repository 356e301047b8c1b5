package io.binnacle.member.state.commands;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.LeaseCheckpointRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.Request;
import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.CompactionAnswer;
import io.binnacle.mvcc.CompactionJob;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.ResponseBody;
import io.binnacle.mvcc.WriteTxn;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies normal log entries sequentially. Apply agent only.
 *
 * <p>Every request goes through the same checks in the same order, as laid out in {@link #permitted}: alarms,
 * permissions, then the request itself. The quota is checked beforehand but reported afterwards, since an entry in the
 * log is applied regardless of its size.
 */
public final class Applier {

    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);

    private static final SemVer CHECKPOINTS_STORED_FROM = new SemVer(3, 6, 0);

    private final MvccStore store;
    private final KvExecutor kv;
    private final Leases leases;
    private final AuthStore auth;
    private final AuthCommands authCommands;
    private final Alarms alarms;
    private final Membership membership;
    private final ClusterCommands cluster;
    private final Quota quota;
    private final ApplyEvents events;

    /** Creates an applier over the given state, all of which is then owned by the apply agent. */
    public Applier(
            MvccStore store,
            KvExecutor kv,
            Leases leases,
            AuthStore auth,
            Alarms alarms,
            Membership membership,
            Quota quota,
            ApplyEvents events) {
        this.store = store;
        this.kv = kv;
        this.leases = leases;
        this.auth = auth;
        this.authCommands = new AuthCommands(auth);
        this.alarms = alarms;
        this.membership = membership;
        this.cluster = new ClusterCommands(membership, events);
        this.quota = quota;
        this.events = events;
    }

    /** An entry's outcome, plus the compaction it started if the response must wait for that to finish. */
    public record Applied(Outcome outcome, @Nullable CompactionJob physical) {
        Applied(Outcome outcome) {
            this(outcome, null);
        }
    }

    /**
     * Applies an entry that no earlier run has applied.
     *
     * @param answered whether a client on this member is waiting for the response
     * @param nowNanos the monotonic time, used for lease expiry on the leader
     * @throws UnreadableEntry if no etcd release would accept the entry as a request
     */
    public Applied apply(long index, RaftRequest request, boolean answered, long nowNanos) {
        Identity who = request.header() == null
                ? Identity.NONE
                : new Identity(request.header().username(), request.header().authRevision());
        try {
            return dated(permitted(index, request.kind(), request.request(), who, answered, nowNanos));
        } catch (ProtoFormatException | InvalidProtocolBufferException malformed) {
            throw new UnreadableEntry(index, request.kind() + ": " + malformed.getMessage(), malformed);
        }
    }

    /**
     * Gives a response the revision right after its own entry, since later entries may be applied before it is sent.
     * Only a response that waits for a compaction names the newest revision, as in etcd.
     */
    private Applied dated(Applied applied) {
        if (applied.physical() == null && applied.outcome() instanceof Outcome.Done done && done.revision() == 0) {
            return new Applied(new Outcome.Done(store.revision(), done.body()));
        }
        return applied;
    }

    private Applied permitted(
            long index, RaftRequest.Kind kind, Bytes request, Identity who, boolean answered, long nowNanos)
            throws InvalidProtocolBufferException {
        return switch (kind) {
            case PUT -> put(Put.decode(request), who);
            case TXN -> txn(Txn.decode(request), who, answered);
            case DELETE_RANGE -> deleteRange(DeleteRange.decode(request), who, answered);
            case COMPACTION -> compact(Compaction.decode(request));
            case LEASE_GRANT -> leaseGrant(OddText.parse(request, LeaseGrantRequest.parser()), nowNanos);
            case LEASE_REVOKE ->
                new Applied(leaseRevoke(
                        OddText.parse(request, LeaseRevokeRequest.parser()).getID(), who));
            case LEASE_CHECKPOINT -> leaseCheckpoint(OddText.parse(request, LeaseCheckpointRequest.parser()));
            case ALARM -> alarm(OddText.parse(request, AlarmRequest.parser()));
            case CLUSTER_VERSION_SET, CLUSTER_MEMBER_ATTR_SET, DOWNGRADE_INFO_SET ->
                new Applied(cluster.apply(kind, request));
            case LEGACY -> new Applied(cluster.applyLegacy(OddText.parse(request, Request.parser())));
            case NONE, RANGE, DOWNGRADE_VERSION_TEST -> new Applied(Outcome.OK);
            default -> new Applied(authCommands.apply(index, kind, request, who, nowNanos));
        };
    }

    private Applied put(Put put, Identity who) {
        Refusal refusal = alarms.active().refusal(true);
        if (refusal == null) refusal = permissions().put(who, put);
        if (refusal != null) return refused(refusal);
        boolean room = quota.admits(Quota.costOf(put));
        return afterWrite(changed(kv.put(put)), room);
    }

    private Applied txn(Txn txn, Identity who, boolean answered) {
        events.decoded(txn);
        Refusal refusal = alarms.active().refusal(Quota.hasPut(txn));
        if (refusal == null) refusal = permissions().txn(who, txn);
        if (refusal != null) return refused(refusal);
        boolean room = quota.admits(Quota.costOf(txn));
        return afterWrite(changed(kv.txn(txn, answered)), room);
    }

    private Applied deleteRange(DeleteRange delete, Identity who, boolean answered) {
        Refusal refusal = alarms.active().refusal(false);
        if (refusal == null) refusal = permissions().deleteRange(who, delete);
        return refusal != null ? refused(refusal) : new Applied(changed(kv.deleteRange(delete, answered)));
    }

    private Applied compact(Compaction compaction) {
        Refusal refusal = alarms.active().refusal(false);
        if (refusal != null) return refused(refusal);
        long at = compaction.revision();
        if (at > store.compactRevision() && at <= store.revision()) events.compacting(store);
        return switch (store.compact(at)) {
            case CompactionAnswer.Started(CompactionJob job) -> {
                LOG.atInfo().addKeyValue("revision", at).log("compact tree index");
                yield new Applied(Outcome.OK, compaction.physical() ? job : null);
            }
            case CompactionAnswer.Compacted(CompactionJob unfinished) ->
                new Applied(new Outcome.Refused(Refusal.COMPACTED), compaction.physical() ? unfinished : null);
            case CompactionAnswer.Future() -> refused(Refusal.FUTURE_REVISION);
        };
    }

    private Applied leaseGrant(LeaseGrantRequest request, long nowNanos) {
        Refusal refusal = alarms.active().refusal(true);
        if (refusal != null) return refused(refusal);
        boolean room = quota.admits(Quota.LEASE_BYTES);
        Outcome outcome = switch (leases.grant(request.getID(), request.getTTL(), nowNanos)) {
            case Leases.Grant.Granted(long ttl) ->
                Outcome.of(
                        LeaseGrantResponse.newBuilder().setID(request.getID()).setTTL(ttl));
            case Leases.Grant.Denied(Refusal why) -> new Outcome.Refused(why);
        };
        return afterWrite(outcome, room);
    }

    private Outcome leaseRevoke(long id, Identity who) {
        Refusal refusal = alarms.active().refusal(false);
        if (refusal == null) refusal = permissions().leaseKeys(who, id);
        if (refusal != null) return new Outcome.Refused(refusal);
        Lease lease = leases.find(id);
        if (lease == null) return new Outcome.Refused(Refusal.LEASE_NOT_FOUND);
        WriteTxn txn = store.write(leases);
        for (Bytes key : lease.keys()) { // sorted, so every member uses the same sub revisions
            txn.countDelete();
            txn.delete(key, id);
        }
        EventBatch batch = txn.end();
        leases.end(lease);
        if (!batch.isEmpty()) events.changed(batch);
        return Outcome.OK;
    }

    private Applied leaseCheckpoint(LeaseCheckpointRequest request) {
        SemVer version = membership.state().clusterVersion();
        boolean persist = version != null && !version.isBelow(CHECKPOINTS_STORED_FROM);
        request.getCheckpointsList()
                .forEach(checkpoint -> leases.checkpoint(checkpoint.getID(), checkpoint.getRemainingTTL(), persist));
        return new Applied(Outcome.OK);
    }

    private Applied alarm(AlarmRequest request) {
        AlarmResponse.Builder response = AlarmResponse.newBuilder();
        int type = request.getAlarmValue();
        AlarmMember named = AlarmMember.newBuilder()
                .setMemberID(request.getMemberID())
                .setAlarmValue(type)
                .build();
        switch (request.getAction()) {
            case GET -> response.addAllAlarms(alarms.of(type));
            case ACTIVATE -> {
                if (type != 0) response.addAlarms(alarms.activate(named));
            }
            case DEACTIVATE -> {
                if (alarms.deactivate(named)) response.addAlarms(named);
            }
            case UNRECOGNIZED -> {
                // crashes etcd on every replay; a no-op here
                return refused(Refusal.UNKNOWN_METHOD);
            }
        }
        return new Applied(Outcome.of(response));
    }

    private Permissions permissions() {
        return new Permissions(auth.view(), leases);
    }

    /** Notifies watchers and converts the store's outcome to ours. */
    private Outcome changed(io.binnacle.mvcc.Outcome outcome) {
        return switch (outcome) {
            case io.binnacle.mvcc.Outcome.Refused(var why) -> new Outcome.Refused(KvRefusals.of(why));
            case io.binnacle.mvcc.Outcome.Done done -> {
                if (!done.events().isEmpty()) events.changed(done.events());
                yield new Outcome.Done(
                        done.headerRevision(), ((ResponseBody.Whole) done.body()).bytes(), done.answer());
            }
        };
    }

    /** A write that exceeds the quota is still applied, but its client gets a no-space error. */
    private Applied afterWrite(Outcome outcome, boolean room) {
        if (room || outcome instanceof Outcome.Refused) return new Applied(outcome);
        if (!alarms.active().noSpace()) events.quotaExceeded();
        return refused(Refusal.NO_SPACE);
    }

    private static Applied refused(Refusal why) {
        return new Applied(new Outcome.Refused(why));
    }
}
