package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.InternalAuthenticateRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Outcome;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests watchers that start at a nonexistent revision, or before their member can identify the caller. */
class WatchStartsTest {

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    private static WatchCreateRequest from(long revision) {
        return WatchCreateRequest.newBuilder()
                .setKey(Script.utf8("k"))
                .setStartRevision(revision)
                .build();
    }

    /** Known etcd bug: catching such a watcher up from that revision crashed the member. */
    @Test
    void aWatcherFromBelowZeroIsRefusedAndOthersOfItsStreamGoOn() throws Exception {
        Script script = new Script(61, 1, 10_000);
        Host host = script.hosts.getFirst();

        Watching watching = script.watch(host, 1, from(-1), from(0), from(Long.MIN_VALUE));
        long written = script.put(host, "k", "v");

        script.until("the event comes", () -> !watching.events().isEmpty());
        assertThat(watching.revisions()).containsExactly(written);
        assertThat(watching.cancelled())
                .hasSize(2)
                .allMatch(refused -> refused.getCreated() && refused.getWatchId() == -1);
    }

    @Test
    void aWatcherThatEndedByACompactionHoldsBackNoProgressOfOthers() throws Exception {
        Script script = new Script(62, 1, 10_000);
        Host host = script.hosts.getFirst();
        script.puts(host, "k", 10);
        script.compact(host, 8);
        Watching watching = script.watch(host, 1, from(2), from(0));
        script.until(
                "the first is told of the compaction",
                () -> watching.cancelled().size() == 1);

        watching.askProgress();

        script.until("progress is reported", () -> !watching.progress().isEmpty());
        assertThat(watching.progress().getFirst().getHeader().getRevision())
                .isEqualTo(script.get(host, "k").getHeader().getRevision());
        Watching ended = script.watch(host, 2, from(2));
        script.until("it is told of the compaction", () -> ended.cancelled().size() == 1);
        ended.askProgress();
        script.run(Script.SECOND);
        assertThat(ended.progress()).as("nobody is left to hear it").isEmpty();
    }

    private static Bytes propose(Script script, Kind kind, MessageLite request) {
        Host leader = script.leader();
        Outcome[] outcome = new Outcome[1];
        Identity root =
                new Identity("root", script.member(leader).published().auth().revision());
        script.member(leader).proposals().propose(kind, Bytes.of(request.toByteArray()), root, got -> outcome[0] = got);
        while (outcome[0] == null) script.run(10_000);
        if (outcome[0] instanceof Outcome.Done(long _, Bytes body)) return body;
        throw new AssertionError(kind + ": " + outcome[0]);
    }

    /**
     * A client that logs in at one member and immediately calls another must not get an invalid-token error. One whose
     * entry will never come must get it soon.
     */
    @Test
    void aStreamWhoseTokenItsMemberHasNotHeardOfYetWaitsOnlyUntilItHasCaughtUp() throws Exception {
        Script script = new Script(63, 3, 10_000);
        propose(
                script,
                Kind.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName("root").build());
        propose(
                script,
                Kind.AUTH_USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName("root")
                        .setHashedPassword("aGFzaA==")
                        .setOptions(UserAddOptions.getDefaultInstance())
                        .build());
        propose(
                script,
                Kind.AUTH_USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        propose(script, Kind.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
        script.run(Script.SECOND);
        Host follower = script.follower();

        InternalAuthenticateRequest login = InternalAuthenticateRequest.newBuilder()
                .setName("root")
                .setSimpleToken("token-of-root")
                .build();
        String token = AuthenticateResponse.parseFrom(
                        propose(script, Kind.AUTHENTICATE, login).asByteBuffer())
                .getToken();
        long behind = script.member(script.leader()).published().appliedIndex()
                - script.member(follower).published().appliedIndex();
        Watching watching = new Watching(script, follower, 1, Metadata.of("token", token), from(0));

        assertThat(behind).as("entries that the member has still to apply").isPositive();
        assertThat(watching.end).isNull();
        assertThat(watching.cancelled()).isEmpty();

        long began = script.world.now();
        Watching stale = new Watching(script, follower, 2, Metadata.of("token", "before-a-restore.1000000"), from(0));
        assertThat(stale.cancelled())
                .singleElement()
                .matches(refused -> refused.getCancelReason().contains("invalid auth token"));
        assertThat(script.world.now() - began).isLessThan(Script.SECOND);
    }
}
