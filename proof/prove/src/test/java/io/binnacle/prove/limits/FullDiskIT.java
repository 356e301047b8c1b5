package io.binnacle.prove.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.SmallDisk;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests running out of quota and out of disk space. Acknowledged writes survive, nothing hangs, and errors have etcd's
 * messages and codes.
 */
@LongTest
@Covers(
        seconds = 35,
        paths = {"engine/wal/src/main", "engine/backend/src/main", "lib/io/src/main"})
final class FullDiskIT {
    private static final Duration END_MAX = Duration.ofSeconds(60);
    private static final Duration PUT_MAX = Duration.ofSeconds(15);
    private static final int PUTS_MAX = 400;

    private static CallResult<PutResponse> put(EtcdClient client, int number, int bytes) {
        return client.put(Kv.putZeros("k" + number, bytes).build());
    }

    @Test
    void theQuotaEndsWritingAsInEtcdAndSpaceGivenBackLetsItGoOn(@TempDir Path temp) throws Exception {
        String expected = overQuota(Needs.etcd37().server(), temp.resolve("etcd"));
        String actual = overQuota(Needs.ourServer(), temp.resolve("ours"));

        assertThat(actual).isEqualTo(expected).contains("database space exceeded");
    }

    private static String overQuota(ServerCommand command, Path directory) throws Exception {
        String refusal = "";
        int accepted = 0;
        try (Node member = Node.serving(command, directory, "--quota-backend-bytes=4194304")) {
            EtcdClient client = member.client();
            while (refusal.isEmpty() && accepted < PUTS_MAX) {
                switch (put(client, accepted, 64 << 10)) {
                    case CallResult.Done<PutResponse> _ -> accepted++;
                    case CallResult.Failed<PutResponse>(int code, String message) -> refusal = code + " " + message;
                }
            }
            member.stop();
            // Both servers check the size as of the last commit, up to 100 ms ago, so the number of puts accepted since
            // depends on the machine.
            assertThat(accepted).as(command.name()).isBetween(20, PUTS_MAX - 1);

            member.serve(command);
            // The put that exceeds the quota is applied yet reported as rejected, unless an earlier check stopped it.
            assertThat(client.everything().getKvsCount()).as(command.name()).isBetween(accepted, accepted + 1);
            assertThat(put(client, 0, 1)).as("the alarm outlives a restart").isInstanceOf(CallResult.Failed.class);

            client.compact(client.write(Kv.delete("k", "l")), true).orThrow();
            client.defragment().orThrow();
            client.call(Kv.alarm(false, AlarmType.NOSPACE, member.memberId())).orThrow();
            put(client, 0, 64 << 10).orThrow();
        }
        return refusal;
    }

    private static final int STARTS_MAX = 5;

    /** Disk sizes: enough for two log segments but not the database, and enough for one segment. */
    private static final List<Integer> MEGABYTES = List.of(150, 100);

    @Test
    void aFullDiskEndsTheMemberAndLosesNothing(@TempDir Path temp) throws Exception {
        for (int megabytes : MEGABYTES) {
            int expected = fillOfEtcd(temp, megabytes);
            int actual = fill(Needs.ourServer(), temp.resolve("ours" + megabytes), megabytes);
            assertThat(actual).as("exit code with %d MB", megabytes).isEqualTo(expected);
        }
    }

    @Test
    void aFullDiskOfOneMemberEndsItAloneAndItComesBack(@TempDir Path temp) throws Exception {
        ServerCommand ours = Needs.ourServer();
        try (SmallDisk small = SmallDisk.mount(temp.resolve("m1"), MEGABYTES.getFirst() + "m");
                Cluster cluster = Cluster.found(temp, 3, ours)) {
            cluster.lead(1); // losing the leader is the worst case
            EtcdClient client = cluster.client(0);
            int accepted = 0;
            for (; cluster.process(1).exit() == null && accepted < PUTS_MAX; accepted++) putAtLast(client, accepted);
            assertThat(cluster.awaitEnd(1))
                    .as("exit code after %d puts of 1 MB", accepted)
                    .isEqualTo(1);
            putAtLast(client, accepted);

            small.enlarge();
            cluster.start(1, ours);
            cluster.awaitLeader();
            cluster.awaitEqualHashes();
        }
    }

    /** A put may be lost with the leader it was forwarded to, in which case the client times out and retries. */
    private static void putAtLast(EtcdClient client, int number) {
        Waiting.until("a put of 1 MB, number " + number, PUT_MAX, () -> {
            CallResult<PutResponse> answer = put(client, number, 1_000_000);
            if (answer instanceof CallResult.Failed<PutResponse> failed && failed.unknownOutcome()) return false;
            answer.orThrow();
            return true;
        });
    }

    /**
     * etcd creates its second log file while opening its database. If only one of them fits and the log file comes
     * first, etcd exits immediately.
     */
    private static int fillOfEtcd(Path temp, int megabytes) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return fill(Needs.etcd37().server(), temp.resolve("etcd" + megabytes + "-" + attempt), megabytes);
            } catch (StartFailure early) {
                if (attempt == STARTS_MAX) throw early;
            }
        }
    }

    private static int fill(ServerCommand command, Path mount, int megabytes) throws Exception {
        try (SmallDisk disk = SmallDisk.mount(mount, megabytes + "m");
                Node member = Node.serving(command, mount.resolve("data"))) {
            ServerProcess server = member.process();
            int accepted = 0;
            while (server.exit() == null
                    && accepted < PUTS_MAX
                    && put(member.client(), accepted, 1_000_000) instanceof CallResult.Done) {
                accepted++;
            }
            Integer exit = server.awaitExit(END_MAX);
            if (exit == null) throw new AssertionError("no end after " + accepted + " puts" + member.log());
            assertThat(server.log().tail(1000)).as(command.name()).containsIgnoringCase("no space left on device");
            System.out.println(command.name() + ": full after " + accepted + " puts of 1 MB, exit " + exit);

            disk.enlarge();
            member.serve(command);
            for (int number = 0; number < accepted; number++) {
                KeyValue pair = member.client().read(Kv.get("k" + number)).getKvs(0);
                assertThat(pair.getValue().size())
                        .as("%s, key %d", command.name(), number)
                        .isEqualTo(1_000_000);
            }
            member.stop();
            Needs.etcd37().checkPages(MemberDamage.database(member.dataDir()));
            return exit;
        }
    }
}
