package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;

/** An administrator that enables auth, then repeatedly grants and revokes one user's permission. */
final class RightsClient extends Client {

    private static final long TIMEOUT_NANOS = 4 * SECOND;
    /** How long after the client gives up a paused host may still execute its request. */
    private static final long LATE_NANOS_MAX = 15 * SECOND;

    private static final String ROLE = "writer";
    private static final ByteString FROM = ByteString.copyFromUtf8(RightsPeriod.KEYS);
    private static final ByteString TO = ByteString.copyFromUtf8("allowed0"); // '/' + 1

    private long doubtUntilNanos;

    RightsClient(Workload workload) {
        super(workload, "rights-client", TIMEOUT_NANOS);
    }

    /** Sets up the users, in the order an operator has to follow. */
    void begin() {
        add("root", () -> role("root", "root", () -> add("guest", this::addGuestRole)));
    }

    private void addGuestRole() {
        var request = AuthRoleAddRequest.newBuilder().setName(ROLE).build();
        must(Rpc.roleAdd(), request, () -> role("guest", ROLE, this::enable));
    }

    private void enable() {
        must(Rpc.authEnable(), AuthEnableRequest.getDefaultInstance(), this::grant);
    }

    private void add(String user, Runnable then) {
        UserAddOptions options = UserAddOptions.newBuilder().setNoPassword(true).build();
        var request = AuthUserAddRequest.newBuilder().setName(user).setOptions(options);
        must(Rpc.userAdd(), request.build(), then);
    }

    private void role(String user, String role, Runnable then) {
        AuthUserGrantRoleRequest request = AuthUserGrantRoleRequest.newBuilder()
                .setUser(user)
                .setRole(role)
                .build();
        must(Rpc.userGrant(), request, then);
    }

    /** Continues once the change has taken effect, even through an attempt whose response was lost. */
    private <Q extends Message, T extends Message> void must(Method<Q, T> method, Q request, Runnable then) {
        call(anybody(), method, request, answer -> {
            if (!(answer instanceof Answer.Failed<T>(var why))
                    || why.message().contains("already")
                    || why.message().contains("not granted to the role")) {
                then.run();
                return;
            }
            doubtUntilNanos = world.now() + LATE_NANOS_MAX;
            world.after(SECOND / 5, () -> must(method, request, then));
        });
    }

    private void grant() {
        var request = AuthRoleGrantPermissionRequest.newBuilder().setName(ROLE);
        request.getPermBuilder()
                .setPermType(Permission.Type.READWRITE)
                .setKey(FROM)
                .setRangeEnd(TO);
        change(Rpc.roleGrant(), request.build(), true);
    }

    private void revoke() {
        var request = AuthRoleRevokePermissionRequest.newBuilder().setRole(ROLE);
        request.setKey(FROM).setRangeEnd(TO);
        change(Rpc.roleRevoke(), request.build(), false);
    }

    private <Q extends Message, T extends Message> void change(Method<Q, T> method, Q request, boolean gives) {
        if (!records.stopping()) must(method, request, () -> lasts(gives));
    }

    /** Leaves the permission unchanged for a while. A read finds the revision at which that period starts. */
    private void lasts(boolean had) {
        long from = world.now();
        RangeRequest read =
                RangeRequest.newBuilder().setKey(FROM).setCountOnly(true).build();
        ask(anybody(), Rpc.range(), read, found -> {
            if (found == null) {
                if (!records.stopping()) world.after(SECOND / 10, () -> lasts(had));
                return;
            }
            long revision = found.getHeader().getRevision();
            world.after(SECOND / 5 + random.nextLong(3 * SECOND), () -> {
                var period = new RightsPeriod(had, from, world.now(), revision, records.seenRevision());
                if (from > doubtUntilNanos) records.rights.add(period);
                Runnable next = had ? this::revoke : this::grant;
                next.run();
            });
        });
    }
}
