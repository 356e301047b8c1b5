package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.status.AutopilotStatus.Taken;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.consensus.ConsensusProbe;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.RaftControl;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Calls the members of a {@link Script} beneath their gRPC services, with no network between test and member. */
final class CoreCalls {

    /** A proposal, with its outcome once it has one. */
    static final class Write {
        @Nullable
        Outcome outcome;

        boolean done() {
            return outcome != null;
        }

        boolean succeeded() {
            return outcome instanceof Outcome.Done;
        }
    }

    /** A linearizable read of one key. */
    static final class Read {
        boolean done;

        @Nullable
        String value;

        @Nullable
        Refusal refusal;
    }

    private final Script script;

    CoreCalls(Script script) {
        this.script = script;
    }

    /** Proposes a request in root's name. */
    Write propose(Host host, MessageLite.Builder request) {
        Write write = new Write();
        Identity root = new Identity("root", script.published(host).auth().revision());
        propose(host, request, root, outcome -> write.outcome = outcome);
        return write;
    }

    void propose(Host host, MessageLite.Builder request, Identity caller, Completion then) {
        Bytes encoded = Bytes.of(request.build().toByteArray());
        script.member(host).proposals().propose(kindOf(request), encoded, caller, then);
    }

    /** Each kind of entry is named after its request, as {@code LEASE_GRANT} is after {@code LeaseGrantRequest}. */
    static Kind kindOf(MessageLite.Builder request) {
        String name = request.build().getClass().getSimpleName().replaceAll("^Internal|Request$", "");
        return Kind.valueOf(name.replaceAll("\\B([A-Z])", "_$1").toUpperCase(Locale.ROOT));
    }

    /** Proposes a request on the leader, and returns the response as soon as the leader has applied it. */
    Bytes commit(MessageLite.Builder request) {
        Write write = propose(script.leader(), request);
        while (!write.done()) script.world.runNext(Long.MAX_VALUE); // a proposal has a deadline of its own
        if (write.outcome instanceof Outcome.Done done) return done.body();
        throw new AssertionError(kindOf(request) + ": " + write.outcome);
    }

    /** Adds a user with a role of the same name. */
    void addUser(String name) {
        commit(AuthRoleAddRequest.newBuilder().setName(name));
        commit(AuthUserAddRequest.newBuilder().setName(name).setHashedPassword("aGFzaA=="));
        commit(AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name));
    }

    /** Adds the user root, and turns authentication on. */
    void enableAuth() {
        addUser("root");
        commit(AuthEnableRequest.newBuilder());
    }

    /** Logs a user in on the leader, and returns the token. */
    String logIn(String user) throws InvalidProtocolBufferException {
        var login = InternalAuthenticateRequest.newBuilder().setName(user).setSimpleToken("token-of-" + user);
        return AuthenticateResponse.parseFrom(commit(login).asByteBuffer()).getToken();
    }

    Write put(Host host, String key, String value) {
        return propose(host, ApiCalls.putOf(key, value).toBuilder());
    }

    /** Puts the keys k0, k1 and so on at once, each with its number after the value. All must succeed. */
    void putAll(Host through, int count, String value) {
        List<Write> puts = new ArrayList<>();
        for (int at = 0; at < count; at++) puts.add(put(through, "k" + at, value + "-" + at));
        script.until("all puts are answered", () -> puts.stream().allMatch(Write::done));
        assertThat(puts).allMatch(Write::succeeded);
    }

    Read read(Host host, String key) {
        Read read = new Read();
        Runnable ready = () -> {
            read.done = true;
            read.value = value(host, key);
        };
        script.member(host).raft().readBarrier(ready, why -> {
            read.done = true;
            read.refusal = why;
        });
        return read;
    }

    /** Proposes a change of the membership that any leader may take. */
    Write proposeChange(Host through, ConfChangeType type, long id, @Nullable Bytes context) {
        Write write = new Write();
        RaftControl raft = script.member(through).raft();
        raft.proposeConfChange(type, id, context, Leadership.ANY_TERM, Long.MAX_VALUE, got -> write.outcome = got);
        return write;
    }

    /** Changes the membership, which must succeed. */
    void change(Host through, ConfChangeType type, long id, @Nullable Bytes context) {
        Write write = proposeChange(through, type, id, context);
        script.until("the membership has changed", write::done);
        assertThat(write.outcome).isInstanceOf(Outcome.Done.class);
    }

    /** Makes a leader append its own removal, as it does when no other member takes over in time. */
    void appendOwnRemoval(Host leader) {
        raft(leader)
                .proposeConfChange(new ConfChange(
                        77, true, ConfChangeType.REMOVE_NODE, raft(leader).id(), null));
        script.member(leader).agents().wakeCore();
    }

    RaftNode raft(Host host) {
        return ConsensusProbe.raft(script.member(host));
    }

    /** Waits until the leader knows that a member has all of its log. */
    void awaitMatch(long id) {
        RaftNode leader = raft(script.leader());
        script.until("it has all of the log", () -> leader.match(id) == leader.lastIndex());
    }

    /** Proposes a change of the membership that gives a member the peer URLs it already has. */
    void update(Host host, long timeoutNanos, Completion then) {
        LocalMember member = script.member(host);
        Bytes same = new Member(member.id(), listing(host).peerUrls(), false, "", List.of()).toJson();
        long deadline = member.clock().nanoTime() + timeoutNanos;
        member.raft()
                .proposeConfChange(ConfChangeType.UPDATE_NODE, member.id(), same, Leadership.ANY_TERM, deadline, then);
    }

    /** The context of the change that adds a learner on the host with this number. */
    static Bytes learner(long id, int host) {
        return new Member(id, List.of(Setups.peerUrl(host)), true, "", List.of()).toJson();
    }

    /** The context of the change that promotes a learner. */
    static Bytes promotion(long id) {
        return Bytes.utf8("{\"id\":" + id + ",\"peerURLs\":null,\"isPromote\":true}");
    }

    /** A member as it lists itself. */
    Member listing(Host host) {
        LocalMember member = script.member(host);
        return Check.present(member.membership().member(member.id()));
    }

    /** What the member's autopilot has done lately. */
    List<String> actions(Host host) {
        return script.member(host).autopilot().recent().stream()
                .map(Taken::action)
                .toList();
    }

    List<AlarmMember> alarms(Host host) {
        return script.published(host).alarms().raised();
    }

    long applied(Host host) {
        return script.published(host).appliedIndex();
    }

    long hash(Host host) {
        return ((HashAnswer.Hash) script.member(host).database().hash(0)).hash();
    }

    /** A serializable read. */
    @Nullable
    String value(Host host, String key) {
        Published now = script.member(host).database().hold();
        try {
            KeyValue found = KvExecutor.pair(now.kv(), Bytes.utf8(key), now.kv().revision());
            return found == null ? null : found.value().toUtf8();
        } finally {
            now.kv().release();
        }
    }

    /** Stalls the agent with this name for the given time, or until {@link Host#resume}. */
    void stall(Host host, String agent, long nanos) {
        Life life = Check.present(host.life());
        var named = life.agents().stream().filter(each -> each.name().equals(agent));
        life.hold(named.findFirst().orElseThrow(), nanos);
    }

    /** Stalls the commits of a member's database until {@link Host#resume}. */
    void stallCommits(Host host) {
        stall(host, script.member(host).database().backend().committer().name(), TimeUnit.DAYS.toNanos(1));
    }

    /**
     * Waits until every member has applied everything that any member committed. This includes writes acknowledged
     * before a cluster-wide power loss, which a leader knows to be committed once it commits an entry in its own term.
     */
    void settle() {
        script.until("all have settled", () -> {
            Host leader = script.leading();
            if (leader == null || !raft(leader).leadsWithCommit()) return false;
            long committed = script.running().stream()
                    .mapToLong(host -> script.member(host).raft().committed())
                    .max()
                    .orElse(0);
            return script.running().stream().allMatch(host -> applied(host) >= committed);
        });
    }

    /** Stops a member gracefully, and starts it with another autopilot. Waits until all serve. */
    void restart(Host host, AutopilotSettings autopilot) throws Exception {
        host.stop();
        host.autopilot = autopilot;
        script.start(host);
        script.awaitReady();
    }

    /** Cuts the power of these hosts, and starts them on sound disks. Waits until all serve. */
    void powerCycle(Host... hosts) {
        for (Host host : hosts) {
            host.disk().faults(_ -> null);
            host.kill(true);
        }
        for (Host host : hosts) script.start(host);
        assertThat(script.deaths).as("failed starts").doesNotContainKeys(hosts);
        script.awaitReady();
    }
}
