package io.binnacle.prove.cluster;

import com.google.protobuf.ByteString;
import io.binnacle.api.authpb.Role;
import io.binnacle.api.etcdserverpb.AuthRoleAddResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.prove.client.Answer;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Migrates a live three-member cluster from one server to another, member by member and under continuous writes, as
 * operators would: an old member is restarted along the way, and one step is rolled back and redone. A client of an old
 * member uses a Latin-1 role name, and a client of a new member reads a future revision. No acknowledged write may be
 * lost, and all members must have equal hashes after each step. Not thread-safe; single use.
 */
public final class MoveProof {
    private static final int MEMBERS = 3;
    private static final int WRITERS = 2;
    private static final int PUTS_BETWEEN = 50;
    private static final Duration TRY_MAX = Duration.ofSeconds(1);
    private static final Duration PROGRESS_MAX = Duration.ofSeconds(30);
    /** Carries the role name in field 1, like the request, but allows arbitrary bytes. */
    private static final Role LATIN = Role.newBuilder()
            .setName(ByteString.copyFrom(new byte[] {'c', 'a', 'f', (byte) 0xe9}))
            .build();

    private final ServerCommand old;
    private final ServerCommand next;
    private final Path directory;
    private final List<String> steps = new ArrayList<>();

    /** Migrates from {@code old} to {@code next}; {@code directory} must be empty. */
    public MoveProof(ServerCommand old, ServerCommand next, Path directory) {
        this.old = old;
        this.next = next;
        this.directory = directory;
    }

    /** Runs the proof. Returns the failure and the steps leading to it, or empty on success. */
    public Optional<String> run() throws StartFailure {
        try (Cluster cluster =
                Cluster.found(directory, Collections.nCopies(MEMBERS, old), List.of("--snapshot-count=200"))) {
            try (SteadyWriters writers = new SteadyWriters(cluster.addresses(), WRITERS, TRY_MAX)) {
                step(cluster, writers, 0, next);
                step(cluster, writers, 1, old);
                readAhead(cluster, 0);
                cluster.client(2)
                        .call("/etcdserverpb.Auth/RoleAdd", LATIN, AuthRoleAddResponse.parser())
                        .orThrow();
                step(cluster, writers, 1, next);
                step(cluster, writers, 1, old);
                step(cluster, writers, 1, next);
                step(cluster, writers, 2, next);
                writers.stop();
                cluster.awaitEqualHashes();
                List<String> wrong = new ArrayList<>(writers.wrongErrors());
                for (int member = 0; member < cluster.size(); member++) {
                    writers.lost(cluster.client(member)).stream().limit(5).forEach(key -> wrong.add("lost " + key));
                }
                return wrong.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", wrong));
            }
        } catch (IllegalStateException e) {
            return Optional.of(steps + ": " + e.getMessage());
        }
    }

    /** Sends a write together with a read of a future revision. Either all members must reject it, or none. */
    private static void readAhead(Cluster cluster, int member) {
        ByteString key = ByteString.copyFromUtf8("ahead");
        TxnRequest request = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key).setRevision(Long.MAX_VALUE)))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key)))
                .build();
        if (!(cluster.client(member).txn(request) instanceof Answer.Failed<TxnResponse>)) {
            throw new IllegalStateException("a read of the future was answered");
        }
    }

    private void step(Cluster cluster, SteadyWriters writers, int member, ServerCommand server) throws StartFailure {
        steps.add("m" + member + " to " + server.name());
        cluster.stop(member);
        cluster.start(member, server);
        int enough = writers.acknowledged() + PUTS_BETWEEN;
        Waiting.until(PUTS_BETWEEN + " more puts", PROGRESS_MAX, () -> writers.acknowledged() >= enough);
        for (int running = 0; running < cluster.size(); running++) {
            cluster.client(running).status().orThrow();
        }
    }
}
