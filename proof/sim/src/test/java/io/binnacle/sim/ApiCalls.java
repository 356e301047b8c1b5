package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static io.binnacle.sim.Script.utf8;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveResponse;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import org.jspecify.annotations.Nullable;

/**
 * Shorthands for the gRPC requests that several tests of a {@link Script} make. Those that wait retry until they
 * succeed.
 */
record ApiCalls(Script script) {

    static PutRequest putOf(String key, String value) {
        return PutRequest.newBuilder().setKey(utf8(key)).setValue(utf8(value)).build();
    }

    static RangeRequest.Builder rangeOf(String key, String end) {
        return RangeRequest.newBuilder().setKey(utf8(key)).setRangeEnd(utf8(end));
    }

    Script.Pending<PutResponse> sendPut(Host host, String key, String value, long timeoutNanos) {
        return script.send(host, Rpc.put(), putOf(key, value), timeoutNanos);
    }

    /** Makes a single attempt, which may fail. */
    Answer<PutResponse> tryPut(Host host, String key, String value) {
        return script.ask(host, Rpc.put(), putOf(key, value));
    }

    RangeResponse range(Host host, RangeRequest.Builder range) {
        return script.must(host, Rpc.range(), range.build());
    }

    String value(Host host, String key) {
        return script.get(host, key).getKvs(0).getValue().toStringUtf8();
    }

    /** Deletes a range, or one key if the end is empty, and returns the revision. */
    long delete(Host host, String key, String end) {
        var request = DeleteRangeRequest.newBuilder().setKey(utf8(key)).setRangeEnd(utf8(end));
        return script.must(host, Rpc.delete(), request.build()).getHeader().getRevision();
    }

    /** Returns the lease's id, which the member chooses if it is given as 0. */
    long grant(Host host, long id, long seconds) {
        var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds);
        return script.must(host, Rpc.leaseGrant(), request.build()).getID();
    }

    static LeaseKeepAliveRequest renewal(long id) {
        return LeaseKeepAliveRequest.newBuilder().setID(id).build();
    }

    /** Returns the lease's new time to live, in seconds. */
    long keepAlive(Host host, long id) {
        return script.must(host, Rpc.leaseKeepAlive(), renewal(id)).getTTL();
    }

    LeaseRevokeResponse revoke(Host host, long id) {
        var request = LeaseRevokeRequest.newBuilder().setID(id);
        return script.must(host, Rpc.leaseRevoke(), request.build());
    }

    /** The addition of a member at the address of the host with this number. */
    static MemberAddRequest addition(int number, boolean learner) {
        return MemberAddRequest.newBuilder()
                .addPeerURLs(Setups.peerUrl(number))
                .setIsLearner(learner)
                .build();
    }

    /** Returns the new member's id. */
    long addMember(Host through, int number, boolean learner) {
        return script.must(through, Rpc.memberAdd(), addition(number, learner))
                .getMember()
                .getID();
    }

    void removeMember(Host through, long id) {
        var request = MemberRemoveRequest.newBuilder().setID(id);
        script.must(through, Rpc.memberRemove(), request.build());
    }

    /** The response of a call that must have succeeded. */
    static <T> T response(@Nullable Answer<T> answer) {
        if (answer instanceof Answer.Answered<T>(T response)) return response;
        throw new AssertionError("answered with " + answer);
    }

    /** Waits for the outcome of a call. */
    <T> Answer<T> await(Script.Pending<T> call) {
        script.until("the call is answered", () -> call.answer != null);
        return call.get();
    }

    Script.Pending<RangeResponse> sendGet(Host host, String key, long timeoutNanos) {
        return script.send(host, Rpc.range(), rangeOf(key, "").build(), timeoutNanos);
    }

    static RequestOp putOp(String key, String value) {
        return RequestOp.newBuilder().setRequestPut(putOf(key, value)).build();
    }

    Answer<TxnResponse> tryTxn(Host host, TxnRequest.Builder txn) {
        return script.ask(host, Rpc.txn(), txn.build());
    }

    Answer<LeaseTimeToLiveResponse> tryTimeToLive(Host host, long id) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id);
        return script.ask(host, Rpc.leaseTimeToLive(), request.build());
    }

    Script.Pending<MemberRemoveResponse> sendRemove(Host through, Host removed) {
        var request = MemberRemoveRequest.newBuilder().setID(script.id(removed));
        return script.send(through, Rpc.memberRemove(), request.build(), 30 * SECOND);
    }

    Script.Pending<MemberUpdateResponse> sendUpdate(Host through, long id, String peerUrl) {
        var request = MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(peerUrl);
        return script.send(through, Rpc.memberUpdate(), request.build(), 30 * SECOND);
    }

    static AlarmRequest.Builder raising(AlarmType alarm, long member) {
        return AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setAlarm(alarm)
                .setMemberID(member);
    }
}
