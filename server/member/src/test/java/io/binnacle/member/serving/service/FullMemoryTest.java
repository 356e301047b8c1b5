package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleDeleteRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.base.SharedBudget;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.state.commands.Leases;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.credentials.Passwords;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** What a member takes and tells when keys or leases fill their memory. */
class FullMemoryTest {

    private static final int MEMORY_BYTES = 32 << 10;
    private static final int TRIES_MAX = 1_000;
    private static final long SECOND = 1_000_000_000;
    private static final long HOUR = 3_600;
    private static final String NO_MEMORY = "etcdserver: not enough memory: ";

    private final SimMember sim = new SimMember();
    private final LocalMember member;
    private final List<RpcMethod> methods = new ArrayList<>();

    FullMemoryTest() throws Exception {
        var briefTokens = new MemberSetup.Apply(SimMember.setup(1).apply().slowNanos(), false, SECOND);
        member = sim.start(SimMember.emptyDisk(), SimMember.setup(briefTokens));
        Identities identities = new Identities(member, new TokenScheme.Simple(new SecureRandom()), false);
        Services services = new Services(member, identities, 1 << 20, 128, Long.MAX_VALUE, MEMORY_BYTES);
        methods.addAll(new KvService(services, Runnable::run, 1_000).methods());
        methods.addAll(new LeaseService(services, sim.leases()).methods());
        Passwords passwords = new Passwords(Runnable::run, new SecureRandom(), 4, 1);
        methods.addAll(new AuthService(services, passwords, new Logins(services, passwords, Runnable::run)).methods());
        methods.addAll(new MaintenanceService(services, Runnable::run, unused -> {}).methods());
    }

    @Test
    void aRefusalShowsInTheStatusAndTheAlarmsUntilACompactionMakesRoom() throws Exception {
        assertThat(errors()).isEmpty();
        fillWithKeys();

        assertThat(errors()).containsExactly(put("more", 0).message());
        assertThat(errors().getFirst()).startsWith(NO_MEMORY + "the key index is full");
        assertThat(grant(1, HOUR)).isEqualTo(put("more", 0));
        assertThat(alarms(AlarmType.NONE)).containsExactly(ownNoSpace());
        assertThat(alarms(AlarmType.CORRUPT)).isEmpty();
        assertThat(member.published().alarms().raised()).as("stored alarms").isEmpty();

        call("KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(longKey(0)));
        long revision = member.published().kv().revision() + 1;
        call("KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(longKey(1)));
        call("KV/Compact", CompactionRequest.newBuilder().setRevision(revision).setPhysical(true));

        assertThat(errors()).isEmpty();
        assertThat(alarms(AlarmType.NONE)).isEmpty();
        assertThat(put("more", 0)).isEqualTo(Status.OK);
    }

    @Test
    void aStoredAlarmIsNotListedTwice() throws Exception {
        fillWithKeys();
        sim.alarm(AlarmAction.ACTIVATE, member.id(), AlarmType.NOSPACE);

        assertThat(alarms(AlarmType.NOSPACE)).containsExactly(ownNoSpace());
    }

    @Test
    void leasesFillTheMemoryAndARevocationMakesRoom() throws Exception {
        int granted = fillWithLeases(1, HOUR);

        Status refused = grant(-1, HOUR);
        assertThat(refused.code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(refused.message()).startsWith(NO_MEMORY + "there are too many leases");
        assertThat(put("key", 0)).isEqualTo(refused);
        assertThat(errors()).containsExactly(refused.message());
        assertThat(member.published().leases().renew(1, member.clock().nanoTime()))
                .isEqualTo(new Leases.Renewal.Renewed(HOUR));

        call("Lease/LeaseRevoke", LeaseRevokeRequest.newBuilder().setID(1));

        assertThat(errors()).isEmpty();
        assertThat(grant(-1, 2 * HOUR)).isEqualTo(Status.OK);
        TestCall list = call("Lease/LeaseLeases", LeaseLeasesRequest.newBuilder());
        assertThat(LeaseLeasesResponse.parseFrom(list.answer.asByteBuffer()).getLeasesList())
                .extracting(LeaseStatus::getID)
                .hasSize(granted)
                .startsWith(2L, 3L)
                .endsWith(-1L);
    }

    @Test
    void aFullMemberGrantsAFewBriefLeasesForVitalKeysAndMoreOnceThoseExpire() throws Exception {
        int lasting = fillWithLeases(1, HOUR);
        Leases leases = member.published().leases();

        assertThat(grant(-1, Leases.BRIEF_SECONDS + 1).code()).isEqualTo(Code.RESOURCE_EXHAUSTED);
        assertThat(fillWithLeases(TRIES_MAX, 2)).isEqualTo(4);
        assertThat(put("/registry/masterleases/10.0.0.1", TRIES_MAX)).isEqualTo(Status.OK);

        sim.run(() -> leases.all().size() == lasting);
        assertThat(grant(-1, 15)).isEqualTo(Status.OK);
    }

    @Test
    void usersAndRolesFillTheMemoryAndRemovalsAndNewPasswordsStillPass() throws Exception {
        call("Auth/UserAdd", AuthUserAddRequest.newBuilder().setName("u").setPassword("old"));
        call("Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName("r"));
        fill(
                "Auth/RoleGrantPermission",
                number -> AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("r")
                        .setPerm(Permission.newBuilder().setKey(longKey(number))));
        fill("Auth/RoleAdd", number -> AuthRoleAddRequest.newBuilder().setName("r" + number));
        fill("Auth/UserAdd", number -> AuthUserAddRequest.newBuilder().setName("u" + number));
        fill(
                "Auth/UserGrantRole",
                number -> AuthUserGrantRoleRequest.newBuilder().setUser("u").setRole("r"));
        fill(
                "Auth/UserChangePassword",
                number ->
                        AuthUserChangePasswordRequest.newBuilder().setName("u").setHashedPassword("abcd".repeat(100)));

        call(
                "Auth/UserChangePassword",
                AuthUserChangePasswordRequest.newBuilder().setName("u").setPassword("new"));
        call("Auth/RoleDelete", AuthRoleDeleteRequest.newBuilder().setRole("r"));
        call("Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName("again"));
    }

    @Test
    void alarmsFillTheMemoryAndOneThatIsClearedMakesRoom() throws Exception {
        IntFunction<AlarmRequest.Builder> raise = number -> AlarmRequest.newBuilder()
                .setAction(AlarmAction.ACTIVATE)
                .setAlarmValue(7)
                .setMemberID(number);
        fill("Maintenance/Alarm", raise::apply);

        call("Maintenance/Alarm", raise.apply(0).setAction(AlarmAction.DEACTIVATE));
        call("Maintenance/Alarm", raise.apply(-1));
    }

    @Test
    void aMemberThatIsFullOfKeysStillTakesAnAlarm() throws Exception {
        fillWithKeys();
        call(
                "Maintenance/Alarm",
                AlarmRequest.newBuilder().setAction(AlarmAction.ACTIVATE).setAlarm(AlarmType.NOSPACE));
    }

    @Test
    void anExpiredTokenIsFreedWithoutAnotherLogin() throws Exception {
        call("Auth/UserAdd", AuthUserAddRequest.newBuilder().setName("root").setPassword("pw"));
        call(
                "Auth/UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
        call("Auth/AuthEnable", AuthEnableRequest.newBuilder());
        call(
                "Auth/Authenticate",
                AuthenticateRequest.newBuilder().setName("root").setPassword("pw"));
        SharedBudget tokens = member.published().auth().tokens().bytes();
        assertThat(tokens.used()).isPositive();

        long overNanos = member.clock().nanoTime() + 2 * SECOND;
        sim.run(() -> member.clock().nanoTime() - overNanos > 0);
        assertThat(tokens.used()).as("heap of expired tokens").isZero();
    }

    /** Repeats a request until it is refused for lack of memory. */
    private void fill(String method, IntFunction<Message.Builder> request) throws Exception {
        Status last = Status.OK;
        for (int number = 0; number < 300 && last.ok(); number++) {
            last = Check.present(ask(method, request.apply(number)).status);
        }
        assertThat(last.message()).as("the refusal of " + method).startsWith(NO_MEMORY + "there are too many users");
    }

    private void fillWithKeys() throws Exception {
        int keys = 0;
        while (keys < TRIES_MAX && put(longKey(keys).toStringUtf8(), 0).ok()) keys++;
        assertThat(keys).isBetween(2, TRIES_MAX - 1);
    }

    private int fillWithLeases(long firstId, long seconds) throws Exception {
        int granted = 0;
        while (granted < TRIES_MAX && grant(firstId + granted, seconds).ok()) granted++;
        assertThat(granted).isBetween(1, TRIES_MAX - 1);
        return granted;
    }

    private static ByteString longKey(int number) {
        return ByteString.copyFromUtf8(number + "x".repeat(500));
    }

    private AlarmMember ownNoSpace() {
        return AlarmMember.newBuilder()
                .setMemberID(member.id())
                .setAlarm(AlarmType.NOSPACE)
                .build();
    }

    private Status put(String key, long lease) throws Exception {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
        return Check.present(ask("KV/Put", put.setLease(lease)).status);
    }

    private Status grant(long id, long seconds) throws Exception {
        LeaseGrantRequest.Builder grant = LeaseGrantRequest.newBuilder().setID(id);
        return Check.present(ask("Lease/LeaseGrant", grant.setTTL(seconds)).status);
    }

    private List<String> errors() throws Exception {
        TestCall status = call("Maintenance/Status", StatusRequest.newBuilder());
        return StatusResponse.parseFrom(status.answer.asByteBuffer()).getErrorsList();
    }

    private List<AlarmMember> alarms(AlarmType type) throws Exception {
        TestCall list = call("Maintenance/Alarm", AlarmRequest.newBuilder().setAlarm(type));
        return AlarmResponse.parseFrom(list.answer.asByteBuffer()).getAlarmsList();
    }

    /** Makes a call that must succeed. */
    private TestCall call(String method, Message.Builder request) throws Exception {
        TestCall call = ask(method, request);
        assertThat(call.status).as(method).isEqualTo(Status.OK);
        return call;
    }

    private TestCall ask(String method, Message.Builder request) throws Exception {
        TestCall call = TestCall.of(methods, "/etcdserverpb." + method, Metadata.EMPTY, Services.encode(request));
        sim.run(() -> call.status != null);
        return call;
    }
}
