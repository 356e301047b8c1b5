package io.binnacle.jetcd;

import static io.binnacle.jetcd.Jetcd.bytes;
import static io.binnacle.jetcd.Jetcd.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch.Watcher;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One jetcd client uses three members that are killed in turn. It keeps working, and neither its watch nor its lease is
 * affected.
 */
final class FailoverIT {
    private static final int MEMBERS = 3;
    private static final int PUTS = 50;
    private static final int LEASE_SECONDS = 10;
    private static final int TRIES_MAX = 200;
    private static final long ANSWER_SECONDS_MAX = 2;
    private static final long EVENT_SECONDS_MAX = 30;

    private final List<ServerSetup> setups = new ArrayList<>();
    private final List<ServerProcess> members = new ArrayList<>();
    private final ServerCommand command = OurServer.find().orElseThrow();
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        setups.addAll(ServerSetup.cluster(directory, MEMBERS, List.of()));
        for (ServerSetup setup : setups) members.add(ServerProcess.launch(command, setup));
        for (ServerProcess member : members) member.requireReady(Duration.ofMinutes(1));
        client = Client.builder()
                .endpoints(setups.stream().map(FailoverIT::url).toArray(String[]::new))
                .build();
    }

    @AfterEach
    void stop() {
        client.close();
        members.forEach(ServerProcess::close);
    }

    private static String url(ServerSetup setup) {
        return "http://" + setup.clientAddress();
    }

    @Test
    void theDeathOfEachMemberIsNotNoticedByWatchesAndLeases() throws Exception {
        BlockingQueue<WatchResponse> heard = new LinkedBlockingQueue<>(10_000);
        long lease = get(client.getLeaseClient().grant(LEASE_SECONDS)).getID();
        List<Long> written = new ArrayList<>();
        try (CloseableClient _ = client.getLeaseClient().keepAlive(lease, Observers.observer(_ -> {}));
                Watcher _ = client.getWatchClient()
                        .watch(
                                bytes("k"),
                                WatchOption.builder()
                                        .isPrefix(true)
                                        .withRevision(1)
                                        .build(),
                                heard::add)) {
            write(written, lease);
            kill(leader());
            write(written, lease);
            for (int number = 0; number < MEMBERS; number++) {
                kill(number);
                write(written, lease);
            }
            assertHeard(heard, written);
        }
        assertThat(get(client.getKVClient().get(bytes("k0"))).getCount())
                .as("a key of the lease")
                .isEqualTo(1);
    }

    /** Puts with retries, as applications do. A retried put may be applied twice. */
    private void write(List<Long> written, long lease) throws Exception {
        KV kv = client.getKVClient();
        PutOption option = PutOption.builder().withLeaseId(lease).build();
        for (int number = 0; number < PUTS; number++) {
            long revision = 0;
            for (int tries = 0; revision == 0; tries++) {
                assertThat(tries).as("tries of one put").isLessThan(TRIES_MAX);
                try {
                    revision = kv.put(bytes("k" + number), bytes("v"), option)
                            .get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
                            .getHeader()
                            .getRevision();
                } catch (ExecutionException | TimeoutException again) {
                    assertThat(again).message().doesNotContain("lease not found");
                }
            }
            written.add(revision);
        }
    }

    private int leader() throws Exception {
        StatusResponse status = get(client.getMaintenanceClient().statusMember(url(setups.getFirst())));
        for (int number = 0; number < MEMBERS; number++) {
            long id = get(client.getMaintenanceClient().statusMember(url(setups.get(number))))
                    .getHeader()
                    .getMemberId();
            if (id == status.getLeader()) return number;
        }
        throw new AssertionError("the leader is none of the members: " + status);
    }

    /** Kills a member and restarts it on its existing data. */
    private void kill(int number) throws Exception {
        members.get(number).kill();
        members.set(number, ServerProcess.start(command, setups.get(number)));
    }

    /** Asserts that every revision up to the last one written arrives once and in order. */
    private static void assertHeard(BlockingQueue<WatchResponse> heard, List<Long> written) throws Exception {
        List<Long> revisions = new ArrayList<>();
        while (revisions.isEmpty() || revisions.getLast() < written.getLast()) {
            WatchResponse next = heard.poll(EVENT_SECONDS_MAX, TimeUnit.SECONDS);
            assertThat(next)
                    .as(
                            "an event behind revision %s of %s",
                            revisions.isEmpty() ? 0 : revisions.getLast(), written.getLast())
                    .isNotNull();
            next.getEvents().forEach(event -> revisions.add(event.getKeyValue().getModRevision()));
        }
        assertThat(revisions).isSorted().doesNotHaveDuplicates().containsAll(written);
    }
}
