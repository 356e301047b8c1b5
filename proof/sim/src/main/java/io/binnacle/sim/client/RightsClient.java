package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.authpb.UserAddOptions;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthEnableResponse;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddResponse;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.binnacle.api.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddResponse;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** An administrator that enables auth, then repeatedly grants and revokes one user's permission. */
final class RightsClient {

    private static final long SECOND = 1_000_000_000L;
    private static final long TIMEOUT_NANOS = 4 * SECOND;
    /** How long after the client gives up a paused host may still execute its request. */
    private static final long LATE_NANOS_MAX = 15 * SECOND;

    private static final String ROLE = "writer";
    private static final ByteString FROM = ByteString.copyFromUtf8(RightsLog.KEYS);
    private static final ByteString TO = ByteString.copyFromUtf8("allowed0"); // '/' + 1

    private final World world;
    private final Rpc rpc;
    private final Addresses addresses;
    private final Records records;
    private final int number;
    private final SplittableRandom random;
    private long doubtUntilNanos;

    RightsClient(World world, Addresses addresses, Records records, int number) {
        this.world = world;
        this.rpc = new Rpc(world);
        this.addresses = addresses;
        this.records = records;
        this.number = number;
        this.random = world.stream("rights-client-" + number);
    }

    /** Sets up the users, in the order an operator has to follow. */
    void begin() {
        add(
                "root",
                () -> role(
                        "root",
                        "root",
                        () -> add(
                                "guest",
                                () -> must(
                                        "RoleAdd",
                                        AuthRoleAddRequest.newBuilder()
                                                .setName(ROLE)
                                                .build(),
                                        AuthRoleAddResponse.parser(),
                                        () -> role(
                                                "guest",
                                                ROLE,
                                                () -> must(
                                                        "AuthEnable",
                                                        AuthEnableRequest.getDefaultInstance(),
                                                        AuthEnableResponse.parser(),
                                                        this::grant))))));
    }

    private void add(String user, Runnable then) {
        UserAddOptions options = UserAddOptions.newBuilder().setNoPassword(true).build();
        must(
                "UserAdd",
                AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setOptions(options)
                        .build(),
                AuthUserAddResponse.parser(),
                then);
    }

    private void role(String user, String role, Runnable then) {
        AuthUserGrantRoleRequest request = AuthUserGrantRoleRequest.newBuilder()
                .setUser(user)
                .setRole(role)
                .build();
        must("UserGrantRole", request, AuthUserGrantRoleResponse.parser(), then);
    }

    /** Continues once the change has taken effect, even through an attempt whose response was lost. */
    private <T extends Message> void must(String method, Message request, Parser<T> parser, Runnable then) {
        ask("Auth/" + method, request, parser, _ -> then.run(), message -> {
            if (message.contains("already") || message.contains("not granted to the role")) {
                then.run();
                return;
            }
            doubtUntilNanos = world.now() + LATE_NANOS_MAX;
            world.after(SECOND / 5, () -> must(method, request, parser, then));
        });
    }

    private <T extends Message> void ask(
            String method, Message request, Parser<T> parser, Consumer<T> then, Consumer<String> otherwise) {
        Host host = addresses.hosts().get(random.nextInt(addresses.hosts().size()));
        rpc.unary(
                host,
                addresses.link(number, host),
                "/etcdserverpb." + method,
                request,
                parser,
                TIMEOUT_NANOS,
                answer -> {
                    switch (answer) {
                        case Rpc.Answered<T>(T response) -> then.accept(response);
                        case Rpc.Failed<T>(var status) -> otherwise.accept(status.message());
                    }
                });
    }

    private void grant() {
        if (records.stopping()) return;
        Permission permission = Permission.newBuilder()
                .setPermType(Permission.Type.READWRITE)
                .setKey(FROM)
                .setRangeEnd(TO)
                .build();
        must(
                "RoleGrantPermission",
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(ROLE)
                        .setPerm(permission)
                        .build(),
                AuthRoleGrantPermissionResponse.parser(),
                () -> lasts(true, this::revoke));
    }

    private void revoke() {
        if (records.stopping()) return;
        AuthRoleRevokePermissionRequest request = AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(ROLE)
                .setKey(FROM)
                .setRangeEnd(TO)
                .build();
        must(
                "RoleRevokePermission",
                request,
                AuthRoleRevokePermissionResponse.parser(),
                () -> lasts(false, this::grant));
    }

    /** Leaves the permission unchanged for a while. A read finds the revision at which that period starts. */
    private void lasts(boolean had, Runnable then) {
        long from = world.now();
        RangeRequest read =
                RangeRequest.newBuilder().setKey(FROM).setCountOnly(true).build();
        ask(
                "KV/Range",
                read,
                RangeResponse.parser(),
                found -> world.after(SECOND / 5 + random.nextLong(3 * SECOND), () -> {
                    if (from > doubtUntilNanos) {
                        records.rights()
                                .add(new RightsLog.Period(
                                        had,
                                        from,
                                        world.now(),
                                        found.getHeader().getRevision(),
                                        records.seenRevision()));
                    }
                    then.run();
                }),
                _ -> {
                    if (!records.stopping()) world.after(SECOND / 10, () -> lasts(had, then));
                });
    }
}
