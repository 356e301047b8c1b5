package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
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
import io.binnacle.sim.world.Violation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The checks that need a running cluster find what is wrong with it. */
class ClusterChecksTest {

    private final Script script = new Script(1, 3, 10_000);

    private final Host host = script.follower();

    ClusterChecksTest() {
        script.puts(script.leader(), "k", 20);
        script.compact(script.leader(), 10);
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

    @Test
    void aCallIsJudgedByThePermissionsOfItsTime() {
        RightsCheck rights = new RightsCheck();
        for (String name : List.of("root", "ann")) script.core.addUser(name);
        rights.look(1, script.member(script.leader()).published().auth(), 1, 1);
        script.core.commit(AuthEnableRequest.newBuilder());
        rights.look(1, script.member(script.leader()).published().auth(), 1, 10);
        Operation put = new Operation(1, ApiCalls.putOf("k", "v"), 11);
        Operation early = new Operation(1, ApiCalls.putOf("k", "v"), 2);
        Function<Operation, Set<?>> judge =
                call -> rights.check(new KvHistory(), List.of(), List.of(new Access(1, "ann", null, call)));

        assertThat(judge.apply(early)).isEmpty();
        assertThat(judge.apply(put)).as("it cannot have taken effect").hasSize(1);
        put.done(PutResponse.getDefaultInstance(), 12);
        assertThatThrownBy(() -> judge.apply(put)).hasMessageContaining("fits none");
        early.failed(new Status(Code.PERMISSION_DENIED, "etcdserver: permission denied"), 3);
        assertThatThrownBy(() -> judge.apply(early)).hasMessageContaining("fits none");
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
