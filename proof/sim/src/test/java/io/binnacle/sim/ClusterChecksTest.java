package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AuthDisableRequest;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.leasepb.Lease;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.check.FileCheck;
import io.binnacle.sim.check.KvHistory;
import io.binnacle.sim.check.RightsCheck;
import io.binnacle.sim.client.Access;
import io.binnacle.sim.client.Insistent;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The checks that need a running cluster find what is wrong with it. */
class ClusterChecksTest {

    private static final Message PUT = ApiCalls.putOf("k", "v");
    private static final Status DENIED = new Status(Code.PERMISSION_DENIED, "etcdserver: permission denied");

    private final RightsCheck rights = new RightsCheck();
    private final Script script = new Script(1, 3, 10_000);

    private final Host host = script.follower();

    ClusterChecksTest() {
        script.puts(script.leader(), "k", 20);
        script.compact(script.leader(), 10);
        for (String name : List.of("root", "ann")) script.core.addUser(name);
        rest();
    }

    private void rest() {
        script.converged();
        script.until("all is written", () -> script.hosts.stream().allMatch(WholeState::isDurable));
        script.run(Script.SECOND);
    }

    /** Writes directly to the backend, bypassing the log. */
    private void write(Bucket bucket, Bytes key, Bytes value) {
        script.member(host).applying().onApply(() -> {
            script.member(host).database().backend().put(bucket, key, value);
            script.member(host).database().backend().maintained();
        });
        script.run(Script.SECOND);
        script.put(script.leader(), "k", "so that it is published");
        rest();
    }

    @Test
    void whatOneMemberHoldsAloneIsFound() {
        write(Bucket.ALARM, Bytes.utf8("x"), Bytes.utf8("y"));

        assertThat(WholeState.difference(script.hosts)).contains("ALARM");
    }

    @Test
    void whatOnlyANewProcessWouldKnowIsFound() {
        write(
                Bucket.LEASE,
                Bytes.of(ByteBuffer.allocate(8).putLong(7).array()),
                Bytes.of(Lease.newBuilder().setID(7).setTTL(60).build().toByteArray()));

        assertThatThrownBy(() -> WholeState.judge(host))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("lease 7");
    }

    @Test
    void aCommittedFileWithMoreThanItsEntryLedToIsFound() {
        FileCheck files = new FileCheck();
        files.look(Check.present(host.life()));
        write(Bucket.ALARM, Bytes.utf8("x"), Bytes.utf8("y"));

        assertThatThrownBy(() -> files.look(Check.present(host.life()))).hasMessageContaining("which led to");
    }

    /** Restarts the follower, and shows it to the check of rights as a simulation does. */
    private void follow() {
        script.restart(host, false);
        Life life = Check.present(host.life());
        life.afterEachRequest(() -> rights.look(life, script.world.now()));
        script.awaitReady();
        look();
    }

    private void look() {
        script.run(Script.SECOND);
        rights.look(Check.present(host.life()), script.world.now());
        script.run(Script.MILLI);
    }

    private Operation begin(Message request) {
        return new Operation(1, request, script.world.now());
    }

    private Set<Message> judge(@Nullable Operation login, Operation call) {
        return rights.check(new KvHistory(), List.of(), List.of(new Access(host.number(), "ann", login, call)));
    }

    private Operation refused(Message request, Status why) {
        Operation call = begin(request);
        look();
        call.failed(why, script.world.now());
        return call;
    }

    @Test
    void aCallIsJudgedByThePermissionsOfItsTime() {
        follow();
        Operation early = begin(PUT);
        Operation denied = refused(PUT, DENIED);
        script.run(Script.MILLI);
        script.core.commit(AuthEnableRequest.newBuilder());
        look();
        Operation put = begin(PUT);

        assertThat(judge(null, early)).isEmpty();
        assertThat(judge(null, put)).as("it cannot have taken effect").hasSize(1);
        put.done(PutResponse.getDefaultInstance(), script.world.now() + 1);
        assertThatThrownBy(() -> judge(null, put)).hasMessageContaining("fits none");
        assertThatThrownBy(() -> judge(null, denied)).hasMessageContaining("fits none");
    }

    @Test
    void aStateOfRightsWithinABatchExplainsACall() {
        follow();
        Operation put = begin(PUT);
        script.isolate(host, true); // so that it gets both in one batch
        for (var change : List.of(AuthEnableRequest.newBuilder(), AuthDisableRequest.newBuilder()))
            script.core.propose(script.leader(), change);
        look();
        script.isolate(host, false);
        look();
        put.failed(DENIED, script.world.now());

        assertThat(script.published(host).auth().enabled()).isFalse();
        assertThat(judge(null, put)).isEmpty();
    }

    @Test
    void aTokenAndItsWatchersEndOnlyForAReason() {
        follow();
        script.core.commit(AuthUserGrantRoleRequest.newBuilder().setUser("ann").setRole("root"));
        script.core.commit(AuthEnableRequest.newBuilder());
        look();
        Operation login = begin(AuthenticateRequest.getDefaultInstance());
        login.done(AuthenticateResponse.getDefaultInstance(), script.world.now() + 1);
        Status invalid = new Status(Code.UNAUTHENTICATED, "etcdserver: invalid auth token");
        var watch = WatchCreateRequest.getDefaultInstance();

        assertThatThrownBy(() -> judge(login, refused(PUT, invalid))).hasMessageContaining("fits none");
        follow();
        assertThat(judge(login, refused(PUT, invalid))).isEmpty();
        assertThatThrownBy(() -> judge(login, refused(watch, DENIED))).hasMessageContaining("fits none");
        var change = AuthUserChangePasswordRequest.newBuilder().setName("ann").setHashedPassword("YW5vdGhlcg==");
        script.core.commit(change);
        assertThat(judge(login, refused(watch, DENIED))).isEmpty();
    }

    @Test
    void aDamagedDatabaseIsFound() throws IOException {
        long page = 4096;
        // each page's type field
        for (long at = 2 * page; at < 16 * page; at += page) host.disk().flipBit(Host.DATABASE, at + 8, 6);

        assertThatThrownBy(() -> WholeState.judge(host)).isInstanceOf(Violation.class);
    }

    @Test
    void aMemberWithoutMostOfTheOthersIsFoundSilent() {
        Host alone = script.leader();
        script.isolate(alone, true);
        Insistent client = new Insistent(script.world, alone, script.link(9, alone));
        client.next();
        script.run(8 * Script.SECOND);

        assertThatThrownBy(() -> client.end(5 * Script.SECOND))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("did not respond");
    }
}
