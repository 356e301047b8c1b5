package io.binnacle.prove.flips;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AuthRoleGetRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGetResponse;
import io.binnacle.api.etcdserverpb.AuthStatusRequest;
import io.binnacle.api.etcdserverpb.AuthStatusResponse;
import io.binnacle.api.etcdserverpb.AuthUserGetRequest;
import io.binnacle.api.etcdserverpb.AuthUserGetResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;

/** Fills a store, and asks one member for all that it holds. Not thread-safe. */
final class Questions {
    static final Duration CALL_MAX = Duration.ofSeconds(10);
    /** The value that is written last. */
    static final String LAST = "the last value";

    private static final int KEYS = 12;
    private static final long LEASE = 7;
    private static final String READER = "reader";
    private static final String PASSWORD = "password";
    /**
     * The gRPC codes of errors that state something about the data, such as a missing right or a compacted revision.
     * They count as answers, and so can be wrong.
     */
    private static final Set<Integer> STATEMENTS = Set.of(3, 5, 7, 9, 11);

    private final EtcdClient stranger;
    private final EtcdClient root;
    private final EtcdClient reader;
    private final long compacted;
    private final long revision;

    /** Writes history, values of several pages, a lease, users, a role and a compaction. */
    Questions(EtcdClient client, boolean logins, Random random) {
        stranger = client;
        root = client.as("root", PASSWORD, CALL_MAX);
        reader = client.as(READER, PASSWORD, CALL_MAX);
        root.addRole(READER).orThrow();
        root.permit(READER, Permission.Type.READ, "k0", "k5").orThrow();
        root.addUser(READER, PASSWORD).orThrow();
        root.grantRole(READER, READER).orThrow();
        if (logins) root.requireLogins(PASSWORD);
        root.grant(LEASE, 100_000).orThrow();
        root.write(Kv.put("leased", "compacted"));
        compacted = root.write(Kv.put("leased", "kept").setLease(LEASE));
        root.compact(compacted, true).orThrow();
        for (int put = 0; put < 3 * KEYS; put++) {
            int bytes = random.nextInt(put % 8 == 0 ? 9000 : 900);
            root.write(Kv.put("k" + put % KEYS, "").setValue(Kv.noise(random, bytes)));
        }
        root.write(Kv.delete("k2"));
        revision = root.write(Kv.put("k0", LAST));
    }

    /** Whether the call failed without stating anything about the data. */
    static boolean isError(CallResult<?> result) {
        return result instanceof CallResult.Failed<?> failed && !STATEMENTS.contains(failed.code());
    }

    /** The questions by name. Their answers stay the same until {@link #writesAtTheNextRevision}. */
    Map<String, Supplier<CallResult<? extends Message>>> all() {
        Map<String, Supplier<CallResult<? extends Message>>> all = new LinkedHashMap<>();
        all.put("all keys", () -> root.range(Kv.all().build()));
        all.put(
                "old keys",
                () -> root.range(Kv.all().setRevision(compacted + KEYS).build()));
        all.put(
                "compacted keys",
                () -> root.range(Kv.all().setRevision(compacted - 1).build()));
        for (int number = 0; number < KEYS; number++) {
            String key = "k" + number;
            all.put(key + " for the reader", () -> reader.get(key));
        }
        all.put("k0 for a stranger", () -> stranger.get("k0"));
        all.put("the hash", () -> root.hashKv(0));
        all.put("the leases", root::leases);
        all.put(
                "the lease",
                () -> root.timeToLive(LEASE)
                        .map(lease -> lease.toBuilder().clearTTL().build()));
        all.put("the members", root::members);
        all.put("the users", root::users);
        all.put("the roles", root::roles);
        var user = AuthUserGetRequest.newBuilder().setName(READER).build();
        all.put("the user", () -> root.call(user, AuthUserGetResponse.parser()));
        var role = AuthRoleGetRequest.newBuilder().setRole(READER).build();
        all.put("the role", () -> root.call(role, AuthRoleGetResponse.parser()));
        all.put("authentication", () -> root.call(AuthStatusRequest.getDefaultInstance(), AuthStatusResponse.parser()));
        all.replaceAll((_, question) -> () -> question.get().map(Questions::withoutTerm));
        return all;
    }

    /** Puts a key, and returns whether its revision follows that of the last write. */
    CallResult<Boolean> writesAtTheNextRevision() {
        return root.put("next", "").map(put -> put.getHeader().getRevision() == revision + 1);
    }

    private static Message withoutTerm(Message response) {
        FieldDescriptor field = response.getDescriptorForType().findFieldByName("header");
        ResponseHeader header = (ResponseHeader) response.getField(field);
        return response.toBuilder()
                .setField(field, header.toBuilder().clearRaftTerm().build())
                .build();
    }
}
