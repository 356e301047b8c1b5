package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Skip;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how termination by a signal appears to the parent process. */
@Covers(seconds = 5, paths = "io/Signal")
class SignalTest {

    /** Java cannot distinguish termination by a signal from an exit code. */
    private static final String PARENT = """
        import os, signal, subprocess, sys
        for each in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM): signal.signal(each, signal.SIG_DFL) # whatever nohup and others ignore
        if sys.argv[2] == "ignored": signal.signal(getattr(signal, sys.argv[1]), signal.SIG_IGN)
        run = subprocess.Popen(sys.argv[3:], stdout=subprocess.PIPE, text=True)
        print(run.stdout.readline().strip())
        for stray in (signal.SIGUSR1, signal.SIGALRM, signal.SIGPROF, signal.SIGIO): run.send_signal(stray)
        run.send_signal(getattr(signal, sys.argv[1]))
        print(run.stdout.read().strip())
        print(run.wait(30))
        """;

    /** Reports that it is running, and then which signal stops it. */
    static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws InterruptedException {
            Signal.ignoreStray();
            Signal.heedIgnored();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                Signal.received().ifPresent(signal -> {
                    signal.endProcess();
                    System.out.println("closed for " + signal);
                });
            }));
            System.out.println("runs");
            Thread.sleep(60_000);
        }
    }

    @LongTest
    @Test
    void aProcessThatASignalEndsEndsByThatSignalAfterItsHooksAndByNoStrayOne() throws Exception {
        if (!new File("/usr/bin/python3").canExecute()) throw Skip.absent("python3, to see how a process ended");
        for (List<String> each : List.of(
                List.of("SIGTERM", "heeded", "TERMINATED", "-15"),
                List.of("SIGINT", "heeded", "INTERRUPT", "-2"),
                List.of("SIGHUP", "heeded", "HANGUP", "-1"),
                List.of("SIGINT", "ignored", "INTERRUPT", "-2"))) {
            Process parent = new ProcessBuilder(
                            "/usr/bin/python3",
                            "-c",
                            PARENT,
                            each.getFirst(),
                            each.get(1),
                            ProcessHandle.current().info().command().orElseThrow(),
                            "--enable-native-access=ALL-UNNAMED",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Child.class.getName())
                    .redirectErrorStream(true)
                    .start();

            assertThat(new String(parent.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo("runs\nclosed for " + each.get(2) + "\n" + each.getLast() + "\n");
        }
    }
}
