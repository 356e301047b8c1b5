package io.binnacle.etcdctl;

import static io.binnacle.etcdctl.ScriptedMember.encoded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests lease renewal against a member that rejects some attempts. */
@Timeout(20)
@Tag("slow")
class KeepAliveTest {
    private static final Credentials USER = new Credentials("", "u", "pw");

    private final AtomicInteger logins = new AtomicInteger();
    private final AtomicInteger asked = new AtomicInteger();
    private volatile int refusals;
    private volatile Status refusal = new Status(Code.UNAUTHENTICATED, "etcdserver: invalid auth token");
    private volatile boolean silent;

    private ScriptedMember member(Credentials who) throws Exception {
        return new ScriptedMember(
                List.of(
                        ScriptedMember.login(logins),
                        ScriptedMember.method(
                                "Lease", "LeaseKeepAlive", CallKind.BIDI, (call, message) -> renew(call))),
                who);
    }

    private void renew(Call call) {
        if (asked.incrementAndGet() <= refusals) {
            call.finish(refusal);
        } else if (!silent) {
            call.send(encoded(LeaseKeepAliveResponse.newBuilder().setTTL(7)));
            call.request(1);
        }
    }

    private static KeepAlive lease(ScriptedMember member, int seconds) {
        return new KeepAlive(member.client, 1, System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void renewalsGoOnAfterARefusalWithALoginOfTheirOwn() throws Exception {
        refusals = 1;
        try (ScriptedMember member = member(USER);
                KeepAlive renewals = lease(member, 60)) {
            assertThat(renewals.renew())
                    .extracting(LeaseKeepAliveResponse::getTTL)
                    .isEqualTo(7L);
        }

        assertThat(logins).as("one to connect, one for the second stream").hasValue(2);
    }

    @Test
    void renewalsGoOnWhereAFormerLeaderIsUnsure() throws Exception {
        refusals = 1;
        refusal = new Status(Code.UNKNOWN, "not a primary lessor");
        try (ScriptedMember member = member(Credentials.NOBODY);
                KeepAlive renewals = lease(member, 60)) {
            assertThat(renewals.renew()).isNotNull();
        }
    }

    @Test
    void aLeaseIsOverOnceItsTimeIsAndNobodyWasAskedWithoutAPause() throws Exception {
        refusals = Integer.MAX_VALUE;
        refusal = new Status(Code.UNAVAILABLE, "nobody behind the proxy");
        try (ScriptedMember member = member(Credentials.NOBODY);
                KeepAlive renewals = lease(member, 1)) {
            assertThat(renewals.renew()).isNull();
        }

        assertThat(asked.get()).isBetween(1, 3);
    }

    @Test
    void aLeaseIsOverOnceItsTimeIsThoughTheMemberIsSilent() throws Exception {
        silent = true;
        try (ScriptedMember member = member(Credentials.NOBODY);
                KeepAlive renewals = lease(member, 1)) {
            assertThat(renewals.renew()).isNull();
        }
    }

    @Test
    void aSingleRenewalIsRefusedOnceButWaitsForAMember() throws Exception {
        refusals = 1;
        refusal = new Status(Code.UNAVAILABLE, "etcdserver: leader changed");
        try (ScriptedMember member = member(Credentials.NOBODY);
                KeepAlive renewals = lease(member, 1)) {
            assertThat(renewals.renewOnce().getTTL()).isEqualTo(7);

            refusals = Integer.MAX_VALUE;
            refusal = new Status(Code.PERMISSION_DENIED, "etcdserver: permission denied");
            assertThatThrownBy(renewals::renewOnce).hasMessageContaining("permission denied");
        }
    }
}
