package io.binnacle.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.rpc.netty.TestServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recordings show the process's activity but contain no environment variables or command lines. */
class ProfilesTest {

    @Test
    void aRecordingHoldsNoEnvironmentAndNoCommandLineEvenBesideAnotherOneThatDoes(@TempDir Path directory)
            throws Exception {
        String variable = System.getenv("PATH");
        // Maven's booter, or where bin/test has the reports written. ProcessHandle would cut a long command line short.
        String argument = Stream.of(System.getProperty("sun.java.command").split(" ", -1))
                .filter(word -> word.endsWith(".jar") || word.endsWith("-reports"))
                .findFirst()
                .orElseThrow();
        Profiles profiles =
                new Profiles(List.of("etcd"), task -> Thread.ofVirtual().start(task));
        try (Recording other = new Recording(Configuration.getConfiguration("default"));
                TestServer server = new TestServer()
                        .serve(exchange ->
                                profiles.handle(exchange, exchange.path().substring(1)));
                HttpClient client = HttpClient.newHttpClient()) {
            other.start();
            Path file = directory.resolve("trace.jfr");
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + server.port() + "/trace?seconds=1"))
                    .build();
            assertThat(client.send(request, HttpResponse.BodyHandlers.ofFile(file))
                            .statusCode())
                    .isEqualTo(200);
            Path whole = directory.resolve("other.jfr");
            other.dump(whole);

            assertThat(text(whole)).as("what another recording holds").contains(variable, argument);
            assertThat(text(file)).doesNotContain(variable, argument);
            Set<String> events = RecordingFile.readAllEvents(file).stream()
                    .map(ProfilesTest::name)
                    .collect(Collectors.toSet());
            assertThat(events)
                    .contains("jdk.CPULoad")
                    .doesNotContain("jdk.InitialEnvironmentVariable", "jdk.SystemProcess", "jdk.JVMInformation");
        }
    }

    private static String name(RecordedEvent event) {
        return event.getEventType().getName();
    }

    private static String text(Path recording) throws Exception {
        return new String(Files.readAllBytes(recording), StandardCharsets.ISO_8859_1);
    }
}
