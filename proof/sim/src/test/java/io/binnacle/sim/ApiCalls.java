package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static io.binnacle.sim.Script.utf8;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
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
import io.binnacle.sim.client.Rpc;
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
        return script.send(host, "KV/Put", putOf(key, value), PutResponse.parser(), timeoutNanos);
    }

    /** Makes a single attempt, which may fail. */
    Rpc.Answer<PutResponse> tryPut(Host host, String key, String value) {
        return script.ask(host, "KV/Put", putOf(key, value), PutResponse.parser());
    }

    RangeResponse range(Host host, RangeRequest.Builder range) {
        return script.must(host, "KV/Range", range.build(), RangeResponse.parser());
    }

    String value(Host host, String key) {
        return script.get(host, key).getKvs(0).getValue().toStringUtf8();
    }

    /** Deletes a range, or one key if the end is empty, and returns the revision. */
    long delete(Host host, String key, String end) {
        var request = DeleteRangeRequest.newBuilder().setKey(utf8(key)).setRangeEnd(utf8(end));
        return script.must(host, "KV/DeleteRange", request.build(), DeleteRangeResponse.parser())
                .getHeader()
                .getRevision();
    }

    /** Returns the lease's id, which the member chooses if it is given as 0. */
    long grant(Host host, long id, long seconds) {
        var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds);
        return script.must(host, "Lease/LeaseGrant", request.build(), LeaseGrantResponse.parser())
                .getID();
    }

    /** Returns the lease's new time to live, in seconds. */
    long keepAlive(Host host, long id) {
        var request = LeaseKeepAliveRequest.newBuilder().setID(id);
        return script.must(host, "Lease/LeaseKeepAlive", request.build(), LeaseKeepAliveResponse.parser())
                .getTTL();
    }

    LeaseRevokeResponse revoke(Host host, long id) {
        var request = LeaseRevokeRequest.newBuilder().setID(id);
        return script.must(host, "Lease/LeaseRevoke", request.build(), LeaseRevokeResponse.parser());
    }

    /** Adds a member at the address of the host with this number, and returns its id. */
    long addMember(Host through, int number, boolean learner) {
        var request = MemberAddRequest.newBuilder()
                .addPeerURLs(Setups.peerUrl(number))
                .setIsLearner(learner);
        return script.must(through, "Cluster/MemberAdd", request.build(), MemberAddResponse.parser())
                .getMember()
                .getID();
    }

    void removeMember(Host through, long id) {
        var request = MemberRemoveRequest.newBuilder().setID(id);
        script.must(through, "Cluster/MemberRemove", request.build(), MemberRemoveResponse.parser());
    }

    /** The response of a call that must have succeeded. */
    static <T> T response(Rpc.@Nullable Answer<T> answer) {
        if (answer instanceof Rpc.Answered<T>(T response)) return response;
        throw new AssertionError("answered with " + answer);
    }

    /** Waits for the outcome of a call. */
    <T> Rpc.Answer<T> await(Script.Pending<T> call) {
        script.until("the call is answered", () -> call.answer != null);
        return call.get();
    }

    Script.Pending<RangeResponse> sendGet(Host host, String key, long timeoutNanos) {
        return script.send(host, "KV/Range", rangeOf(key, "").build(), RangeResponse.parser(), timeoutNanos);
    }

    static RequestOp putOp(String key, String value) {
        return RequestOp.newBuilder().setRequestPut(putOf(key, value)).build();
    }

    Rpc.Answer<TxnResponse> tryTxn(Host host, TxnRequest.Builder txn) {
        return script.ask(host, "KV/Txn", txn.build(), TxnResponse.parser());
    }

    Rpc.Answer<LeaseTimeToLiveResponse> tryTimeToLive(Host host, long id) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id);
        return script.ask(host, "Lease/LeaseTimeToLive", request.build(), LeaseTimeToLiveResponse.parser());
    }

    Script.Pending<MemberRemoveResponse> sendRemove(Host through, Host removed) {
        var request = MemberRemoveRequest.newBuilder().setID(script.id(removed));
        return script.send(
                through, "Cluster/MemberRemove", request.build(), MemberRemoveResponse.parser(), 30 * SECOND);
    }

    Script.Pending<MemberUpdateResponse> sendUpdate(Host through, long id, String peerUrl) {
        var request = MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(peerUrl);
        return script.send(
                through, "Cluster/MemberUpdate", request.build(), MemberUpdateResponse.parser(), 30 * SECOND);
    }

    static AlarmRequest.Builder raising(AlarmType alarm, long member) {
        return AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setAlarm(alarm)
                .setMemberID(member);
    }
}
