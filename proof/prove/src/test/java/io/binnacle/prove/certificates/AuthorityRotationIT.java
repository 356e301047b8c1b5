package io.binnacle.prove.certificates;

import static io.binnacle.prove.certificates.SecureMember.SOON;
import static io.binnacle.prove.certificates.SecureMember.admits;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.Manual;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The commands of docs/operations/tls.md replace the CA of three members under load, and no request fails. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 25,
        paths = {"lib/tls/", "etcd/net/"})
final class AuthorityRotationIT {
    private static final List<String> HOLDERS = List.of("m0", "m1", "m2", "app");
    private static final int MEMBERS = 3;

    @TempDir
    private Path temp;

    private final List<SecureMember> members = new ArrayList<>();
    private final List<ServerProcess> processes = new ArrayList<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    /** By writer. Each member has one that keeps its connection, and one that connects for every put. */
    private final AtomicIntegerArray puts = new AtomicIntegerArray(2 * MEMBERS);

    private volatile boolean over;

    @AfterEach
    void stop() {
        over = true;
        processes.forEach(ServerProcess::close);
    }

    @LongTest
    @Test
    void noRequestFailsAndOnlyTheNewAuthorityCountsAfterwards() throws Exception {
        issue();
        for (int at = 0; at < MEMBERS; at++) members.add(SecureMember.in(temp.resolve(HOLDERS.get(at))));
        for (SecureMember member : members) processes.add(launch(member));
        processes.forEach(SecureMember::awaitServing);
        Path app = temp.resolve("app");
        SSLContext tls = new ClientFiles(app + "/tls.crt", app + "/tls.key", app + "/ca.crt", false).context();
        List<Thread> writers = new ArrayList<>();
        for (int at = 0; at < puts.length(); at++) {
            int writer = at;
            writers.add(Thread.ofVirtual().start(() -> write(writer, tls)));
        }
        awaitPuts();

        step("trust-both");
        awaitAuthorities(2);
        step("replace");
        step("trust-new");
        awaitAuthorities(1);
        awaitPuts();
        over = true;
        for (Thread writer : writers) writer.join();

        System.out.println("puts by writer: " + puts);
        assertThat(failures).isEmpty();
        for (ServerProcess each : processes) {
            assertThat(each.log().lines())
                    .noneMatch(line -> line.contains("rejected connection") && line.contains("x509"));
        }
        for (SecureMember member : members) {
            assertThat(admits(temp.resolve("old/app"), member.clientPort())).isFalse();
            assertThat(admits(temp.resolve("old/m0"), member.peerPort())).isFalse();
        }
        // The members' connections are old. To take one back, the others must dial and listen under the new CA.
        processes.getFirst().stop();
        processes.set(0, launch(members.getFirst()));
        SecureMember.awaitServing(processes.getFirst());
    }

    private void issue() throws IOException {
        String script = Repository.root() + "/packages/tls/certificates";
        for (String name : HOLDERS) {
            for (String age : List.of("old", "new")) {
                String kind = name.equals("app") ? "client" : "member";
                ToolRun.of(script, temp.resolve(age).toString(), kind, name).output();
            }
            ToolRun.of("cp", "-r", temp + "/old/" + name, temp.toString()).output();
        }
    }

    private ServerProcess launch(SecureMember member) {
        String cluster = members.stream().map(SecureMember::entry).collect(Collectors.joining(","));
        return member.launch(Needs.ourServer(), "--initial-cluster=" + cluster, "--election-timeout=5000");
    }

    /** Runs one of the manual's steps for each holder in turn. Every writer gets through in between. */
    private void step(String name) {
        String commands = new Manual("docs/operations/tls.md").commands(name);
        for (String holder : HOLDERS) {
            Map<String, String> variables =
                    Map.of("name", holder, "pki", temp.resolve(holder).toString());
            ToolRun.of(List.of("sh", "-ec", "cd \"$0\"\n" + commands, temp.toString()), "", variables)
                    .output();
            awaitPuts();
        }
    }

    private void awaitAuthorities(int count) {
        for (SecureMember member : members) {
            Waiting.until(
                    "the member trusts " + count + " CAs",
                    SOON,
                    () -> SecureMember.curl(temp.resolve("app"), member.clientPort(), "/metrics")
                                    .output()
                                    .lines()
                                    .filter(line -> line.matches("binnacle_certificate_not_after.*use=\"ca\".*"))
                                    .count()
                            == count);
        }
    }

    private void awaitPuts() {
        for (int at = 0; at < puts.length(); at++) {
            int writer = at;
            int before = puts.get(writer);
            Waiting.until("puts succeed", SOON, () -> puts.get(writer) > before + 1 || !failures.isEmpty());
        }
        assertThat(failures).isEmpty();
    }

    private void write(int writer, SSLContext tls) {
        URI uri = URI.create(SecureMember.url(members.get(writer % MEMBERS).clientPort()) + "/v3/kv/put");
        HttpRequest put = HttpRequest.newBuilder(uri)
                .timeout(SOON)
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"aw==\"}"))
                .build();
        while (!over) {
            try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
                do {
                    HttpResponse<String> answer = client.send(put, HttpResponse.BodyHandlers.ofString());
                    if (answer.statusCode() != 200) throw new IOException(answer.body());
                    puts.incrementAndGet(writer);
                } while (writer < MEMBERS && !over);
            } catch (IOException | InterruptedException failed) {
                failures.add(uri + ": " + failed);
                return;
            }
        }
    }
}
