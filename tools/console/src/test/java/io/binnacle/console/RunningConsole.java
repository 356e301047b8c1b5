package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.binnacle.command.Console;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** {@code binnacle console} on a thread of the test, with a session. */
public final class RunningConsole extends Caller {
    private final Thread thread;
    private final ByteArrayOutputStream err;

    private RunningConsole(String url, HttpClient.Builder http, Thread thread, ByteArrayOutputStream err) {
        super(url, http);
        this.thread = thread;
        this.err = err;
    }

    /** Starts it with these flags, which must name a source: the usual endpoint is not the test's. */
    public static RunningConsole start(Object... flags) {
        return start(HttpClient.newBuilder(), flags);
    }

    static RunningConsole start(HttpClient.Builder http, Object... flags) {
        return signIn(url -> url, http, flags);
    }

    /** Signs in with a URL that is made from the printed one. */
    static RunningConsole signIn(UnaryOperator<String> complete, HttpClient.Builder http, Object... flags) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        List<String> line = line(flags);
        Thread thread = Thread.ofPlatform()
                .daemon()
                .start(() -> Main.run(line, Console.detached(Map.of(), Path.of(""), out, err)));
        String url = Await.until(() -> out.toString(UTF_8), text -> text.endsWith("\n") || !thread.isAlive());
        assertThat(url).as(err.toString(UTF_8)).startsWith("http");
        return new RunningConsole(complete.apply(url.strip()), http, thread, err);
    }

    /** What it says when it refuses to start with these flags. */
    static String refusal(Object... flags) {
        Object[] line = line(flags).toArray();
        return assertTimeoutPreemptively(Duration.ofSeconds(60), () -> Run.of(line))
                .refusal();
    }

    private static List<String> line(Object... flags) {
        List<String> line = Stream.concat(
                        Stream.of("console", "--listen=127.0.0.1:0"),
                        Arrays.stream(flags).map(Object::toString))
                .toList();
        assertThat(line).containsAnyOf("--snapshot", "--endpoints", "--demo", "--host-root");
        return line;
    }

    /** What it has logged. */
    public String log() {
        return err.toString(UTF_8);
    }

    /** Stops it as Ctrl-C does. It must not have logged a failure of its own. */
    @Override
    public void close() {
        super.close();
        thread.interrupt();
        Await.until(thread::isAlive, alive -> !alive);
        assertThat(log()).doesNotContain("level=error", "Error:");
    }
}
