package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Ports;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.sim.PageCacheDisk;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One value of the leader is not in memory, and its disk does not answer. Keys and values are written in Base64. */
@Timeout(120)
@Tag("slow")
class ColdKeyTest {
    /** Stands for 93 KB of "x", which is sent as the client reads it. */
    private static final String VALUE = "eHh4".repeat(31_000);

    private final BlockingQueue<String> waitingThreads = new LinkedBlockingQueue<>();
    private final Semaphore answers = new Semaphore(0);
    private final PageCacheDisk disk = new PageCacheDisk(new SystemDisk(), () -> {
        waitingThreads.add(Thread.currentThread().getName());
        answers.acquireUninterruptibly();
    });
    private final List<InProcessMember> members = new ArrayList<>();
    private int leader;
    private int follower;
    private long valueOffset;

    @AfterEach
    void stop() {
        answers.release(1_000);
        members.reversed().forEach(InProcessMember::close);
    }

    @Test
    void aColdKeyHoldsUpNeitherOtherRequestsNorConsensus(@TempDir Path directory) throws Exception {
        start(directory);
        String comparison = "{'compare':[{'key':'cold','target':'VALUE','result':'NOT_EQUAL','value':'AAAA'}],"
                + "'success':[{'request_put':{'key':'then'}}]}";

        assertThat(whileCold("offload", leader, () -> ask(leader, "kv/range", "{'key':'cold'}")))
                .contains(VALUE);
        assertThat(whileCold("offload", leader, () -> ask(leader, "kv/range", "{'key':'AA==','range_end':'AA=='}")))
                .contains(VALUE);
        assertThat(whileCold("offload", leader, () -> ask(leader, "kv/txn", comparison)))
                .contains("succeeded");
        // The leader learns of this one from the log. It applies nothing meanwhile, but goes on leading.
        assertThat(whileCold("cold-read", follower, () -> ask(follower, "kv/txn", comparison)))
                .contains("succeeded");
        assertThat(whileCold("watch", leader, this::watchDeletion)).contains(VALUE);
    }

    /** Checks which thread waits for the disk, and that a member serves meanwhile. Returns the request's answer. */
    private String whileCold(String thread, int serving, Callable<Object> request) throws Exception {
        ask(leader, "kv/put", "{'key':'warm'}"); // it has applied everything
        disk.evict(valueOffset, 1);
        FutureTask<Object> answer = new FutureTask<>(request);
        Thread.ofVirtual().start(answer);
        assertThat(waitingThreads.take()).contains(thread);
        ask(serving, "kv/put", "{'key':'warm'}");
        ask(serving, "kv/range", "{'key':'warm'}");
        answers.release();
        return answer.get().toString();
    }

    private String watchDeletion() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), leader)) {
            String body = "{\"create_request\":{\"key\":\"cold\",\"prev_kv\":true}}";
            String request = "POST /v3/watch HTTP/1.0\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(lines.lines().anyMatch(line -> line.contains("created"))).isTrue();
            ask(leader, "kv/deleterange", "{'key':'cold'}");
            return lines.readLine();
        }
    }

    private void start(Path directory) throws Exception {
        leader = Ports.reserve();
        follower = Ports.reserve();
        disk.fetch(0, 1 << 30);
        Machine modelled = new Machine() {
            @Override
            public Disk disk(Disk real) {
                return disk;
            }
        };
        int[] peers = {Ports.reserve(), Ports.reserve()};
        for (int number = 0; number < 2; number++) {
            List<String> flags = MemberUnderTest.flags(
                    directory.resolve("m" + number),
                    peers[number],
                    number == 0 ? leader : follower,
                    "--name=m" + number,
                    "--initial-cluster=m0=http://127.0.0.1:%d,m1=http://127.0.0.1:%d".formatted(peers[0], peers[1]),
                    "--autopilot=off", // or a comparison of hashes might read the value first
                    "--initial-election-tick-advance=" + (number == 0),
                    "--election-timeout=" + (number == 0 ? 1_000 : 50_000));
            members.add(InProcessMember.start(
                    InProcessMember.configure(flags), flags, number == 0 ? modelled : Machine.REAL, why -> {}));
        }
        for (InProcessMember member : members) member.ready().get();
        JsonNode status = ask(leader, "maintenance/status", "{}");
        assertThat(status.get("leader")).isEqualTo(status.at("/header/member_id"));
        // With more values behind it, the value is not in the last leaf, which every commit writes anew.
        String puts = "{'request_put':{'key':'cold','value':'" + VALUE
                + "'}},{'request_put':{'key':'more'}},{'request_put':{'key':'last','value':'" + "AAAA".repeat(1_000)
                + "'}}";
        ask(leader, "kv/txn", "{'success':[" + puts + "]}");
        ask(leader, "maintenance/hash", "{}"); // commits
        valueOffset = 50_000L
                + Files.readString(directory.resolve("m0").resolve(DataLayout.DATABASE), StandardCharsets.ISO_8859_1)
                        .indexOf("xxxxxxxx");
    }

    private static JsonNode ask(int port, String path, String body) throws Exception {
        JsonNode answer = MemberUnderTest.ask(port, path, body.replace('\'', '"'));
        assertThat(answer.has("header")).as("%s: %s", path, answer).isTrue();
        return answer;
    }
}
