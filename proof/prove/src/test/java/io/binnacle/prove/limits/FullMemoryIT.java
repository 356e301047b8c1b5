package io.binnacle.prove.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.cli.Binnacle;
import io.binnacle.client.status.Scrape;
import io.binnacle.etcdctl.Etcdctl;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.InProcessTool;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.wire.Http1;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member whose keys or leases have filled its memory. */
@Covers(
        seconds = 60,
        paths = {"admission/IndexMemory", "space/MemoryUse", "commands/Lease", "commands/FewKeys"})
final class FullMemoryIT {

    private static final int LIMIT_MIB = 128;
    private static final int CLIENTS = 100;
    private static final long HOUR = 3_600;
    private static final String NO_MEMORY = "etcdserver: not enough memory";

    private final ServerCommand server = Needs.ourServerWithin(LIMIT_MIB);

    @AutoClose
    private final Node member;

    private final EtcdClient client;

    FullMemoryIT(@TempDir Path temp) throws StartFailure {
        member = Node.serving(server, temp);
        client = member.client();
    }

    @Test
    void aRefusalIsAnnouncedShowsWhereNoSpaceWouldAndEndsWithACompaction() throws Exception {
        int keys = 0;
        while (keys < 1_000 && metrics().sum("binnacle_memory_used_ratio") < 0.8)
            assertThat(putLongKey(keys++)).isTrue();
        assertThat(run(Binnacle::run, "status", 2)).contains("of its memory for keys and leases");
        assertThat(status("/health")).isEqualTo(200);

        while (keys < 1_000 && putLongKey(keys)) keys++;
        assertThat(Http1.text(member.clientPort(), "/health")).contains("\"false\"", "MEMORY FULL");
        assertThat(status("/health?serializable=true")).isEqualTo(503);
        for (String probe : List.of("/livez", "/readyz", "/health?exclude=NOSPACE&serializable=true"))
            assertThat(status(probe)).as(probe).isEqualTo(200);
        assertThat(metrics().sum("binnacle_memory_full")).isEqualTo(1);
        assertThat(run(Etcdctl::run, "endpoint status", 0)).contains(NO_MEMORY);
        assertThat(run(Etcdctl::run, "endpoint health", 1)).contains("Active Alarm(s): NOSPACE");
        assertThat(run(Binnacle::run, "status", 3)).contains("refuses puts").doesNotContain("NOSPACE");
        member.awaitLog("memory is full");

        long revision = 0;
        for (int key = 0; key < keys / 4; key++) revision = client.write(Kv.delete(longKey(key)));
        client.compact(revision, true).orThrow();
        assertThat(status("/health")).isEqualTo(200);
        run(Etcdctl::run, "endpoint health", 0);
        run(Binnacle::run, "status", 0);
        member.awaitLog("memory has room again");
    }

    /** The second number is how many etcd 3.7 had when its anonymous memory reached the limit. */
    @LongTest
    @ParameterizedTest
    @CsvSource({"0, 135000", "1, 62000"})
    void leasesAreCountedAtTheirSizeAndAFullMemberOpensAgain(int keysEach, int etcdTakes) throws Exception {
        fillWithLeases(keysEach);
        int leases = client.leases().orThrow().getLeasesCount();

        assertThat(leases).isGreaterThan(etcdTakes);
        double counted = metrics().by("binnacle_limit_used", "limit").getOrDefault("index_bytes", 0.0);
        assertThat((double) liveBytes(leases)).isBetween(counted / 2, counted);

        member.serve(server);
        assertThat(client.leases().orThrow().getLeasesCount()).isEqualTo(leases);
        assertThat(client.grant(0, HOUR).toString()).contains(NO_MEMORY);
        assertThat(client.renew(1)).isEqualTo(HOUR);
        long brief = client.grant(0, 15).orThrow().getID();
        client.write(Kv.put("/registry/masterleases/10.0.0.1", "").setLease(brief));
        assertThat(member.process().anonymousMiB()).isLessThan(LIMIT_MIB);

        for (long id = 1; id <= 4 * CLIENTS; id++) client.revoke(id).orThrow();
        client.compact(client.awaitHeader().getRevision(), true).orThrow();
        client.grant(0, HOUR).orThrow();
    }

    private void fillWithLeases(int keysEach) throws Exception {
        AtomicLong ids = new AtomicLong();
        Callable<Long> filler = () -> {
            long id = ids.incrementAndGet();
            while (id < 1_000_000 && grantWithKeys(id, keysEach)) id = ids.incrementAndGet();
            return id;
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Long> last : threads.invokeAll(Collections.nCopies(CLIENTS, filler)))
                assertThat(last.get()).isLessThan(1_000_000);
        }
    }

    private boolean grantWithKeys(long id, int keys) {
        if (!fits(client.grant(id, HOUR))) return false;
        String prefix = "/services/" + (100_000_000 + id);
        var puts = Kv.puts(0, keys, key -> Kv.put(prefix + key, "v").setLease(id));
        return keys == 0 || fits(client.txn(puts.build()));
    }

    private boolean putLongKey(int number) {
        return fits(client.put(longKey(number), ""));
    }

    private static String longKey(int number) {
        return number + "x".repeat(200_000);
    }

    /** Whether the member had the memory for a request. Any other failure fails the test. */
    static boolean fits(CallResult<?> result) {
        if (result instanceof CallResult.Failed<?> failed && failed.message().startsWith(NO_MEMORY)) return false;
        result.orThrow();
        return true;
    }

    /** All that a tool prints, which must end with this code. */
    private String run(InProcessTool.Entry tool, String command, int exit) {
        ToolRun run = InProcessTool.run(tool, command + " --command-timeout=1m --endpoints=" + member.address());
        assertThat(run.exit()).as("%s", run).isEqualTo(exit);
        return run.stdout() + run.stderr();
    }

    private int status(String path) throws Exception {
        return Http1.get(member.clientPort(), path).status();
    }

    private Scrape metrics() {
        return Objects.requireNonNull(Scrape.of(Http1.text(member.clientPort(), "/metrics")));
    }

    /** What a full collection leaves of the classes that have at least this many instances. */
    private long liveBytes(int instances) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String classes = ToolRun.of(jcmd, Long.toString(member.process().pid()), "GC.class_histogram")
                .output();
        return Pattern.compile("(?m)^ *\\d+: +(\\d+) +(\\d+)")
                .matcher(classes)
                .results()
                .filter(row -> Long.parseLong(row.group(1)) >= instances)
                .mapToLong(row -> Long.parseLong(row.group(2)))
                .sum();
    }
}
