package io.binnacle.io;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The signals that ask this process to end; numbers are Linux's. Safe for all threads. */
public enum Signal {
    /** The terminal is gone. */
    HANGUP(1, "SIGHUP"),
    /** From the keyboard. */
    INTERRUPT(2, "SIGINT"),
    /** From an init system, an orchestrator, {@code kill}. */
    TERMINATED(15, "SIGTERM");

    /** SIGUSR1, SIGALRM, SIGXCPU, SIGVTALRM, SIGPROF, SIGIO, SIGPWR: Linux would end the process without a word. */
    private static final List<Integer> STRAY = List.of(10, 14, 24, 26, 27, 29, 30);

    private final int number;
    private final String name;
    private final String handler;

    Signal(int number, String name) {
        this.number = number;
        this.name = name;
        this.handler = name + " handler";
    }

    /** From now on signals that ask for nothing do nothing, as in a program written in Go. */
    public static void ignoreStray() {
        STRAY.forEach(NativeFiles::ignoreSignal);
    }

    /**
     * Has the process end on SIGINT and SIGTERM even if whoever started it had them ignored, as a script does with
     * SIGINT for what it starts in the background: the JVM leaves such a signal alone, programs written in Go do not.
     */
    public static void heedIgnored() {
        long ignored = ignored();
        for (Signal signal : List.of(INTERRUPT, TERMINATED)) {
            if ((ignored >> (signal.number - 1) & 1) == 0) continue;
            NativeFiles.defaultSignal(signal.number);
            signal.endJvm();
        }
    }

    /** The signals that are ignored, a bit each. */
    private static long ignored() {
        String prefix = "SigIgn:";
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"))) {
            return lines.filter(line -> line.startsWith(prefix))
                    .mapToLong(line -> Long.parseUnsignedLong(
                            line.substring(prefix.length()).strip(), 16))
                    .findFirst()
                    .orElse(0);
        } catch (IOException _) {
            return 0; // no Linux: signals stay as they are
        }
    }

    /** The JVM begins its shutdown on this signal, as it does by itself on one that was not ignored. */
    private void endJvm() {
        try {
            // By their names: the compiler warns of any other use.
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object end = Proxy.newProxyInstance(handler.getClassLoader(), new Class<?>[] {handler}, (_, _, _) -> {
                Runtime.getRuntime().exit(128 + number);
                return null;
            });
            signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name.substring(3)), end);
        } catch (ReflectiveOperationException without) {
            throw new IllegalStateException("a JVM without signals", without);
        }
    }

    /**
     * The signal that the JVM is ending for; for shutdown hooks, which the JVM runs from a thread that is named after
     * the signal.
     */
    public static Optional<Signal> received() {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            for (Signal signal : values()) {
                if (thread.getName().equals(signal.handler)) return Optional.of(signal);
            }
        }
        return Optional.empty();
    }

    /**
     * Has the process, which is ending, end by this signal, as its parent expects of a program that was asked to end,
     * and not with the JVM's exit code for it. The system does not let the first process of a container do so; that one
     * ends with 0.
     */
    public void endProcess() {
        if (ProcessHandle.current().pid() == 1) {
            NativeFiles.endWith(0);
        } else {
            NativeFiles.endBySignal(number);
        }
    }
}
