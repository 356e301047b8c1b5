package io.binnacle.prove.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.base.LongTest;
import io.binnacle.base.Skip;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Files;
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
        ServerSetup setup = ServerSetup.recorded(directory, List.of("--quota-backend-bytes=4194304"));
        String refusal = "";
        int accepted = 0;
        try (ServerProcess server = ServerProcess.start(command, setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            while (refusal.isEmpty() && accepted < PUTS_MAX) {
                switch (put(client, accepted, 64 << 10)) {
                    case CallResult.Done<PutResponse> _ -> accepted++;
                    case CallResult.Failed<PutResponse>(int code, String message) -> refusal = code + " " + message;
                }
            }
            server.stop();
        }
        // Both servers check the size as of the last commit, up to 100 ms ago, so the number of puts accepted since
        // depends on the machine.
        assertThat(accepted).as(command.name()).isBetween(20, PUTS_MAX - 1);
        try (ServerProcess _ = ServerProcess.start(command, setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            // The put that exceeds the quota is applied yet reported as rejected, unless an earlier check stopped it.
            assertThat(client.everything().getKvsCount()).as(command.name()).isBetween(accepted, accepted + 1);
            assertThat(put(client, 0, 1)).as("the alarm outlives a restart").isInstanceOf(CallResult.Failed.class);

            client.delete(Kv.delete("k").setRangeEnd(Kv.bytes("l")).build()).orThrow();
            long revision = client.everything().getHeader().getRevision();
            client.compact(revision, true).orThrow();
            client.defragment().orThrow();
            AlarmRequest disarm = AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setAlarm(AlarmType.NOSPACE)
                    .setMemberID(client.everything().getHeader().getMemberId())
                    .build();
            client.alarm(disarm).orThrow();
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
            int actual = fill(Needs.ourServer(), Files.createDirectory(temp.resolve("ours" + megabytes)), megabytes);
            assertThat(actual).as("exit code with %d MB", megabytes).isEqualTo(expected);
        }
    }

    @Test
    void aFullDiskOfOneMemberEndsItAloneAndItComesBack(@TempDir Path temp) throws Exception {
        ServerCommand ours = Needs.ourServer();
        Path small = Files.createDirectory(temp.resolve("m1"));
        mount(small, MEGABYTES.getFirst());
        try (Cluster cluster = Cluster.found(temp, List.of(ours, ours, ours), List.of())) {
            cluster.lead(1); // losing the leader is the worst case
            EtcdClient client = cluster.client(0);
            int accepted = 0;
            for (; cluster.process(1).exit() == null && accepted < PUTS_MAX; accepted++) putAtLast(client, accepted);
            assertThat(cluster.awaitEnd(1))
                    .as("exit code after %d puts of 1 MB", accepted)
                    .isEqualTo(1);
            putAtLast(client, accepted);

            enlarge(small);
            cluster.start(1, ours);
            cluster.awaitLeader();
            cluster.awaitEqualHashes();
        } finally {
            ToolRun.of("umount", small.toString()).output();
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

    private static void mount(Path directory, int megabytes) {
        ToolRun mounted =
                ToolRun.of("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", directory.toString());
        if (mounted.exit() == 0) return;
        throw Skip.absent("the right to mount a small disk");
    }

    private static void enlarge(Path mounted) {
        ToolRun.of("mount", "-o", "remount,size=1g", mounted.toString()).output();
    }

    /**
     * etcd creates its second log file while opening its database. If only one of them fits and the log file comes
     * first, etcd exits immediately.
     */
    private static int fillOfEtcd(Path temp, int megabytes) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return fill(
                        Needs.etcd37().server(),
                        Files.createDirectory(temp.resolve("etcd" + megabytes + "-" + attempt)),
                        megabytes);
            } catch (StartFailure early) {
                if (attempt == STARTS_MAX) throw early;
            }
        }
    }

    private static int fill(ServerCommand command, Path mount, int megabytes) throws Exception {
        mount(mount, megabytes);
        try {
            return filled(command, ServerSetup.recorded(mount.resolve("data"), List.of()), mount);
        } finally {
            ToolRun.of("umount", mount.toString()).output();
        }
    }

    private static int filled(ServerCommand command, ServerSetup setup, Path mount) throws Exception {
        int accepted = 0;
        Integer exit;
        try (ServerProcess server = ServerProcess.start(command, setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            while (server.exit() == null
                    && accepted < PUTS_MAX
                    && put(client, accepted, 1_000_000) instanceof CallResult.Done) {
                accepted++;
            }
            exit = server.awaitExit(END_MAX);
            if (exit == null) {
                throw new AssertionError(command.name() + " does not end after " + accepted + " puts; its log:\n"
                        + server.log().tail(5));
            }
            assertThat(server.log().tail(1000)).as(command.name()).containsIgnoringCase("no space left on device");
        }
        System.out.println(command.name() + ": full after " + accepted + " puts of 1 MB, exit " + exit);
        enlarge(mount);
        try (ServerProcess server = ServerProcess.start(command, setup);
                EtcdClient client = new EtcdClient(setup.clientAddress(), "")) {
            client.awaitReads();
            for (int number = 0; number < accepted; number++) {
                assertThat(client.get("k" + number)
                                .orThrow()
                                .getKvs(0)
                                .getValue()
                                .size())
                        .as("%s, key %d", command.name(), number)
                        .isEqualTo(1_000_000);
            }
            server.stop();
        }
        Needs.etcd37().checkPages(MemberDamage.database(setup.dataDir()));
        return exit;
    }
}
