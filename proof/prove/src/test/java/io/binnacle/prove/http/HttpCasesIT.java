package io.binnacle.prove.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every recorded HTTP request gets the same response that etcd gave. */
@Covers(
        seconds = 15,
        paths = {"etcd/http/", "server/jsonapi/src/main", "prove/http/"})
final class HttpCasesIT {
    /** Known differences, as described in docs/compat.md. */
    private static final Map<String, String> DIFFERENT =
            Map.of("peer leases internal empty", "etcd drops the connection");

    private static final String HALF_CLOSE =
            "whether an answer has begun before the client closes its side is a matter of time";

    private static final String CONNECT =
            "etcd closes the connection unless an old Go built it, as for some recordings";

    private static final Map<String, String> DIFFERENT_RAW = Map.of(
            "connect",
            CONNECT,
            "watch-chunked",
            "etcd waits for the end of the request's body before it answers",
            "keepalive-stream",
            "the same",
            "watch-half-close",
            HALF_CLOSE);

    @Test
    @FullTest
    void realEtcdAnswersThemEqually(@TempDir Path temp) throws Exception {
        assertThat(run(temp, Needs.etcd37().server(), Map.of())).isEmpty();
    }

    @Test
    void ourServerAnswersThemEqually(@TempDir Path temp) throws Exception {
        assertThat(run(temp, Needs.ourServer(), DIFFERENT)).isEmpty();
    }

    @Test
    @FullTest
    void realEtcdAnswersRecordedBytesEqually(@TempDir Path temp) throws Exception {
        var unsteady = Map.of(
                "watch-progress", "two answers in either order", "watch-half-close", HALF_CLOSE, "connect", CONNECT);
        assertThat(runRaw(temp, Needs.etcd37().server(), unsteady)).isEmpty();
    }

    @LongTest
    @Test
    void ourServerAnswersRecordedBytesEqually(@TempDir Path temp) throws Exception {
        assertThat(runRaw(temp, Needs.ourServer(), DIFFERENT_RAW)).isEmpty();
    }

    private static List<String> runRaw(Path temp, ServerCommand command, Map<String, String> different)
            throws Exception {
        RawCases replay = new RawCases(command, temp, different.keySet());
        List<String> differences = replay.run(SharedFolder.file("golden/server/http-raw.jsonl"));
        System.out.println(command.name() + ": " + (replay.compared() - differences.size()) + " of " + replay.compared()
                + " recorded exchanges of bytes equal; not compared: " + different);
        differences.forEach(System.out::println);
        return differences;
    }

    private static List<String> run(Path temp, ServerCommand command, Map<String, String> different) throws Exception {
        List<HttpCase> cases = HttpCase.readAll(SharedFolder.file("golden/server/http.jsonl"));
        HttpCases replay = new HttpCases(command, temp, different);
        List<String> differences = replay.run(cases);
        System.out.println(command.name() + ": " + (replay.compared() - differences.size()) + " of " + replay.compared()
                + " recorded HTTP answers equal; not compared: " + different);
        differences.forEach(System.out::println);
        return differences;
    }
}
