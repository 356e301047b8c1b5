package io.binnacle.prove.frames;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.FullTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The server conforms to HTTP/2 (RFC 9113 under its older numbering, and RFC 7541) as far as h2spec can tell, and at
 * least as well as real etcd except for the cases listed here.
 */
final class H2specIT {
    private static final String TIMEOUT_SECONDS = "5"; // generous, to allow for a busy machine
    private static final Pattern SUMMARY =
            Pattern.compile("(\\d+) tests, (\\d+) passed, (\\d+) skipped, (\\d+) failed");
    private static final Pattern CASE = Pattern.compile("[×x] *(\\d+): (.*)");

    /**
     * Cases in which the codec deviates from h2spec, whether or not etcd's does too. A request on a closed stream
     * terminates that stream rather than the connection, and a response may already be in flight when an illegal frame
     * follows its request: a request that is not gRPC is refused at its head, and later frames are then ignored.
     */
    private static final List<String> OURS = List.of(
            "closed: Sends a HEADERS frame",
            "half closed (remote): Sends a HEADERS frame",
            "Sends a HEADERS frame that contains a pseudo-header field as trailers",
            "Sends a second HEADERS frame without the END_STREAM flag",
            "Sends stream identifier that is numerically smaller than previous");

    @Test
    @FullTest
    void h2specFindsNothingThatItDoesNotFindInEtcd(@TempDir Path temp) throws Exception {
        String h2spec = Needs.h2spec();

        Set<String> etcd = failures(h2spec, Needs.etcd37().server(), temp.resolve("etcd"));
        Set<String> ours = failures(h2spec, Needs.ourServer(), temp.resolve("ours"));

        ours.removeAll(etcd);
        OURS.forEach(ours::remove);
        assertThat(ours).isEmpty();
    }

    private static Set<String> failures(String h2spec, ServerCommand command, Path directory) throws StartFailure {
        ServerSetup setup = ServerSetup.recorded(directory, List.of());
        try (ServerProcess _ = ServerProcess.start(command, setup)) {
            String options = "-h 127.0.0.1 -p " + setup.clientPort() + " -P /health -o " + TIMEOUT_SECONDS;
            String output =
                    ToolRun.of(List.of(h2spec), options.split(" ")).stdout().replaceAll("\u001B\\[[0-9;]*m", "");
            Matcher summary = SUMMARY.matcher(output);
            assertThat(summary.find()).as("h2spec came to its end:%n%s", output).isTrue();
            System.out.println("h2spec on " + command.name() + ": " + summary.group());
            Set<String> failures = new TreeSet<>();
            CASE.matcher(output)
                    .results()
                    .forEach(one -> failures.add(one.group(2).strip()));
            failures.forEach(failure -> System.out.println("  " + failure));
            return failures;
        }
    }
}
